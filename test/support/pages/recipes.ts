/** Runs the commands of a runbook section against a running platform. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../paths.ts";

const RUNBOOKS = projectPath("docs", "runbooks");
const SECONDS = 240;

/**
 * The kind of a code block:
 * - `sh` finishes by itself.
 * - `endless` runs until the user stops it.
 * - `by-hand` needs values from the actual incident or deletes something, so nobody should paste it unread.
 */
type Kind = "sh" | "endless" | "by-hand";

export interface Recipe {
  readonly kind: Kind;
  readonly text: string;
}
export interface RecipeResult {
  readonly recipe: string;
  readonly code: number | null;
  /** Standard output and standard error, interleaved. */
  readonly output: string;
}

/**
 * Returns the shell blocks of a page, or of one section with its subsections. The heading "" selects the text before
 * the first section.
 */
export function readRecipes(page: string, heading?: string): Recipe[] {
  const text = readFileSync(join(RUNBOOKS, `${page}.md`), "utf8");
  const part = heading === undefined ? text : text.split(/^(?=## )/m).find((one) => headingOf(one) === heading);
  if (part === undefined) throw new Error(`${page}.md has no section ${String(heading)}`);
  return [...part.matchAll(/^( *)```sh ?([a-z-]*)\n([^]*?)^\1```$/gm)].map(([, indent = "", kind = "", body = ""]) => ({
    kind: kind === "" ? "sh" : (kind as Kind),
    text: body.replaceAll(new RegExp(`^${indent}`, "gm"), ""),
  }));
}
const headingOf = (section: string): string => /^## (.*)$/m.exec(section.split("\n")[0] ?? "")?.[1] ?? "";

interface RecipeOptions {
  /** The kinds of blocks to run. By default, these are all that may be pasted as they are. */
  readonly kinds?: readonly Kind[];
  /** An endless block is stopped as soon as its output matches all of these. */
  readonly until?: readonly RegExp[];
  /** Runs after each block that has succeeded. */
  readonly afterBlock?: (recipe: string) => Promise<void>;
}

/** Runs the commands of a section in a shell, block by block, up to the first that fails. */
export async function runRecipes(
  page: string,
  heading: string,
  namespace: string,
  { kinds = ["sh", "endless"], until = [], afterBlock }: RecipeOptions = {},
): Promise<RecipeResult[]> {
  const functions = readRecipes(page, "").filter(({ kind }) => kind === "sh");
  // The pages assume the stack prod and the namespace kafka. Commands such as `exec` also accept the path of a stack
  // file, and with `--context` they need only the namespace from that file.
  const folder = mkdtempSync(join(tmpdir(), "recipes-"));
  const stackFile = join(folder, "Pulumi.recipes.yaml");
  writeFileSync(stackFile, `config:\n  kafka-platform:namespace: { name: ${namespace} }\n`);
  const ran: RecipeResult[] = [];
  try {
    for (const { kind, text } of readRecipes(page, heading).filter((recipe) => kinds.includes(recipe.kind))) {
      const script = [...functions.map((one) => one.text), text]
        .join("\n")
        .replaceAll("-n kafka ", `-n ${namespace} `)
        .replaceAll(
          / (exec|group list|group reset|topic describe|pause|resume) prod\b/g,
          ` $1 --context "$(kubectl config current-context)" ${stackFile}`,
        );
      const hasShownEnough = (soFar: string) => kind === "endless" && until.every((pattern) => pattern.test(soFar));
      const { code, output } = await runShell(script, SECONDS, hasShownEnough);
      // An endless block has no exit code, because it is stopped by a signal.
      ran.push({ recipe: text, code: kind === "endless" ? (code ?? 0) : code, output });
      if (ran.at(-1)?.code !== 0) break;
      await afterBlock?.(text);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return ran;
}

/** Runs a script in its own process group, and kills that group when the time is over or `isDone` accepts the output. */
export async function runShell(
  script: string,
  seconds: number,
  isDone: (output: string) => boolean = () => false,
): Promise<Omit<RecipeResult, "recipe">> {
  const shell = spawn("bash", ["-euo", "pipefail", "-c", `exec 2>&1\n${script}`], {
    cwd: PROJECT_ROOT,
    detached: true,
    env: environment(),
    stdio: ["ignore", "pipe", "inherit"],
  });
  const chunks: Buffer[] = [];
  let isKilled = false;
  const kill = () => {
    if (shell.pid !== undefined && !isKilled) process.kill(-shell.pid, "SIGKILL");
    isKilled = true;
  };
  shell.stdout.on("data", (chunk: Buffer) => {
    chunks.push(chunk);
    if (isDone(Buffer.concat(chunks).toString())) kill();
  });
  const late = setTimeout(kill, seconds * 1000);
  const [code] = (await once(shell, "close")) as [number | null];
  clearTimeout(late);
  return { code, output: Buffer.concat(chunks).toString() };
}

function environment(): NodeJS.ProcessEnv {
  const cache = cacheFolder();
  const path = [process.env["PATH"] ?? "", dirname(findKubectl(cache))].join(delimiter);
  return { ...process.env, PATH: path, KUBECONFIG: embeddedClusterPaths(cache).kubeconfig };
}
