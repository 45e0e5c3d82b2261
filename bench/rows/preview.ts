/**
 * Measures the program's cost in each `pulumi preview`, compared with a program that only loads the same packages and
 * with a hand-written equivalent.
 */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { SettingsInput } from "../../components/schema.ts";
import { prepareEngineOptions } from "../../deploy/start/local.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { installOperatorCrds, PROMETHEUS_OPERATOR_KINDS } from "../../test/support/monitoring/operatorCrds.ts";
import { writeBaselineProgram } from "../handWritten.ts";
import { FULL_PRODUCTION_SETTINGS } from "../production.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  formatMsAsSeconds,
  formatTimeRatio,
  median,
  runContendersInTurns,
} from "../row.ts";
import { runTimedProcess, withTemporaryFolder } from "../tools.ts";

const ROUNDS = 7;
const STACK = "prod";

export const previewBenchmark: BenchScenario = {
  name: "preview",
  run: async (log) => {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: log });
    // The production stacks have PodMonitors, so their previews are refused on a cluster without these CRDs.
    const removeCrds = installOperatorCrds(PROMETHEUS_OPERATOR_KINDS);
    return withTemporaryFolder((folder) => measure(folder, kubeconfig, log)).finally(removeCrds);
  },
};

async function measure(folder: string, kubeconfig: string, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const engine = await ensurePulumiEngine({ progress: log });
  const options = prepareEngineOptions(STACK, engine, { kubeconfig }, folder);
  const env = { ...process.env, PULUMI_SKIP_UPDATE_CHECK: "true", ...options.env };
  const empty = writeProgram(join(folder, "empty"), emptyProgram);
  const byHand = writeProgram(join(folder, "by-hand"), "");
  const { resources } = await writeBaselineProgram(
    byHand,
    loadSettings(FULL_PRODUCTION_SETTINGS, { today: new Date().toISOString().slice(0, 10) }).settings,
  );
  const pulumi = (cwd: string, args: readonly string[]) => runTimedProcess(engine.pulumi, args, { cwd, env });
  const scratch = join(folder, "scratch");
  mkdirSync(scratch);
  // `stack init` writes its salt next to the project file, so use a scratch project instead of this checkout.
  writeFileSync(join(scratch, "Pulumi.yaml"), "name: kafka-platform\nruntime: nodejs\n");
  for (const cwd of [scratch, empty, byHand]) await pulumi(cwd, ["stack", "init", STACK, "--non-interactive"]);

  const timedPreview = async (what: string, cwd: string, args: readonly string[]): Promise<number> => {
    const { milliseconds } = await pulumi(cwd, ["preview", "--stack", STACK, "--non-interactive", ...args]);
    log(`${what}: ${formatMsAsSeconds(milliseconds)}`);
    return milliseconds;
  };
  const configFile = options.configFile === undefined ? [] : ["--config-file", options.configFile];
  const ours = () => timedPreview("prod stack", PROJECT_ROOT, configFile);
  const theirs = () => timedPreview("empty program", empty, []);
  // Run each once without measuring, to warm up the compile caches and the file system cache.
  await ours();
  await theirs();
  const [prodMs, emptyMs] = (await runContendersInTurns(ROUNDS, ours, theirs)).map(median) as [number, number];

  const fullStackFile = join(folder, "whole.yaml");
  writeFileSync(fullStackFile, withSettings(readFileSync(options.configFile ?? "", "utf8"), FULL_PRODUCTION_SETTINGS));
  const program = () => timedPreview("all components", PROJECT_ROOT, ["--config-file", fullStackFile]);
  const plain = () => timedPreview("the same by hand", byHand, []);
  await program();
  await plain();
  const [programMs, baselineMs] = (await runContendersInTurns(ROUNDS, program, plain)).map(median) as [number, number];
  const how =
    `Each result is the median of ${ROUNDS} alternating runs of the whole \`pulumi\` process, for a stack that has not been deployed yet. ` +
    `The baseline in the first row contains all ${resources} objects as literals, except for long strings, which it reads from files.`;
  return [
    {
      what: "`pulumi preview` of a production stack with all components, compared with a program that only lists the same objects",
      figure: formatTimeRatio(programMs, baselineMs),
      goal: "≤ 1.15×",
      met: programMs / baselineMs <= 1.15,
      how,
    },
    {
      what: "`pulumi preview` of the `prod` stack, compared with an empty program that imports the same SDK packages",
      figure: formatTimeRatio(prodMs, emptyMs),
      goal: "≤ 1.5×",
      met: prodMs / emptyMs <= 1.5,
      how,
    },
  ];
}

const PACKAGES = ["pulumi", "kubernetes", "random"];
const emptyProgram = [
  ...PACKAGES.map((name) => `import * as ${name} from "@pulumi/${name}";`),
  `export const loaded = [${PACKAGES.join(", ")}].length;`,
].join("\n");

/** Returns the stack file with its settings replaced. The engine's encryption salt is kept. */
function withSettings(stackFile: string, settings: SettingsInput): string {
  const copy = parsePulumiYaml(stackFile);
  copy.set(
    "config",
    Object.fromEntries(Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value])),
  );
  return copy.toString();
}

/** Creates a project that has the same setup as this project, with `text` as its program. */
function writeProgram(folder: string, text: string): string {
  mkdirSync(folder);
  symlinkSync(join(PROJECT_ROOT, "node_modules"), join(folder, "node_modules"));
  symlinkSync(join(PROJECT_ROOT, "tsconfig.json"), join(folder, "tsconfig.json"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module", "main": "index.ts" }\n');
  writeFileSync(join(folder, "Pulumi.yaml"), `name: ${basename(folder)}\nruntime: nodejs\n`);
  writeFileSync(join(folder, "index.ts"), text);
  return folder;
}
