/**
 * Measures a rolling restart from the command to its end, and as a Java producer sees it, on pods of the embedded
 * cluster. `BENCH_CHECKOUT` selects the checkout whose command is measured, and `BENCH_ROUNDS` the number of restarts.
 */
import { cpus } from "node:os";
import { join } from "node:path";
import { sum } from "../../kafka/values/lists.ts";
import { untilInSync } from "../../test/support/clients/kafkaAdmin.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { createCommandStack, readSelectedCheckout } from "../deployment/commandStack.ts";
import { readLogin, USER_SECRET } from "../deployment/login.ts";
import { BROKERS, rollSettings } from "../deployment/settings.ts";
import { type Checkout, RELEASE_NAME, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import { type RecordEvent, type Stop, watchElections, watchPodsAndJobs } from "../roll/observers.ts";
import { timeProcessRestart } from "../roll/processRestart.ts";
import { LOAD, startProducer } from "../roll/producer.ts";
import { findPauses, type RoundFigures, summarizeRound, type TimelineEvent } from "../roll/round.ts";
import { formatTimeline } from "../roll/timeline.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  formatMsAsSeconds,
  formatRatio,
  median,
  readRounds,
} from "../row.ts";
import { ensureKafkaHome, withTemporaryFolder } from "../tools.ts";

const GOAL = 1.3;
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
  readonly baseline?: number;
}

export const rollingRestartBenchmark: BenchScenario = {
  name: "roll",
  async run(log) {
    const [count, selected] = [readRounds(3), readSelectedCheckout()];
    const run = (series: Series) => withTemporaryFolder((folder) => measure(series, folder, log));
    if (selected) return toMeasurements(await run({ checkout: selected, count }));
    const ours = await run({ checkout: THIS_CHECKOUT, count, measuresBaseline: true });
    const previous = await withBaselineRelease((release) => run({ checkout: release, count: 1 }));
    return toMeasurements(ours, previous.rounds);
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

    const rounds: Round[] = [];
    for (let round = 1; round <= count; round += 1) {
      const readIdlePercent = startIdleMeter();
      await producer.untilAcknowledged(Date.now() + WARM_UP_MS);
      const idlePercent = readIdlePercent();
      const controller = events.findLast(({ kind }) => kind === "controller")?.subject ?? "unknown";
      log(`restart ${round} of ${count}; the active controller is ${controller}`);
      const span = await stack.up(rollSettings(namespaces, round), (line) => {
        record("output", line);
      });
      await producer.untilAcknowledged(span.end);
      const own = events.filter(({ at }) => at >= span.start);
      for (const line of formatTimeline(span, own, findPauses(producer.acknowledgements, span))) log(line);
      const figures = { ...summarizeRound(span, own, producer.acknowledgements, BROKERS.length), idlePercent };
      for (const { what, figure } of toMeasurements({ rounds: [figures] })) log(`${what}: ${figure}`);
      rounds.push(figures);
    }
    if (!measuresBaseline) return { rounds };
    const baseline = await measureBaseline(platform);
    log(`Kafka's own stops and starts: ${formatMsAsSeconds(baseline)}`);
    return { rounds, baseline };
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

export function toMeasurements({ rounds, baseline }: Results, ofRelease: readonly Round[] = []): BenchMeasurement[] {
  const how =
    `${rounds.length === 1 ? "The results come from one rolling restart" : `The results are medians of ${rounds.length} rolling restarts`} of three combined nodes with TLS and SCRAM on the local cluster. Each ` +
    "restart is one run of `up --yes` in a new process, after a change of the heap size. A Job lasts from its creation until it has " +
    `finished. Kafka's Java producer sends ${LOAD.recordsPerSecond} records a second to ${LOAD.partitions} partitions with its default ` +
    `settings, which include \`acks=all\`, and runs for ${WARM_UP_MS / 1000} s before each command. A pause is a period in which a ` +
    "partition acknowledges no record. The baseline is measured once, and is the sum of the three brokers' shutdown and startup times. " +
    "A shutdown lasts from SIGTERM until the process exits, and a startup lasts until the broker's port answers. " +
    `The column for ${RELEASE_NAME} shows one restart of a cluster that the release has deployed, and uses the same baseline.`;
  const row = (
    what: string,
    read: (round: Round) => number | undefined,
    format = formatMsAsSeconds,
  ): BenchMeasurement => {
    const valuesOf = (all: readonly Round[]): number[] => all.flatMap((round) => read(round) ?? []);
    // The release may lack one of this checkout's Jobs.
    const previous = valuesOf(ofRelease);
    return {
      what,
      figure: format(median(valuesOf(rounds))),
      ...(previous.length > 0 && { previous: format(median(previous)) }),
      how,
    };
  };
  const jobs = new Set(rounds.flatMap((round) => [...round.jobs.keys()]));
  const comparison = (bare: number): BenchMeasurement => ({
    ...row(
      "Rolling restart of three brokers, compared with Kafka's own stops and starts",
      (round) => round.restart,
      (restart) => formatRatio(restart, bare),
    ),
    goal: `≤ ${GOAL}×`,
    met: median(rounds.map((round) => round.restart)) / bare <= GOAL,
  });
  return [
    ...(baseline === undefined ? [] : [comparison(baseline)]),
    row("The whole command", (round) => round.total),
    row("From the command until the first pod is told to stop", (round) => round.beforeFirstStop),
    row("From the first stop until the last pod is Ready", (round) => round.restart),
    row("From the last Ready pod until the command exits", (round) => round.afterLastReady),
    ...[...jobs].map((name) => row(`The Job \`${name}\``, (round) => round.jobs.get(name))),
    row("The producer's longest pause of a partition", (round) => round.longestPause),
    row("The producer's p99 latency", (round) => round.p99),
    row(
      "Idle CPU time of the machine under this load, before the command",
      (round) => round.idlePercent,
      (percent) => `${percent.toFixed(0)} %`,
    ),
  ];
}
