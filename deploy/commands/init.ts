/** `npm run init`: writes a first stack file. Outside a checkout it also makes the folder a Pulumi project that runs the package. */
import { existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import { parseDocument } from "yaml";
import { PRESETS } from "../../stacks/presets/index.ts";
import { MAIN, PACKAGE_PROGRAM } from "../engine/programProcess.ts";

interface Flags {
  readonly stack: string;
  readonly preset: string;
}

const PACKAGE = join(import.meta.dirname, "..", "..");
const isCheckout = realpathSync(process.cwd()) === realpathSync(PACKAGE);

/** Pulumi's rule for names; this one is also part of the names of namespaces. */
function stackName(text: string): string {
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
    stackName,
    "dev",
  )
  .addOption(
    new Option("--preset <name>", "system to start from; none is one topic and one user, with TLS")
      .choices(Object.keys(PRESETS))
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

const FOR_ENVIRONMENT: Readonly<Record<string, readonly string[]>> = {
  dev: ["kafka-platform:kafka: { replicas: 1 }"],
  prod: ["kafka-platform:rackAwareness: { enabled: true }"],
};
const STARTER = [
  // Stacks with other names are likely to share a cluster, if only that of `npm start`.
  ...(stack === environment ? [] : [`kafka-platform:namespace: { name: kafka-${label} }`]),
  ...(FOR_ENVIRONMENT[environment] ?? []),
  "# TLS needs cert-manager. On a cluster without it, add: kafka-platform:certificates: { certManager: install }",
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

/** @returns false where the file is there already */
function write(name: string, text: string): boolean {
  const isNew = !existsSync(name);
  if (isNew) writeFileSync(name, text, { flag: "wx" });
  console.log(`${isNew ? "wrote" : "kept "} ${name}`);
  return isNew;
}

/** The package's own Pulumi.yaml, which lists the settings, with the program that the folder has. */
function writeProject(): void {
  const project = parseDocument(readFileSync(join(PACKAGE, "Pulumi.yaml"), "utf8"));
  project.set("main", MAIN);
  write("Pulumi.yaml", project.toString({ lineWidth: 0 }));
  write(MAIN, PACKAGE_PROGRAM);
  // Else the engine takes index.mjs for a module of the older kind, which has no default.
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
  ...(preset === "none" ? STARTER : []),
];
const schema = relative(process.cwd(), join(PACKAGE, "stacks", "stack.schema.json"));
const isWritten = write(
  stackFile,
  `# yaml-language-server: $schema=${schema}\nconfig:\n${settings.map((line) => `  ${line}\n`).join("")}`,
);
if (isWritten && preset === "none")
  console.log(
    `It has the topic orders and the user app, whose Secret kafka-client-app arrives in namespace ${label}-apps.`,
  );

const run = (name: string) =>
  isCheckout ? `npm ${name === "start" ? "" : "run "}${name} --` : `npx kafka-platform ${name}`;
// The other environments spread three brokers over several nodes.
if (environment === "dev") console.log(`\nBring it up on this machine:\n  ${run("start")} --stack ${stack}`);
console.log(`
On the cluster of your kubeconfig:
  pulumi login    # without an account: pulumi login --local, and export PULUMI_CONFIG_PASSPHRASE=<a passphrase>
  pulumi stack init ${stack}
  ${run("deploy")} up ${stack}

After an edit of ${stackFile}, check it without a cluster:
  ${run("config")} check ${stack}`);
