/** Measures the program's cost in each `pulumi preview`, compared with a program that only lists the same objects. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { prepareEngineOptions } from "../../cli/start/local.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { applyAutomaticSettings, chooseAutomaticSettings } from "../../stacks/state/automaticSettings.ts";
import { installOperatorCrds, PROMETHEUS_OPERATOR_KINDS } from "../../test/support/monitoring/operatorCrds.ts";
import { createConnectionCounter } from "../connectionCounter.ts";
import { writeBaselineProgram } from "../handWritten.ts";
import { FULL_PRODUCTION_SETTINGS } from "../production.ts";
import { type Checkout, THIS_CHECKOUT, userEnvironment, withBaselineRelease } from "../release.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  compare,
  describeRounds,
  formatMsAsSeconds,
  readRounds,
  runContendersInTurns,
} from "../row.ts";
import { formatStackFile } from "../stackFile.ts";
import { runTimedProcess, withTemporaryFolder } from "../tools.ts";

const STACK = "prod";
const MAX_CONNECTIONS = 5;

type Log = (line: string) => void;

export const previewBenchmark: BenchScenario = {
  name: "preview",
  run: async (log) => {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: log });
    // The production stacks have PodMonitors, so their previews are refused on a cluster without these CRDs.
    const removeCrds = installOperatorCrds(PROMETHEUS_OPERATOR_KINDS);
    return withTemporaryFolder((folder) =>
      withBaselineRelease((release) => measure(folder, kubeconfig, release, log)),
    ).finally(removeCrds);
  },
};

async function measure(folder: string, kubeconfig: string, release: Checkout, log: Log): Promise<BenchMeasurement[]> {
  const rounds = readRounds(7);
  const engine = await ensurePulumiEngine({ progress: log });
  const env = userEnvironment(folder, prepareEngineOptions(STACK, engine, { kubeconfig }, folder).env);
  const listed = { name: "the listed objects", folder: join(folder, "listed") };
  const { settings } = loadSettings(FULL_PRODUCTION_SETTINGS, { today: new Date().toISOString().slice(0, 10) });
  // A first preview enables further components, such as the repair.
  const ofNewStack = applyAutomaticSettings(settings, chooseAutomaticSettings(settings, {}));
  const { resources } = await writeBaselineProgram(listed.folder, ofNewStack);
  const scratch = join(folder, "scratch");
  mkdirSync(scratch);
  // `stack init` writes its salt next to the project file, so use a scratch project instead of this checkout.
  writeFileSync(join(scratch, "Pulumi.yaml"), "name: kafka-platform\nruntime: nodejs\n");
  for (const cwd of [scratch, listed.folder])
    await runTimedProcess(engine.pulumi, ["stack", "init", STACK, "--non-interactive"], { cwd, env });
  const stackFile = join(folder, "whole.yaml");
  writeFileSync(stackFile, formatStackFile(FULL_PRODUCTION_SETTINGS));

  const preview = async (program: Checkout, extra: NodeJS.ProcessEnv = {}): Promise<number> => {
    const config = program === listed ? [] : ["--config-file", stackFile];
    const args = ["preview", "--stack", STACK, "--non-interactive", ...config];
    const options = { cwd: program.folder, env: { ...env, ...extra } };
    const { milliseconds, stdout } = await runTimedProcess(engine.pulumi, args, options);
    const planned = Number(/(\d+) to create/.exec(stdout)?.[1] ?? 0);
    // Pulumi also succeeds if it finds no resources in a program.
    if (planned < resources / 2) throw new Error(`${program.name}: found ${planned} planned resources in\n${stdout}`);
    log(`${program.name}, ${planned} resources: ${formatMsAsSeconds(milliseconds)}`);
    return milliseconds;
  };
  const { port } = new URL(loadKubeconfig({ kubeconfig }).getCurrentCluster()?.server ?? "");
  const counter = createConnectionCounter(folder, Number(port));
  const countConnections = async (checkout: Checkout): Promise<number> => {
    await preview(checkout, counter.env);
    const count = counter.take();
    if (count === 0) throw new Error(`${checkout.name}: no connection to port ${port} was counted`);
    log(`${checkout.name}: ${count} connections`);
    return count;
  };
  // These runs are not timed, because they also fill the caches.
  const [connections, oldConnections] = [await countConnections(THIS_CHECKOUT), await countConnections(release)];
  await preview(listed);
  const [ours, theirs, old] = await runContendersInTurns(
    rounds,
    () => preview(THIS_CHECKOUT),
    () => preview(listed),
    () => preview(release),
  );
  const how =
    `${describeRounds(rounds)} A run is the elapsed time of the whole \`pulumi\` process, for a stack that has not been deployed yet. ` +
    `The baseline contains all ${resources} objects as literals, except for long strings, which it reads from files. It has the same ` +
    "runtime options and SDK patches as the program of this checkout, but no checks, components or dependencies. The connections are " +
    "counted in one further run, and exclude those of Pulumi's Kubernetes provider.";
  return [
    compare({
      what: "`pulumi preview` of a production stack with all components",
      baseline: "a program that only lists the same objects",
      ours,
      theirs,
      previous: { ours: old, theirs },
      goal: 1,
      how,
    }),
    {
      what: "The program's connections to the API server in that preview",
      figure: String(connections),
      previous: String(oldConnections),
      goal: `≤ ${MAX_CONNECTIONS}`,
      met: connections <= MAX_CONNECTIONS,
      how,
    },
  ];
}
