/**
 * Environments of Pulumi ESC that a stack file imports. The CLI sets their variables in its own process, so only what the CLI starts
 * inherits them: neither a program that was started before it, nor a command that asks the cluster without it.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isTree } from "../../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { type Command, command, type EngineOptions, engineEnvironment, stackFileOf } from "./engine.ts";
import { redact } from "./redact.ts";

/** What `environment` of the stack file says: a list of names, or a definition of its own. Undefined where it has none. */
export function escDefinition(stack: string, options: EngineOptions): object | undefined {
  const file = stackFileOf(stack, options);
  const node: unknown = existsSync(file) ? parseYaml(readFileSync(file, "utf8")).get("environment") : undefined;
  return typeof node === "object" && node !== null ? (JSON.parse(JSON.stringify(node)) as object) : undefined;
}

/**
 * The variables that the stack's environments set, later ones over earlier ones. One of `files` names a temporary file, which is removed
 * when this process exits.
 *
 * @throws Error that names the environment which could not be opened
 */
export async function escVariables(stack: string, options: EngineOptions = {}): Promise<Record<string, string>> {
  const definition = escDefinition(stack, options) ?? [];
  const { imports = [], values } = (Array.isArray(definition) ? { imports: definition } : definition) as Definition;
  const opened: unknown[] = [];
  for (const entry of imports) {
    const [name, how] = typeof entry === "string" ? [entry] : (Object.entries(entry)[0] ?? []);
    if (name !== undefined && how?.merge !== false) opened.push(await open(inOrganization(name, stack), options));
  }
  const merged = (key: string): [string, string][] => {
    // Only ESC itself can evaluate a reference or a function in the stack file's own values.
    const own = section(values, key).filter(([, text]) => !text.includes("${"));
    return Object.entries(Object.fromEntries([...opened.flatMap((one) => section(one, key)), ...own]));
  };
  const files = merged("files").map(([name, text]) => [name, temporaryFile(text)] as const);
  return Object.fromEntries([...merged("environmentVariables"), ...files]);
}

interface Definition {
  readonly imports?: readonly (string | Readonly<Record<string, { readonly merge?: boolean } | null>>)[];
  readonly values?: unknown;
}

/** A stack imports from its own organization, which need not be the user's default one. */
function inOrganization(name: string, stack: string): string {
  if (!stack.includes("/")) return name;
  return `${stack.slice(0, stack.indexOf("/"))}/${name.includes("/") ? name : `default/${name}`}`;
}

async function open(name: string, { workDir = PROJECT_ROOT, env: own }: EngineOptions): Promise<unknown> {
  const env = { ...process.env, ...own };
  try {
    const cli = (await command(env["PATH"] ?? "")) as unknown as Command;
    const args = ["env", "open", name, "--format", "json"];
    const { stdout, stderr } = await cli.run(args, workDir, { ...engineEnvironment(env), ...own });
    // The CLI reports an invalid environment on standard error, and exits with 0.
    if (stdout.trim() === "") throw new Error(stderr);
    return JSON.parse(stdout);
  } catch (error) {
    // A parser's message would quote the environment's secrets.
    const why = error instanceof SyntaxError ? "its answer is no JSON" : redact(String(error), env);
    throw new Error(`The ESC environment ${name} could not be opened: ${why}\nTry it with: pulumi env open ${name}`);
  }
}

function section(values: unknown, key: string): [string, string][] {
  const entries = Object.entries(isTree(values) && isTree(values[key]) ? values[key] : {});
  return entries.flatMap(([name, value]) =>
    typeof value === "object" ? [] : [[name, typeof value === "string" ? value : JSON.stringify(value)]],
  );
}

function temporaryFile(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-esc-"));
  process.once("exit", () => {
    rmSync(folder, { recursive: true, force: true });
  });
  writeFileSync(join(folder, "file"), text, { mode: 0o600 });
  return join(folder, "file");
}

const imported = new Map<string, Promise<unknown>>();

/** For a command, which works on one stack: sets the variables in this process, once. A kubeconfig's exec plugin reads them there. */
export async function importEscVariables(stack: string): Promise<void> {
  if (!imported.has(stack))
    imported.set(
      stack,
      escVariables(stack).then((variables) => Object.assign(process.env, variables)),
    );
  await imported.get(stack);
}
