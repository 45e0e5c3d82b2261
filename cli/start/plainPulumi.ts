/**
 * Makes plain `pulumi` commands work on the stacks of the local cluster. A command for such a stack gets the same
 * backend, passphrase and working copy as a command with `--local`. Every other command runs unchanged.
 */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { requireStackFile, stackFilePath } from "../../deploy/engine/engine.ts";
import { defaultEngineEnvironment } from "../../deploy/engineEnvironment.ts";
import { stripErrorLabel } from "../../deploy/errorText.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { assertOnlyLocalCluster } from "../../local/containerApi.ts";
import { findLocalCluster } from "../../local/index.ts";
import { formatExports, quoteForShell } from "../../local/shellEnvironment.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { decodeYamlBytes, parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { localBackendEnvironment, prepareLocalTarget, resolveStateFolder } from "./local.ts";
import { addPulumiFlags, type PulumiCommandLine, parsePulumiCommandLine } from "./pulumiArguments.ts";
import { specifiesCluster } from "./workingCopy.ts";

/** The commands, with their aliases, that read the stack file and accept `--config-file`. */
const OPERATIONS = ["up", "update", "preview", "pre", "refresh", "destroy", "down", "dn", "watch", "import", "logs"];
/** The commands that need only the state. `config` edits the checkout's stack file, as the user expects. */
const STATE_COMMANDS = ["stack", "state", "config", "cancel"];

/** A call of the wrapper. */
export interface PulumiCall {
  /** The path of the real CLI. */
  readonly pulumi: string;
  /** The folder of Pulumi.yaml and the stack files. */
  readonly project: string;
  readonly cwd: string;
  readonly args: readonly string[];
}

/** The variables to add, and the arguments to run the real CLI with. */
export interface LocalPulumiCall {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
}

/**
 * Returns how to run a command on the local cluster's state, or undefined if the command is for something else.
 * @throws Error if the command would modify the checkout's stack file, or might be meant for another cluster
 */
export async function prepareLocalPulumiCall(
  { pulumi, project, cwd, args }: PulumiCall,
  say: (line: string) => void,
  prepareTarget = prepareLocalTarget,
): Promise<LocalPulumiCall | undefined> {
  const line = parsePulumiCommandLine(args);
  const [command = "", subcommand] = line.words;
  const isOperation = OPERATIONS.includes(command);
  const isStackCommand = (...names: string[]): boolean => command === "stack" && names.includes(subcommand ?? "");
  // `stack init` belongs to the user's backend, because `npm start` creates the local stacks.
  if (!(isOperation || STATE_COMMANDS.includes(command)) || isStackCommand("init", "new")) return undefined;
  if (line.flags.includes("--help") || !isInProject(resolve(cwd, line.cwd ?? "."), project)) return undefined;

  const kubeconfig = findLocalCluster()?.kubeconfig;
  if (kubeconfig === undefined || kubeconfig !== process.env["KUBECONFIG"]) return undefined;
  const folder = resolveStateFolder({ kubeconfig }, true);
  if (!existsSync(join(folder, "backend"))) return undefined;
  const env = { ...defaultEngineEnvironment(process.env), ...localBackendEnvironment(folder) };

  const named = line.stack ?? process.env["PULUMI_OPTION_STACK"];
  if (named === undefined && isStackCommand("ls", "list", "select")) {
    say("Using the stacks of the local cluster.");
    return { env, args };
  }
  const stack = findLocalStack(folder, project, named ?? readSelectedStack(pulumi, project, env));
  if (stack === undefined) return undefined;
  assertStackFileIsKept(line, stack);
  say(`Using stack ${stack} of the local cluster.`);
  // Without this flag, `stack rm` also deletes the stack file, which other backends may use.
  if (isStackCommand("rm", "remove")) return { env, args: addPulumiFlags(args, ["--preserve-config"]) };
  if (!isOperation) return { env, args };

  assertTargetsLocalCluster(stack, project, kubeconfig);
  const { configFile = "", env: targetEnv } = await prepareTarget(stack, say);
  return { env: { ...env, ...targetEnv }, args: addPulumiFlags(args, ["--stack", stack, "--config-file", configFile]) };
}

