/**
 * Measures how long one edit of a running stack takes, compared with `pulumi preview` of the same stack. Users repeat
 * this loop all day.
 */
import { readdirSync, readFileSync } from "node:fs";
import type { SettingsInput } from "../../components/schema.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { settingsOfBroker, untilInSync, withAdmin } from "../../test/support/clients/kafkaAdmin.ts";
import { pollUntil } from "../../test/support/cluster/kube.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { DEFAULT_JVM_SETTINGS } from "../../test/support/settings/jvmOptions.ts";
import { type BenchMeasurement, type BenchScenario, formatMsAsSeconds, formatTimeRatio, median } from "../row.ts";

const ROUNDS = 5;
const MORE_TOPICS = 200;
/**
 * The time that Strimzi 1.2.0 took for the same number of topics on a similar machine. Its operator creates them one at
 * a time.
 */
const STRIMZI_MS = 67_000;
const SIDECAR_MIB = 30;

/** Three combined broker and controller nodes, with SelfMonitor's topics. */
const PLATFORM: SettingsInput = {
  environment: "staging",
  deletionProtection: false,
  monitoring: { enabled: false },
  controllers: { mode: "combined" },
  kafka: { heap: "320m" },
};

export const stackEditBenchmark: BenchScenario = { name: "edit", run: measure };

async function measure(log: (line: string) => void): Promise<BenchMeasurement[]> {
  const platform = await PlatformUnderTest.open("edit", deepMergeSettings(PLATFORM, DEFAULT_JVM_SETTINGS));
  try {
    await platform.up();
    const figures = { preview: [], idle: [], topic: [], live: [] } as Record<string, number[]>;
    const timed = async (what: keyof typeof figures, work: () => Promise<unknown>) => {
      const begin = performance.now();
      await work();
      const took = performance.now() - begin;
      figures[what]?.push(took);
      log(`${what}: ${formatMsAsSeconds(took)}`);
    };
    const barePreview = await platform.stack.barePreview();
    for (let round = 0; round < ROUNDS; round += 1) {
      await timed("preview", barePreview);
      await timed("idle", () => platform.up());
      const name = `bench.${round}`;
      platform.keep({ topics: { items: { [name]: { partitions: 3 } } } });
      await whileDeploying(platform, () => timed("topic", () => waitUntilUsable(platform, [name])));
      const threads = 9 + round;
      platform.keep({ kafka: { ioThreads: threads } });
      await whileDeploying(platform, () => timed("live", () => waitForIoThreads(platform, threads)));
    }
    const more = Array.from({ length: MORE_TOPICS }, (_, index) => `bench.more.${index}`);
    platform.keep({ topics: { items: Object.fromEntries(more.map((topic) => [topic, { partitions: 1 }])) } });
    const begin = performance.now();
    let manyTopicsMs = 0;
    await whileDeploying(platform, async () => {
      await waitUntilUsable(platform, more);
      manyTopicsMs = performance.now() - begin;
      log(`${MORE_TOPICS} topics: ${formatMsAsSeconds(manyTopicsMs)}`);
    });
    const medianOf = (what: keyof typeof figures): number => median(figures[what] ?? []);
    const how =
      "The deploy library deploys each change to a platform with three combined nodes. The times include the library's own preview. " +
      "They exclude the final `kafka-verify` Job, which runs after the change has taken effect. " +
      `Each comparison with \`pulumi preview\` uses the same stack, and shows the medians of ${ROUNDS} rounds.`;
    const compareWithPreview = (what: string, figure: number, goal: number): BenchMeasurement => ({
      what: `${what}, compared with \`pulumi preview\``,
      figure: formatTimeRatio(figure, medianOf("preview")),
      goal: `≤ ${goal}×`,
      met: figure <= goal * medianOf("preview"),
      how,
    });
    const pss = median(sidecarPssMebibytes());
    return [
      compareWithPreview("A deployment with no changes", medianOf("idle"), 1.1),
      compareWithPreview("Time until a new topic is usable", medianOf("topic"), 1.8),
      compareWithPreview("Time until all brokers have a new dynamic config", medianOf("live"), 2),
      {
        what: `Time until ${MORE_TOPICS} new topics are usable, compared with Strimzi 1.2.0`,
        figure: formatTimeRatio(manyTopicsMs, STRIMZI_MS),
        goal: "≤ 0.5×",
        met: manyTopicsMs <= STRIMZI_MS / 2,
        how:
          "The comparison with Strimzi is a single run. The benchmark does not run Strimzi itself. Strimzi's time was measured once on the same kind " +
          "of machine, with the same number of brokers and topics.",
      },
      {
        section: "sidecar-sharing",
        what: "Proportional set size (Pss) of each of three sidecars that share a machine",
        figure: `${pss.toFixed(0)} MiB`,
        goal: `≤ ${SIDECAR_MIB} MiB`,
        met: pss <= SIDECAR_MIB,
        how: "The result is the median of the three sidecars, read from `/proc` at the end of the run.",
      },
    ];
  } finally {
    await platform.close();
  }
}

/** Deploys the stack's current settings, and runs `work` at the same time. */
async function whileDeploying(platform: PlatformUnderTest, work: () => Promise<unknown>): Promise<void> {
  await Promise.all([platform.up(), work()]);
}

async function waitUntilUsable({ client }: PlatformUnderTest, topics: readonly string[]): Promise<void> {
  // Reuse one connection, because each new connection uses CPU time on the machine that is being measured.
  await withAdmin(client, (admin) =>
    pollUntil("the topics are there", 300, async () => {
      const names = new Set(await admin.listTopics());
      return topics.every((topic) => names.has(topic));
    }),
  );
  await untilInSync(client, topics);
}

const waitForIoThreads = ({ client }: PlatformUnderTest, threads: number): Promise<boolean> =>
  withAdmin(client, (admin) =>
    pollUntil("all brokers have the property", 300, async () => {
      const key = "num.io.threads";
      const found = await Promise.all([0, 1, 2].map((broker) => settingsOfBroker(admin, broker, [key])));
      return found.every((settings) => settings[key] === String(threads));
    }),
  );

/**
 * Returns the proportional set size (Pss) of each sidecar on this machine in MiB, which is its private memory plus its
 * share of shared memory.
 */
function sidecarPssMebibytes(): number[] {
  const processes = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return processes.flatMap((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("/sidecar.mjs")) return [];
      const kibibytes = /^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1];
      return kibibytes === undefined ? [] : [Number(kibibytes) / 1024];
    } catch {
      // The process has exited in the meantime.
      return [];
    }
  });
}
