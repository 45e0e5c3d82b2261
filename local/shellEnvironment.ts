/** Computes the variables that `local env` prints, and writes the `pulumi` wrapper that they put on PATH. */
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { buildFolderOnce, cacheFolder, type ProgressCallback } from "./cache.ts";
import { loadEmbeddedModule } from "./embeddedPackage.ts";
import { ensurePulumiEngine, type PulumiEngine } from "./engine.ts";
import { messageFromThrownValue } from "./errors.ts";
import { findExecutable } from "./host.ts";

const WRAPPER_PROGRAM = join(import.meta.dirname, "..", "deploy", "start", "wrapPulumi.mjs");

export const quoteForShell = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Returns one `export` line for each variable. */
export const formatExports = (variables: Readonly<Record<string, string>>): string[] =>
  Object.entries(variables).map(([name, value]) => `export ${name}=${quoteForShell(value)}`);

/** The functions that find or build the shell's programs. Tests replace them. */
export interface ShellTools {
  readonly engine: (progress: ProgressCallback) => Promise<Pick<PulumiEngine, "pulumi" | "env">>;
  readonly kubectl: (progress: ProgressCallback) => Promise<string>;
}

const MACHINE_TOOLS: ShellTools = {
  engine: (progress) => ensurePulumiEngine({ progress }),
  kubectl: async (progress) =>
    findExecutable("kubectl") ?? (await (await loadEmbeddedModule()).ensureKubectl(cacheFolder(), progress)),
};

/**
 * Returns the variables that point a shell to the local cluster. If a program cannot be provided, this reports a warning
 * and returns the other variables. They never include the state backend or its passphrase, because those would remain
 * set after the user switches to another cluster.
 */
export async function buildShellEnvironment(
  kubeconfig: string,
  report: ProgressCallback,
  tools = MACHINE_TOOLS,
  env = process.env,
): Promise<Record<string, string>> {
  const warnAbout = (program: string, page: string) => (error: unknown) => {
    report(`warning: ${program} is not available. Install it (${page}), and run this command again.`);
    report(messageFromThrownValue(error).replace(/^/gm, "  "));
    return undefined;
  };
  const engine = await tools.engine(report).catch(warnAbout("pulumi", "https://www.pulumi.com/docs/install/"));
  const kubectl = await tools.kubectl(report).catch(warnAbout("kubectl", "https://kubernetes.io/docs/tasks/tools/"));
  const folders = [
    ...(engine ? [await writePulumiWrapper(cacheFolder(env), engine.pulumi, kubeconfig)] : []),
    // npx adds these folders only for the command that it runs.
    ...(engine?.env["PATH"] ?? env["PATH"] ?? "")
      .split(delimiter)
      .filter((folder) => !/[/\\](?:_npx[/\\]|node-gyp-bin$)/.test(folder)),
    ...(kubectl === undefined ? [] : [dirname(kubectl)]),
  ];
  return { ...engine?.env, KUBECONFIG: kubeconfig, PATH: [...new Set(folders)].join(delimiter) };
}

/**
 * Writes a script named `pulumi` that lets cli/start/plainPulumi.ts adjust a command and then runs the real CLI.
 * Variables alone cannot do this, because each stack needs its own `--config-file`. Without that flag, Pulumi would
 * write the local passphrase's salt into the checkout's stack file, where it breaks the stack on every other backend.
 * @returns the script's folder
 */
async function writePulumiWrapper(cache: string, pulumi: string, kubeconfig: string): Promise<string> {
  const prepare = [process.execPath, WRAPPER_PROGRAM, pulumi].map(quoteForShell).join(" ");
  // The project's own commands use the Automation API, and select their backend themselves. The script ends with `exec`
  // so that Pulumi receives the terminal's input and signals directly.
  const script = `#!/bin/sh
if [ "$KUBECONFIG" = ${quoteForShell(kubeconfig)} ] && [ -z "$PULUMI_AUTOMATION_API" ] && [ "$1" != version ]; then
  folder=$(pwd -P)
  if [ -f ${quoteForShell(join(PROJECT_ROOT, "Pulumi.yaml"))} ]; then
    setup=$(cd ${quoteForShell(PROJECT_ROOT)} && ${prepare} "$folder" "$@" </dev/null) || exit
    eval "$setup"
  fi
fi
exec ${quoteForShell(pulumi)} "$@"
`;
  const key = createHash("sha256").update(script).digest("hex").slice(0, 8);
  return await buildFolderOnce(join(cache, "wrappers", key, "bin"), (folder) => {
    writeFileSync(join(folder, "pulumi"), script, { mode: 0o755 });
    return Promise.resolve();
  });
}
