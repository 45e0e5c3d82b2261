/**
 * Implements `npm run init`, which writes a first stack file. Outside a checkout, it also turns the folder into a
 * Pulumi project that runs the package.
 */
import { existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import { parseDocument } from "yaml";
import { PRESETS_BY_NAME } from "../../stacks/presets/index.ts";
import { PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE } from "../engine/programProcess.ts";

interface Flags {
  readonly stack: string;
  readonly preset: string;
}

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");
const isCheckout = realpathSync(process.cwd()) === realpathSync(PACKAGE_ROOT);

/** Applies Pulumi's rule for stack names. The name is also used in namespace names. */
function parseStackName(text: string): string {
  if (/^[a-z\d][\w.-]{0,99}$/i.test(text)) return text;
  throw new InvalidArgumentError(
    'Expected letters, digits, "-", "_" and ".", beginning with a letter or digit, such as shop.',
  );
}

const { stack, preset }: Flags = new Command("init")
  .description("Write a stack file, and outside a checkout a Pulumi project around it. No file is overwritten.")
  .option(
    "--stack <name>",
    "name of the stack; staging and prod get the defaults of that environment",
    parseStackName,
    "dev",
  )
  .addOption(
    new Option("--preset <name>", "system to start from; none is one topic and one user, with TLS")
      .choices(Object.keys(PRESETS_BY_NAME))
      .default("none"),
  )
  .parse()
  .opts();

const environment = ["staging", "prod"].includes(stack) ? stack : "dev";
const label = stack
  .toLowerCase()
  .slice(0, 50)
  .replace(/[^a-z\d]+/g, "-")
  .replace(/-$/, "");
const stackFile = `Pulumi.${stack}.yaml`;

const ENVIRONMENT_LINES: Readonly<Record<string, readonly string[]>> = {
  dev: ["kafka-platform:kafka: { replicas: 1 }"],
  prod: ["kafka-platform:rackAwareness: { enabled: true }"],
};
const STARTER_LINES = [
  // Stacks with custom names get their own namespace, because they often share a cluster, such as the local cluster.
  ...(stack === environment ? [] : [`kafka-platform:namespace: { name: kafka-${label} }`]),
  ...(ENVIRONMENT_LINES[environment] ?? []),
  "kafka-platform:security: { mode: scram-tls }",
  "kafka-platform:topics:",
  "  items:",
  "    orders: { partitions: 6 }",
  "# Namespaces of your applications. For one that exists already, write {}.",
  "kafka-platform:clients:",
  "  namespaces:",
  `    ${label}-apps: { create: true }`,
  "# Each of them gets the Secret kafka-client-app with this user's login. Its consumer group is named app.",
  "kafka-platform:users:",
  "  items:",
  "    app:",
  "      roles:",
  "        - { role: producer, topics: [orders] }",
  "        - { role: consumer, topics: [orders] }",
];

/**
 * Writes a file unless it exists.
 * @returns false if the file already exists
 */
function writeIfMissing(name: string, text: string): boolean {
  const isNew = !existsSync(name);
  if (isNew) writeFileSync(name, text, { flag: "wx" });
  console.log(`${isNew ? "wrote" : "kept "} ${name}`);
  return isNew;
}

/** Copies the package's Pulumi.yaml, which declares the settings, and points it at this folder's program. */
function writeProject(): void {
  const project = parseDocument(readFileSync(join(PACKAGE_ROOT, "Pulumi.yaml"), "utf8"));
  project.set("main", PROGRAM_ENTRY_FILE);
  writeIfMissing("Pulumi.yaml", project.toString({ lineWidth: 0 }));
  writeIfMissing(PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE);
  // Without "type": "module", the engine loads index.mjs as CommonJS and finds no default export.
  const manifest = existsSync("package.json")
    ? (JSON.parse(readFileSync("package.json", "utf8")) as { type?: string })
    : { private: true };
  if ("type" in manifest) return;
  writeFileSync("package.json", `${JSON.stringify({ ...manifest, type: "module" }, null, 2)}\n`);
  console.log('wrote "type": "module" into package.json');
}

if (!isCheckout) writeProject();
const settings = [
  'pulumi:disable-default-providers: ["kubernetes"]',
  `kafka-platform:preset: ${preset}`,
  `kafka-platform:environment: ${environment}`,
  ...(preset === "none" ? STARTER_LINES : []),
];
const schema = relative(process.cwd(), join(PACKAGE_ROOT, "stacks", "stack.schema.json"));
const isWritten = writeIfMissing(
  stackFile,
  `# yaml-language-server: $schema=${schema}\nconfig:\n${settings.map((line) => `  ${line}\n`).join("")}`,
);
if (isWritten && preset === "none")
  console.log(
    `It has the topic orders and the user app, whose Secret kafka-client-app arrives in namespace ${label}-apps.`,
  );

const commandPrefix = (name: string) =>
  isCheckout ? `npm ${name === "start" ? "" : "run "}${name} --` : `npx kafka-platform ${name}`;
// Only dev fits on one machine, because the other environments spread three brokers over several Kubernetes nodes.
if (environment === "dev") console.log(`\nBring it up on this machine:\n  ${commandPrefix("start")} --stack ${stack}`);
console.log(`
On the cluster of your kubeconfig:
  pulumi login    # without an account: pulumi login --local, and export PULUMI_CONFIG_PASSPHRASE=<a passphrase>
  pulumi stack init ${stack}
  ${commandPrefix("deploy")} up ${stack}

After an edit of ${stackFile}, check it without a cluster:
  ${commandPrefix("config")} check ${stack}`);
