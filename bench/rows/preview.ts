/** What the program costs at each `pulumi preview`, against a program that only loads the same packages, and one written by hand. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { SettingsInput } from "../../components/schema.ts";
import { engineOptions } from "../../deploy/start/local.ts";
import { ensureCluster, ensureEngine } from "../../local/index.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { writeByHand } from "../handWritten.ts";
import { WHOLE } from "../production.ts";
import { inTurns, type Measurement, median, type Row, ratio, seconds } from "../row.ts";
import { inTemporaryFolder, timed } from "../tools.ts";

const ROUNDS = 7;
const STACK = "prod";

export const preview: Row = {
  name: "preview",
  run: (say) => inTemporaryFolder((folder) => measure(folder, say)),
};

async function measure(folder: string, say: (line: string) => void): Promise<Measurement[]> {
  const { kubeconfig } = await ensureCluster({ progress: say });
  const engine = await ensureEngine({ progress: say });
  const options = engineOptions(STACK, engine, { kubeconfig }, folder);
  const env = { ...process.env, PULUMI_SKIP_UPDATE_CHECK: "true", ...options.env };
  const empty = writeProgram(join(folder, "empty"), emptyProgram);
  const byHand = writeProgram(join(folder, "by-hand"), "");
  const { resources } = await writeByHand(
    byHand,
    loadSettings(WHOLE, { today: new Date().toISOString().slice(0, 10) }).settings,
  );
  const pulumi = (cwd: string, args: readonly string[]) => timed(engine.pulumi, args, { cwd, env });
  const scratch = join(folder, "scratch");
  mkdirSync(scratch);
  // `stack init` leaves its salt beside the project file, which is not to be this checkout's.
  writeFileSync(join(scratch, "Pulumi.yaml"), "name: kafka-platform\nruntime: nodejs\n");
  for (const cwd of [scratch, empty, byHand]) await pulumi(cwd, ["stack", "init", STACK, "--non-interactive"]);

  const timedPreview = async (what: string, cwd: string, args: readonly string[]): Promise<number> => {
    const { milliseconds } = await pulumi(cwd, ["preview", "--stack", STACK, "--non-interactive", ...args]);
    say(`${what}: ${seconds(milliseconds)}`);
    return milliseconds;
  };
  const configFile = options.configFile === undefined ? [] : ["--config-file", options.configFile];
  const ours = () => timedPreview("prod stack", PROJECT_ROOT, configFile);
  const theirs = () => timedPreview("empty program", empty, []);
  // One run each that does not count: compile caches and the file system get warm.
  await ours();
  await theirs();
  const [mine, bare] = (await inTurns(ROUNDS, ours, theirs)).map(median) as [number, number];

  const whole = join(folder, "whole.yaml");
  writeFileSync(whole, withSettings(readFileSync(options.configFile ?? "", "utf8"), WHOLE));
  const program = () => timedPreview("all parts", PROJECT_ROOT, ["--config-file", whole]);
  const plain = () => timedPreview("the same by hand", byHand, []);
  await program();
  await plain();
  const [made, written] = (await inTurns(ROUNDS, program, plain)).map(median) as [number, number];
  return [
    {
      what: "The same of production with all parts on, against a program that registers the same objects one by one",
      figure: ratio(made, written),
      goal: "≤ 1.15×",
      met: made / written <= 1.15,
      how: `Medians of ${ROUNDS} runs in turns. The other program has the ${resources} objects as literals, and files for long texts.`,
    },
    {
      what: "`pulumi preview` of the prod stack, against an empty program that imports the same SDK packages",
      figure: ratio(mine, bare),
      goal: "≤ 1.5×",
      met: mine / bare <= 1.5,
      how: `Medians of ${ROUNDS} runs in turns of the whole \`pulumi\` process, with no state before.`,
    },
  ];
}

const PACKAGES = ["pulumi", "kubernetes", "random"];
const emptyProgram = [
  ...PACKAGES.map((name) => `import * as ${name} from "@pulumi/${name}";`),
  `export const loaded = [${PACKAGES.join(", ")}].length;`,
].join("\n");

/** The stack file with other settings; the engine's salt stays. */
function withSettings(stackFile: string, settings: SettingsInput): string {
  const copy = parseYaml(stackFile);
  copy.set(
    "config",
    Object.fromEntries(Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value])),
  );
  return copy.toString();
}

/** A project like this one, without its content. */
function writeProgram(folder: string, text: string): string {
  mkdirSync(folder);
  symlinkSync(join(PROJECT_ROOT, "node_modules"), join(folder, "node_modules"));
  symlinkSync(join(PROJECT_ROOT, "tsconfig.json"), join(folder, "tsconfig.json"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module", "main": "index.ts" }\n');
  writeFileSync(join(folder, "Pulumi.yaml"), `name: ${basename(folder)}\nruntime: nodejs\n`);
  writeFileSync(join(folder, "index.ts"), text);
  return folder;
}
