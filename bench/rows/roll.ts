/**
 * Measures how much longer a rolling restart of three brokers takes than their individual stops and starts, on pods of
 * the embedded cluster.
 */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { acceptsConnections, untilInSync } from "../../test/support/clients/kafkaAdmin.ts";
import { isPodReady, pollUntil } from "../../test/support/cluster/kube.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { DEFAULT_JVM_SETTINGS } from "../../test/support/settings/jvmOptions.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../../test/support/settings/selfMonitor.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  formatMsAsSeconds,
  formatTimeRatio,
  median,
  runContendersInTurns,
} from "../row.ts";

const ROUNDS = 3;
const GOAL = 1.3;
const BROKERS = ["kafka-0", "kafka-1", "kafka-2"];
const POLL_INTERVAL_MS = 50;

export const rollingRestartBenchmark: BenchScenario = { name: "roll", run: measure };

async function measure(log: (line: string) => void): Promise<BenchMeasurement[]> {
  const platform = await PlatformUnderTest.open("roll", deepMergeSettings(SELFMONITOR_STAGING, DEFAULT_JVM_SETTINGS));
  try {
    await platform.up();
    const deploymentTimes: number[] = [];
    const measureRollingRestart = async (round: number): Promise<number> => {
      await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
      const begin = performance.now();
      const [roll] = await Promise.all([
        timeRollingRestart(platform),
        platform.up({ kafka: { heap: `${260 + round}m` } }),
      ]);
      deploymentTimes.push(performance.now() - begin);
      log(`roll: ${formatMsAsSeconds(roll)}, the whole \`up\` ${formatMsAsSeconds(deploymentTimes.at(-1) ?? 0)}`);
      return roll;
    };
    const measureBareRestarts = async (): Promise<number> => {
      let sum = 0;
      for (const broker of BROKERS) {
        await platform.pods.untilReady("kafka", BROKERS.length);
        await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
        sum += await timeProcessRestart(platform, broker);
      }
      log(`bare stops and starts: ${formatMsAsSeconds(sum)}`);
      return sum;
    };
    const [rollingMs, bareMs] = (await runContendersInTurns(ROUNDS, measureRollingRestart, measureBareRestarts)).map(
      median,
    ) as [number, number];
    const how =
      `The results are medians of ${ROUNDS} rolling restarts on the local cluster, each triggered by changing the heap size. The restarts alternate with ` +
      `${ROUNDS} rounds of the baseline. A rolling restart lasts from the moment the first pod is told to stop until the last pod is ready ` +
      "and in sync. The baseline is the sum of the three brokers' shutdown and startup times. A shutdown lasts from SIGTERM until the " +
      "process exits, and a startup lasts until the broker's port answers.";
    return [
      {
        what: "Rolling restart of three brokers, compared with Kafka's own stops and starts",
        figure: formatTimeRatio(rollingMs, bareMs),
        goal: `≤ ${GOAL}×`,
        met: rollingMs / bareMs <= GOAL,
        how,
      },
      {
        what: "The whole deployment, including Pulumi and the Jobs before and after the restart",
        figure: formatMsAsSeconds(median(deploymentTimes)),
        how,
      },
    ];
  } finally {
    await platform.close();
  }
}

/**
 * Returns the milliseconds from when the first pod starts terminating until all pods have been replaced and are Ready.
 */
async function timeRollingRestart({ pods }: PlatformUnderTest): Promise<number> {
  const uids = async () => (await pods.list("kafka")).map(({ metadata }) => metadata?.uid);
  const before = await uids();
  await pollUntil("a pod is told to stop", 300, async () =>
    (await pods.list("kafka")).some(({ metadata }) => metadata?.deletionTimestamp),
  );
  const begin = performance.now();
  await pollUntil("every pod is another one, and Ready", 600, async () => {
    const now = await pods.list("kafka");
    return now.length === before.length && now.every((pod) => isPodReady(pod) && !before.includes(pod.metadata?.uid));
  });
  return performance.now() - begin;
}

/**
 * Returns the milliseconds that a broker's process takes to exit after SIGTERM, plus the time from its restart until it
 * accepts connections.
 */
async function timeProcessRestart({ pods }: PlatformUnderTest, name: string): Promise<number> {
  const old = await pods.mainProcess(name);
  const address = `${(await pods.get(name)).status?.podIP ?? ""}:9092`;
  const signalTime = performance.now();
  process.kill(old, "SIGTERM");
  while (processStartMs(old) !== undefined) await sleep(POLL_INTERVAL_MS);
  const stopped = performance.now() - signalTime;
  const next = await pollUntil(`${name} is started again`, 120, async () => {
    const found = await pods.mainProcess(name);
    return found !== old && found;
  });
  while (!(await acceptsConnections(address))) await sleep(POLL_INTERVAL_MS);
  return stopped + (uptimeMs() - (processStartMs(next) ?? 0));
}

/**
 * Returns the start time of a process in milliseconds since boot, or undefined if the process is gone or is a zombie.
 */
function processStartMs(pid: number): number | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /, "")
      .split(" ");
    return fields[0] === "Z" ? undefined : Number(fields[19]) * 10;
  } catch {
    return undefined;
  }
}

const uptimeMs = (): number => Number(readFileSync("/proc/uptime", "utf8").split(" ")[0]) * 1000;
