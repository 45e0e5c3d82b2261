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
import { THIS_CHECKOUT } from "../release.ts";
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

export const rollingRestartBenchmark: BenchScenario = {
  name: "roll",
  run: (log) => withTemporaryFolder((folder) => measure(folder, log)),
};

async function measure(folder: string, log: Log): Promise<BenchMeasurement[]> {
  const [count, checkout] = [readRounds(3), readSelectedCheckout()];
  const cleanups: Stop[] = [];
  try {
    const stack = await createCommandStack({
      name: "bench-roll",
      checkout: checkout ?? THIS_CHECKOUT,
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
    log(`first deployment: ${formatMsAsSeconds(first.end - first.start)}`);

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
      for (const { what, figure } of toMeasurements([figures], undefined)) log(`${what}: ${figure}`);
      rounds.push(figures);
    }
    return toMeasurements(rounds, checkout === undefined ? await measureBaseline(platform) : undefined);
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

function toMeasurements(rounds: readonly Round[], baseline: number | undefined): BenchMeasurement[] {
  const how =
    `The results are medians of ${rounds.length} rolling restarts of three combined nodes with TLS and SCRAM on the local cluster. Each ` +
    "restart is one run of `up --yes` in a new process, after a change of the heap size. A Job lasts from its creation until it has " +
    `finished. Kafka's Java producer sends ${LOAD.recordsPerSecond} records a second to ${LOAD.partitions} partitions with its default ` +
    `settings, which include \`acks=all\`, and runs for ${WARM_UP_MS / 1000} s before each command. A pause is a period in which a ` +
    "partition acknowledges no record. The baseline is measured once, and is the sum of the three brokers' shutdown and startup times. " +
    "A shutdown lasts from SIGTERM until the process exits, and a startup lasts until the broker's port answers.";
  const time = (what: string, read: (round: Round) => number | undefined): BenchMeasurement => ({
    what,
    figure: formatMsAsSeconds(median(rounds.flatMap((round) => read(round) ?? []))),
    how,
  });
  const restart = median(rounds.map((round) => round.restart));
  const jobs = new Set(rounds.flatMap((round) => [...round.jobs.keys()]));
  const comparison = (bare: number): BenchMeasurement => ({
    what: "Rolling restart of three brokers, compared with Kafka's own stops and starts",
    figure: formatRatio(restart, bare),
    goal: `≤ ${GOAL}×`,
    met: restart / bare <= GOAL,
    how,
  });
  return [
    ...(baseline === undefined ? [] : [comparison(baseline)]),
    time("The whole command", (round) => round.total),
    time("From the command until the first pod is told to stop", (round) => round.beforeFirstStop),
    time("From the first stop until the last pod is Ready", (round) => round.restart),
    time("From the last Ready pod until the command exits", (round) => round.afterLastReady),
    ...[...jobs].map((name) => time(`The Job \`${name}\``, (round) => round.jobs.get(name))),
    time("The producer's longest pause of a partition", (round) => round.longestPause),
    time("The producer's p99 latency", (round) => round.p99),
    {
      what: "Idle CPU time of the machine under this load, before the command",
      figure: `${median(rounds.map((round) => round.idlePercent)).toFixed(0)} %`,
      how,
    },
  ];
}