/** Whether Pulumi, which searches upwards for a project file, finds this project from a folder. */
function isInProject(folder: string, project: string): boolean {
  if (["yaml", "yml", "json"].some((extension) => existsSync(join(folder, `Pulumi.${extension}`))))
    return realpathSync(folder) === realpathSync(project);
  return dirname(folder) !== folder && isInProject(dirname(folder), project);
}

/** Returns the stack of `pulumi stack select` or $PULUMI_STACK, or "" if the local backend has no such stack. */
function readSelectedStack(pulumi: string, cwd: string, env: Readonly<Record<string, string>>): string {
  const args = ["stack", "--show-name", "--non-interactive"];
  const result = spawnSync(pulumi, args, { cwd, env: { ...process.env, ...env }, encoding: "utf8" });
  return result.status === 0 ? result.stdout.trim() : "";
}

/** Returns the short name of a stack if the local backend contains it. A file backend has one fixed organization. */
function findLocalStack(folder: string, project: string, name: string): string | undefined {
  const projectName = String(parsePulumiYaml(readFileSync(join(project, "Pulumi.yaml"), "utf8")).get("name"));
  const stack = name.replace(`organization/${projectName}/`, "").replace(/^organization\//, "");
  const checkpoint = join(folder, "backend", ".pulumi", "stacks", projectName, `${stack}.json`);
  return [checkpoint, `${checkpoint}.gz`].some((file) => existsSync(file)) ? stack : undefined;
}

/** Rejects the commands that write the local salt or the local settings into the stack file, or that delete it. */
function assertStackFileIsKept({ words, flags }: PulumiCommandLine, stack: string): void {
  const file = `Pulumi.${stack}.yaml`;
  if (flags.includes("--config-file"))
    throw new Error(`Stack ${stack} of the local cluster always uses ${file}. Edit that file, and omit --config-file.`);
  if (flags.includes("--remove"))
    throw new Error(`--remove would delete ${file}. Omit the flag, and then run \`pulumi stack rm ${stack}\`.`);
  const command = words.slice(0, 2).join(" ");
  const flag = flags.find((name) => name === (command === "stack history" ? "--show-secrets" : "--secret"));
  if (
    flag !== undefined ||
    ["config cp", "config copy", "config refresh", "stack change-secrets-provider"].includes(command)
  )
    throw new Error(
      `\`pulumi ${command}${flag ? ` ${flag}` : ""}\` would write values into ${file} that work only on the local cluster. ` +
        "If you meant a stack of your own backend, run `unset KUBECONFIG` first.",
    );
}

/** Rejects an operation if the stack file or the kubeconfig suggests that the user expects another cluster. */
function assertTargetsLocalCluster(stack: string, project: string, kubeconfig: string): void {
  const file = requireStackFile(stack, stackFilePath(stack, { workDir: project }));
  if (specifiesCluster(decodeYamlBytes(readFileSync(file)).text))
    throw new Error(
      `Pulumi.${stack}.yaml specifies a cluster in kafka-platform:kubernetes, but KUBECONFIG points to the local cluster. ` +
        `For the file's cluster, run \`unset KUBECONFIG\` first. For the local cluster, use \`${commandLine(`preview ${stack} --local`)}\`.`,
    );
  assertOnlyLocalCluster(kubeconfig);
}

/**
 * Prints the shell commands that the wrapper evaluates before it runs the real CLI.
 * @param argv the path of the real CLI, the user's working directory, and the user's arguments
 */
export async function printWrapperSetup([pulumi = "", cwd = "", ...args]: readonly string[]): Promise<void> {
  try {
    const call = await prepareLocalPulumiCall({ pulumi, project: PROJECT_ROOT, cwd, args }, console.error);
    if (call) console.log([...formatExports(call.env), `set -- ${call.args.map(quoteForShell).join(" ")}`].join("\n"));
  } catch (error) {
    console.error(`error: ${stripErrorLabel(getErrorMessage(error))}`);
    process.exitCode = 1;
  }
}
