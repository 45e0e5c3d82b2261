/** Measures `pulumi preview` of a production stack, and counts the program's connections to the API server. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { prepareEngineOptions } from "../../cli/start/local.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { installOperatorCrds, PROMETHEUS_OPERATOR_KINDS } from "../../test/support/monitoring/operatorCrds.ts";
import { createConnectionCounter } from "../connectionCounter.ts";
import { FULL_PRODUCTION_SETTINGS } from "../production.ts";
import { type Checkout, DEPLOYMENT_BASELINE, THIS_CHECKOUT, userEnvironment, withBaselineRelease } from "../release.ts";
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
/** The stack has about twice as many resources. */
const MIN_RESOURCES = 100;

type Log = (line: string) => void;

export const previewBenchmark: BenchScenario = {
  name: "preview",
  run: async (log) => {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: log });
    // The production stacks have PodMonitors, so their previews are refused on a cluster without these CRDs.
    const removeCrds = installOperatorCrds(PROMETHEUS_OPERATOR_KINDS);
    return withTemporaryFolder((folder) =>
      withBaselineRelease((release) => measure(folder, kubeconfig, release, log), DEPLOYMENT_BASELINE),
    ).finally(removeCrds);
  },
};

async function measure(folder: string, kubeconfig: string, release: Checkout, log: Log): Promise<BenchMeasurement[]> {
  const rounds = readRounds(7);
  const engine = await ensurePulumiEngine({ progress: log });
  const env = userEnvironment(folder, prepareEngineOptions(STACK, engine, { kubeconfig }, folder).env);
  const scratch = join(folder, "scratch");
  mkdirSync(scratch);
  // `stack init` writes its salt next to the project file, so use a scratch project instead of this checkout.
  writeFileSync(join(scratch, "Pulumi.yaml"), "name: kafka-platform\nruntime: nodejs\n");
  await runTimedProcess(engine.pulumi, ["stack", "init", STACK, "--non-interactive"], { cwd: scratch, env });
  const stackFile = join(folder, "whole.yaml");
  writeFileSync(stackFile, formatStackFile(FULL_PRODUCTION_SETTINGS));

  const preview = async (program: Checkout, extra: NodeJS.ProcessEnv = {}): Promise<number> => {
    const args = ["preview", "--stack", STACK, "--non-interactive", "--config-file", stackFile];
    const options = { cwd: program.folder, env: { ...env, ...extra } };
    const { milliseconds, stdout } = await runTimedProcess(engine.pulumi, args, options);
    const planned = Number(/(\d+) to create/.exec(stdout)?.[1] ?? 0);
    // Pulumi also succeeds if it finds no resources in a program.
    if (planned < MIN_RESOURCES) throw new Error(`${program.name}: found ${planned} planned resources in\n${stdout}`);
    log(`${program.name}, ${planned} resources: ${formatMsAsSeconds(milliseconds)}`);
    return milliseconds;
  };
  const { port } = new URL(loadKubeconfig({ kubeconfig }).getCurrentCluster()?.server ?? "");
  const counter = createConnectionCounter(folder, Number(port));
  // The first run of each checkout is not timed, because it fills the caches.
  await preview(THIS_CHECKOUT, counter.env);
  const connections = counter.take();
  if (connections === 0) throw new Error(`no connection to port ${port} was counted`);
  await preview(release);
  const [ours, theirs] = await runContendersInTurns(
    rounds,
    () => preview(THIS_CHECKOUT),
    () => preview(release),
  );
  const how =
    `${describeRounds(rounds)} A run is the elapsed time of the whole \`pulumi\` process, for a stack that has not been deployed yet. ` +
    "The connections are counted in one further run, and exclude those of Pulumi's Kubernetes provider.";
  return [
    compare({
      what: "`pulumi preview` of a production stack with all components",
      baseline: release.name,
      ours,
      theirs,
      goal: 1.15,
      how,
    }),
    {
      what: "The program's connections to the API server in that preview",
      figure: String(connections),
      goal: `≤ ${MAX_CONNECTIONS}`,
      met: connections <= MAX_CONNECTIONS,
      how,
    },
  ];
}
