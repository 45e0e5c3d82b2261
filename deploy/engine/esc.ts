/**
 * Reads the Pulumi ESC environments that a stack file imports. The Pulumi CLI sets their variables only for its own
 * child processes. A program that was started earlier, or a command that queries the cluster directly, does not inherit
 * them.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isJsonObject } from "../../components/shared/settings/path.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { defaultEngineEnvironment } from "../engineEnvironment.ts";
import { extractEngineStderr, stripErrorLabel } from "../errorText.ts";
import { type EngineOptions, getPulumiCli, type PulumiCliRunner, stackFilePath } from "./engine.ts";
import { redactEngineOutput } from "./redact.ts";

/**
 * Returns the stack file's `environment` key, which is a list of names or an inline definition. Returns undefined if
 * the key is absent.
 */
export function readEscDefinition(stack: string, options: EngineOptions): object | undefined {
  const file = stackFilePath(stack, options);
  const node: unknown = existsSync(file) ? parsePulumiYaml(readFileSync(file, "utf8")).get("environment") : undefined;
  return typeof node === "object" && node !== null ? (JSON.parse(JSON.stringify(node)) as object) : undefined;
}

/**
 * Returns the variables that the stack's ESC environments set. Later environments override earlier environments. Each
 * `files` entry becomes the path of a temporary file, which is removed when this process exits.
 *
 * @throws Error with the name of the environment that could not be opened
 */
export async function escVariables(stack: string, options: EngineOptions = {}): Promise<Record<string, string>> {
  const definition = readEscDefinition(stack, options) ?? [];
  const { imports = [], values } = (Array.isArray(definition) ? { imports: definition } : definition) as EscDefinition;
  const opened: unknown[] = [];
  for (const entry of imports) {
    const [name, importOptions] = typeof entry === "string" ? [entry] : (Object.entries(entry)[0] ?? []);
    if (name !== undefined && importOptions?.merge !== false)
      opened.push(await openEnvironment(qualifyEnvironmentName(name, stack), options));
  }
  const merged = (key: string): [string, string][] => {
    // Inline values with references or functions are skipped, because only ESC can evaluate them.
    const inlineValues = readStringEntries(values, key).filter(([, text]) => !text.includes("${"));
    return Object.entries(
      Object.fromEntries([...opened.flatMap((environment) => readStringEntries(environment, key)), ...inlineValues]),
    );
  };
  const files = merged("files").map(([name, text]) => [name, writeTemporaryFile(text)] as const);
  return Object.fromEntries([...merged("environmentVariables"), ...files]);
}

interface EscDefinition {
  readonly imports?: readonly (string | Readonly<Record<string, { readonly merge?: boolean } | null>>)[];
  readonly values?: unknown;
}

/** A stack imports environments from its own organization, which may not be the user's default organization. */
function qualifyEnvironmentName(name: string, stack: string): string {
  if (!stack.includes("/")) return name;
  return `${stack.slice(0, stack.indexOf("/"))}/${name.includes("/") ? name : `default/${name}`}`;
}

async function openEnvironment(
  name: string,
  { workDir = PROJECT_ROOT, env: extraEnv }: EngineOptions,
): Promise<unknown> {
  const env = { ...process.env, ...extraEnv };
  try {
    const cli = (await getPulumiCli(env["PATH"] ?? "")) as unknown as PulumiCliRunner;
    const args = ["env", "open", name, "--format", "json"];
    const { stdout, stderr } = await cli.run(args, workDir, { ...defaultEngineEnvironment(env), ...extraEnv });
    // The CLI reports an invalid environment on standard error, and exits with 0.
    if (stdout.trim() === "") throw new Error(stderr);
    return JSON.parse(stdout);
  } catch (error) {
    // A JSON parse error is not shown, because its message could quote the environment's secrets.
    const why =
      error instanceof SyntaxError
        ? "its output is not JSON"
        : stripErrorLabel(redactEngineOutput(extractEngineStderr(getErrorMessage(error)), env));
    throw new Error(`The ESC environment ${name} could not be opened: ${why}\nTry it with: pulumi env open ${name}`);
  }
}

function readStringEntries(values: unknown, key: string): [string, string][] {
  const entries = Object.entries(isJsonObject(values) && isJsonObject(values[key]) ? values[key] : {});
  return entries.flatMap(([name, value]) =>
    typeof value === "object" ? [] : [[name, typeof value === "string" ? value : JSON.stringify(value)]],
  );
}

function writeTemporaryFile(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-esc-"));
  process.once("exit", () => {
    rmSync(folder, { recursive: true, force: true });
  });
  writeFileSync(join(folder, "file"), text, { mode: 0o600 });
  return join(folder, "file");
}

const importsByStack = new Map<string, Promise<Record<string, string>>>();

/**
 * Copies a stack's ESC variables into `process.env` once, so that a kubeconfig's exec plugin can read them. Use it only
 * in commands that work on a single stack.
 * @returns the variables
 */
export function importEscVariables(stack: string): Promise<Record<string, string>> {
  const imported =
    importsByStack.get(stack) ??
    escVariables(stack).then((variables) => {
      Object.assign(process.env, variables);
      return variables;
    });
  importsByStack.set(stack, imported);
  return imported;
}
