/** Compares the restart of nine brokers in batches with their restart one at a time, on pods of the embedded cluster. */
import { restartJobName } from "../../components/rollout/names.ts";
import { NINE_BROKERS } from "../../test/support/cluster/nineBrokers.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { listBatchesInLog } from "../../test/support/cluster/restarts.ts";
import { runUnderLoad } from "../../test/support/cluster/threeBrokers.ts";
import { watchPodsAndJobs } from "../roll/observers.ts";
import type { TimelineEvent } from "../roll/round.ts";
import { type BenchScenario, compare, formatMsAsSeconds } from "../row.ts";

const GOAL = 0.6;
const { replicas: BROKERS, maxConcurrentRestarts: ZONE_SIZE } = NINE_BROKERS.kafka;

const HOW =
  `Each measurement ran once, on the same ${BROKERS} brokers in three zones with one dedicated controller and no TLS. A deployment ` +
  `changes the heap size, with \`kafka.maxConcurrentRestarts\` at 1 and at ${ZONE_SIZE}. A producer sends 60 records a second with ` +
  "`acks=all`, and the benchmark fails if a record is lost or a partition has fewer than two replicas in sync. The time lasts from the " +
  "first stop until the last pod is Ready. All brokers share the machine's cores, so the brokers of a batch slow each other down.";

async function timeRestart(platform: PlatformUnderTest, batchSize: number, log: (line: string) => void) {
  const events: TimelineEvent[] = [];
  const { kubeconfig, namespace } = platform.stack;
  const record = (kind: TimelineEvent["kind"], subject: string): void => {
    events.push({ at: Date.now(), kind, subject });
  };
  const stopWatching = await watchPodsAndJobs(kubeconfig, namespace, record, "app=kafka");
  try {
    await runUnderLoad(platform, { brokers: BROKERS }, async () => {
      await platform.up({ kafka: { heap: `${232 + batchSize}m`, maxConcurrentRestarts: batchSize } });
    });
  } finally {
    await stopWatching();
  }
  const times = (kind: TimelineEvent["kind"]) => events.filter((event) => event.kind === kind).map(({ at }) => at);
  const duration = Math.max(...times("ready")) - Math.min(...times("stop"));
  const rounds = listBatchesInLog((await platform.pods.jobLog(restartJobName("brokers"))).log).length;
  log(`${rounds} rounds in ${formatMsAsSeconds(duration)}`);
  return { duration, rounds };
}

export const zoneRestartBenchmark: BenchScenario = {
  name: "zones",
  async run(log) {
    const platform = await PlatformUnderTest.open("bench-zones", NINE_BROKERS);
    try {
      await platform.up();
      const [single, batched] = [await timeRestart(platform, 1, log), await timeRestart(platform, ZONE_SIZE, log)];
      const what = `Restart of nine brokers in ${batched.rounds} rounds`;
      const samples = { ours: [batched.duration], theirs: [single.duration] };
      return [compare({ what, baseline: "one broker at a time", goal: GOAL, how: HOW, ...samples })];
    } finally {
      await platform.close();
    }
  },
};
