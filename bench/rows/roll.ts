/**
 * Measures a rolling restart from the command to its end, and as a Java producer sees it, on pods of the embedded
 * cluster. `BENCH_CHECKOUT` selects the checkout whose command is measured, and `BENCH_ROUNDS` the number of restarts.
 */

import { cpus } from "node:os";
import { join } from "node:path";
import { sum } from "../../kafka/values/lists.ts";
import { untilInSync } from "../../test/support/clients/kafkaAdmin.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { allowLeaseDeletion } from "../../test/support/engine/leaseDeletion.ts";
import { createCommandStack, readSelectedCheckout } from "../deployment/commandStack.ts";
import { readLogin, USER_SECRET } from "../deployment/login.ts";
import { BROKERS, rollSettings } from "../deployment/settings.ts";
import { type Checkout, DEPLOYMENT_BASELINE, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import { withBusyCores } from "../roll/busyCores.ts";
import { type RecordEvent, type Stop, watchElections, watchPodsAndJobs } from "../roll/observers.ts";
import { timeProcessRestart } from "../roll/processRestart.ts";
import { LOAD, startProducer } from "../roll/producer.ts";
import { findPauses, type RoundFigures, summarizeRound, type TimelineEvent } from "../roll/round.ts";
import { formatTimeline } from "../roll/timeline.ts";
import { type BenchMeasurement, type BenchScenario, compare, formatMsAsSeconds, median, readRounds } from "../row.ts";
import { ensureKafkaHome, withTemporaryFolder } from "../tools.ts";

/** The highest ratios to Kafka's own stops and starts, and to the earlier release. */
const GOALS = { bare: 1.3, restart: 0.75, afterLastReady: 0.5, busyPause: 0.65 };
const RELEASE_NAME = `release ${DEPLOYMENT_BASELINE.version}`;
const WARM_UP_MS = 30_000;

type Log = (line: string) => void;
type Round = RoundFigures & { readonly idlePercent: number };

interface Series {
  readonly checkout: Checkout;
  readonly count: number;
  readonly measuresBaseline?: boolean;
}

interface Results {
  readonly rounds: readonly Round[];
  /** The restarts during which other processes kept all cores busy. */
  readonly busyRounds?: readonly Round[];
  readonly baseline?: number;
}

export const rollingRestartBenchmark: BenchScenario = {
  name: "roll",
  async run(log) {
    const [count, selected] = [readRounds(3), readSelectedCheckout()];
    const run = (series: Series) => withTemporaryFolder((folder) => measure(series, folder, log));
    if (selected) return toMeasurements(await run({ checkout: selected, count }));
    const ours = await run({ checkout: THIS_CHECKOUT, count, measuresBaseline: true });
    const previous = await withBaselineRelease((release) => run({ checkout: release, count }), DEPLOYMENT_BASELINE);
    return toMeasurements(ours, previous);
  },
};

/** Deploys a cluster with the checkout, restarts it, and deletes it. */
async function measure({ checkout, count, measuresBaseline }: Series, folder: string, log: Log): Promise<Results> {
  const cleanups: Stop[] = [];
  try {
    const stack = await createCommandStack({
      name: "bench-roll",
      checkout,
      folder,
      usesNpx: false,
    });
    cleanups.push(() => {
      stack.remove();
      return Promise.resolve();
    });
    const platform = await PlatformUnderTest.open("roll", {});
    cleanups.push(() => platform.close());
    if (checkout !== THIS_CHECKOUT) {
      const revoke = await allowLeaseDeletion(platform.stack.kubeconfig);
      cleanups.push(async () => {
        await revoke();
      });
    }
    const namespaces = { platform: platform.stack.namespace, clients: platform.clientNamespace };
    const [kafkaHome, first] = [
      await ensureKafkaHome(join(folder, "kafka"), log),
      await stack.up(rollSettings(namespaces, 0), log),
    ];
    log(`first deployment, ${checkout.name}: ${formatMsAsSeconds(first.end - first.start)}`);

    const events: TimelineEvent[] = [];
    const record: RecordEvent = (kind, subject) => {
      events.push({ at: Date.now(), kind, subject });
    };
    const login = await readLogin(platform);
    const producer = startProducer({ folder, kafkaHome, login }, record);
    cleanups.push(producer.stop, watchElections(login.client, LOAD.topic, record));
    cleanups.push(await watchPodsAndJobs(platform.stack.kubeconfig, namespaces.platform, record, "app=kafka"));
    await producer.untilAcknowledged(Date.now());

    const restart = async (round: number): Promise<Round> => {
      const readIdlePercent = startIdleMeter();
      await producer.untilAcknowledged(Date.now() + WARM_UP_MS);
      const idlePercent = readIdlePercent();
      const controller = events.findLast(({ kind }) => kind === "controller")?.subject ?? "unknown";
      log(`restart ${round} of ${2 * count}; the active controller is ${controller}`);
      const span = await stack.up(rollSettings(namespaces, round), (line) => {
        record("output", line);
      });
      await producer.untilAcknowledged(span.end);
      const own = events.filter(({ at }) => at >= span.start);
      for (const line of formatTimeline(span, own, findPauses(producer.acknowledgements, span))) log(line);
      const figures = { ...summarizeRound(span, own, producer.acknowledgements, BROKERS.length), idlePercent };
      for (const { what, figure } of toMeasurements({ rounds: [figures] })) log(`${what}: ${figure}`);
      return figures;
    };
    const [rounds, busyRounds]: [Round[], Round[]] = [[], []];
    for (let round = 1; round <= count; round += 1) rounds.push(await restart(round));
    for (let round = 1; round <= count; round += 1) busyRounds.push(await withBusyCores(() => restart(count + round)));
    if (!measuresBaseline) return { rounds, busyRounds };
    const baseline = await measureBaseline(platform);
    log(`Kafka's own stops and starts: ${formatMsAsSeconds(baseline)}`);
    return { rounds, busyRounds, baseline };
  } finally {
    for (const cleanup of cleanups.toReversed())
      await cleanup().catch((error: unknown) => {
        log(`cleanup failed: ${String(error)}`);
      });
  }
}

/** Returns a function that gives the share of this machine's CPU time that has been idle since this call. */
function startIdleMeter(): () => number {
  const read = () => {
    const all = cpus().map(({ times }) => times);
    const busy = sum(all.map(({ user, nice, sys, irq }) => user + nice + sys + irq));
    return { busy, idle: sum(all.map(({ idle }) => idle)) };
  };
  const before = read();
  return () => {
    const { busy, idle } = read();
    return (100 * (idle - before.idle)) / (idle - before.idle + busy - before.busy);
  };
}

/** The baseline runs last, because it leaves the leaders unbalanced. */
async function measureBaseline(platform: PlatformUnderTest): Promise<number> {
  const login = await platform.login(USER_SECRET);
  const port = login.brokers[0]?.split(":")[1] ?? "";
  let total = 0;
  for (const broker of BROKERS) {
    await platform.pods.untilReady("kafka", BROKERS.length);
    await untilInSync(login, [LOAD.topic]);
    total += await timeProcessRestart(platform.pods, broker, port);
  }
  return total;
}

export function toMeasurements(results: Results, ofRelease: Results = { rounds: [] }): BenchMeasurement[] {
  const { rounds, busyRounds = [], baseline } = results;
  const how =
    `${rounds.length === 1 ? "The results come from one rolling restart" : `The results are medians of ${rounds.length} rolling restarts`} of three combined nodes with TLS and SCRAM on the local cluster. Each ` +
    "restart is one run of `up --yes` in a new process, after a change of the heap size. A Job lasts from its creation until it has " +
    `finished. Kafka's Java producer sends ${LOAD.recordsPerSecond} records a second to ${LOAD.partitions} partitions with its default ` +
    `settings, which include \`acks=all\`, and runs for ${WARM_UP_MS / 1000} s before each command. A pause is a period in which a ` +
    "partition acknowledges no record. The baseline is measured once, and is the sum of the three brokers' shutdown and startup times. " +
    "A shutdown lasts from SIGTERM until the process exits, and a startup lasts until the broker's port answers. " +
    `The restarts are then repeated while one endless loop runs for each core. The same happens to a cluster of ${RELEASE_NAME}.`;
  const row = (
    what: string,
    read: (round: Round) => number | undefined,
    { goal, series = "rounds" }: { readonly goal?: number; readonly series?: "rounds" | "busyRounds" } = {},
  ): BenchMeasurement => {
    const [ours = [], theirs = []] = [results, ofRelease].map((each) =>
      (each[series] ?? []).flatMap((round) => read(round) ?? []),
    );
    // The release may lack one of this checkout's Jobs.
    return theirs.length === 0
      ? { what, figure: formatMsAsSeconds(median(ours)), how }
      : compare({ what, baseline: RELEASE_NAME, ours, theirs, how, ...(goal !== undefined && { goal }) });
  };
  const jobs = new Set(rounds.flatMap((round) => [...round.jobs.keys()]));
  const compareWithBare = (bare: number): BenchMeasurement =>
    compare({
      what: "Rolling restart of three brokers",
      baseline: "Kafka's own stops and starts",
      ours: rounds.map((round) => round.restart),
      theirs: [bare],
      goal: GOALS.bare,
      how,
    });
  const series = "busyRounds";
  const busyRows = (): BenchMeasurement[] => [
    row("With busy cores: from the first stop until the last pod is Ready", (round) => round.restart, { series }),
    row("With busy cores: the producer's longest pause", (round) => round.longestPause, {
      series,
      goal: GOALS.busyPause,
    }),
    row("With busy cores: the producer's p99 latency", (round) => round.p99, { series }),
  ];
  const idlePercent = median(rounds.map((round) => round.idlePercent));
  return [
    ...(baseline === undefined ? [] : [compareWithBare(baseline)]),
    row("The whole command", (round) => round.total),
    row("From the command until the first pod is told to stop", (round) => round.beforeFirstStop),
    row("From the first stop until the last pod is Ready", (round) => round.restart, { goal: GOALS.restart }),
    row("From the last Ready pod until the command exits", (round) => round.afterLastReady, {
      goal: GOALS.afterLastReady,
    }),
    ...[...jobs].map((name) => row(`The Job \`${name}\``, (round) => round.jobs.get(name))),
    row("The producer's longest pause of a partition", (round) => round.longestPause),
    row("The producer's p99 latency", (round) => round.p99),
    {
      what: "Idle CPU time of the machine under this load, before the command",
      figure: `${idlePercent.toFixed(0)} %`,
      how,
    },
    ...(busyRounds.length > 0 ? busyRows() : []),
  ];
}
