/** `kafka-platform init`: makes a folder a Pulumi project whose program is the installed package. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { Command, Option } from "commander";
import { parseDocument } from "yaml";
import { PRESETS } from "../../stacks/presets/index.ts";
import { MAIN, PACKAGE_PROGRAM } from "../engine/programProcess.ts";

interface Flags {
  readonly stack: string;
  readonly preset: string;
}

const PACKAGE = join(import.meta.dirname, "..", "..");

const { stack, preset }: Flags = new Command("init")
  .description("Write a Pulumi project with one stack file into this folder. Files that are there stay as they are.")
  .option("--stack <name>", "stack to begin with", "dev")
  .addOption(new Option("--preset <name>", "system to start from").choices(Object.keys(PRESETS)).default("none"))
  .parse()
  .opts();

/** The package's own Pulumi.yaml, which lists the settings, with the program that the folder has. */
function project(): string {
  const file = parseDocument(readFileSync(join(PACKAGE, "Pulumi.yaml"), "utf8"));
  file.set("main", MAIN);
  return file.toString({ lineWidth: 0 });
}

const schema = relative(process.cwd(), join(PACKAGE, "stacks", "stack.schema.json"));
const environment = ["staging", "prod"].includes(stack) ? stack : "dev";
const own = `${environment === "dev" ? "  kafka-platform:kafka: { replicas: 1 }\n" : ""}  kafka-platform:topics:
    items:
      orders: { partitions: 6 }
`;
const stackFile = `# yaml-language-server: $schema=${schema}
config:
  pulumi:disable-default-providers: ["kubernetes"]
  kafka-platform:preset: ${preset}
  kafka-platform:environment: ${environment}
${preset === "none" ? own : ""}`;

const files: Readonly<Record<string, string>> = {
  "Pulumi.yaml": project(),
  [`Pulumi.${stack}.yaml`]: stackFile,
  [MAIN]: PACKAGE_PROGRAM,
};
for (const [name, text] of Object.entries(files)) {
  const there = existsSync(name);
  if (!there) writeFileSync(name, text);
  console.log(`${there ? "kept " : "wrote"} ${name}`);
}

// Else the engine takes index.mjs for a module of the older kind, which has no default.
const manifest = existsSync("package.json")
  ? (JSON.parse(readFileSync("package.json", "utf8")) as { type?: string })
  : { private: true };
if (!("type" in manifest)) {
  writeFileSync("package.json", `${JSON.stringify({ ...manifest, type: "module" }, null, 2)}\n`);
  console.log('wrote "type": "module" into package.json');
}
console.log(`
npx kafka-platform config check ${stack}    # what the stack file says, checked
npx kafka-platform start --stack ${stack}   # a cluster on this machine, the stack, and a record written and read back
pulumi up --stack ${stack}                  # on the cluster of your kubeconfig`);
