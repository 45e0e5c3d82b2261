/** What one edit of a running stack takes, against `pulumi preview` of the same stack: the loop that people run all day. */
import { readdirSync, readFileSync } from "node:fs";
import type { SettingsInput } from "../../components/schema.ts";
import { settingsOfBroker, untilInSync, withAdmin } from "../../test/support/kafkaFacts.ts";
import { until } from "../../test/support/kube.ts";
import { PlatformUnderTest } from "../../test/support/platformUnderTest.ts";
import { type Measurement, median, type Row, ratio, seconds } from "../row.ts";

const ROUNDS = 5;
const MORE_TOPICS = 200;
/** What Strimzi 1.2.0 took for as many topics on such a machine: its operator creates them one after another. */
const STRIMZI_MS = 67_000;
const SIDECAR_MIB = 30;

/** Three nodes that are broker and controller, with SelfMonitor's topics. */
const PLATFORM: SettingsInput = {
  environment: "staging",
  deletionProtection: false,
  monitoring: { enabled: false },
  controllers: { mode: "combined" },
  kafka: { heap: "320m" },
};

export const edit: Row = { name: "edit", run: measure };

async function measure(say: (line: string) => void): Promise<Measurement[]> {
  const platform = await PlatformUnderTest.open("edit", PLATFORM);
  try {
    await platform.up();
    const figures = { preview: [], idle: [], topic: [], live: [] } as Record<string, number[]>;
    const timed = async (what: keyof typeof figures, work: () => Promise<unknown>) => {
      const begin = performance.now();
      await work();
      const took = performance.now() - begin;
      figures[what]?.push(took);
      say(`${what}: ${seconds(took)}`);
    };
    const barePreview = await platform.stack.barePreview();
    for (let round = 0; round < ROUNDS; round += 1) {
      await timed("preview", barePreview);
      await timed("idle", () => platform.up());
      const name = `bench.${round}`;
      platform.keep({ topics: { items: { [name]: { partitions: 3 } } } });
      await during(platform, () => timed("topic", () => usable(platform, [name])));
      const threads = 9 + round;
      platform.keep({ kafka: { ioThreads: threads } });
      await during(platform, () => timed("live", () => takenOver(platform, threads)));
    }
    const more = Array.from({ length: MORE_TOPICS }, (_, index) => `bench.more.${index}`);
    platform.keep({ topics: { items: Object.fromEntries(more.map((topic) => [topic, { partitions: 1 }])) } });
    const begin = performance.now();
    let many = 0;
    await during(platform, async () => {
      await usable(platform, more);
      many = performance.now() - begin;
      say(`${MORE_TOPICS} topics: ${seconds(many)}`);
    });
    const of = (what: keyof typeof figures): number => median(figures[what] ?? []);
    const how = `Medians of ${ROUNDS} rounds on one platform of three combined nodes, by the deploy library, its own preview included.`;
    const against = (what: string, figure: number, goal: number, more = ""): Measurement => ({
      what: `${what}, against \`pulumi preview\` of the stack`,
      figure: ratio(figure, of("preview")),
      goal: `≤ ${goal}×`,
      met: figure <= goal * of("preview"),
      how: `${how}${more}`,
    });
    const pss = median(sidecars());
    return [
      against("`deploy up` with nothing to change", of("idle"), 1.1),
      against("One topic more, until writers can use it", of("topic"), 1.8, " The `up` then verifies the platform."),
      against("A broker property that is a dynamic update, until all brokers have it", of("live"), 2),
      {
        what: `${MORE_TOPICS} topics more, until writers can use them, against Strimzi 1.2.0`,
        figure: ratio(many, STRIMZI_MS),
        goal: "≤ 0.5×",
        met: many <= STRIMZI_MS / 2,
        how: "One run. Strimzi's figure is a constant, not of this run: measured once, on the same kind of machine with as many brokers and topics.",
      },
      {
        what: "Memory of its own of a broker's sidecar (Pss)",
        figure: `${pss.toFixed(0)} MiB`,
        goal: `≤ ${SIDECAR_MIB} MiB`,
        met: pss <= SIDECAR_MIB,
        how: "Median of the three, from /proc at the end of the run.",
      },
    ];
  } finally {
    await platform.close();
  }
}

/** Brings the stack to its settings, and measures meanwhile. */
async function during(platform: PlatformUnderTest, work: () => Promise<unknown>): Promise<void> {
  await Promise.all([platform.up(), work()]);
}

async function usable({ client }: PlatformUnderTest, topics: readonly string[]): Promise<void> {
  // One connection: each one takes time of the processor that is measured.
  await withAdmin(client, (admin) =>
    until("the topics are there", 300, async () => {
      const names = new Set(await admin.listTopics());
      return topics.every((topic) => names.has(topic));
    }),
  );
  await untilInSync(client, topics);
}

const takenOver = ({ client }: PlatformUnderTest, threads: number): Promise<boolean> =>
  withAdmin(client, (admin) =>
    until("all brokers have the property", 300, async () => {
      const key = "num.io.threads";
      const found = await Promise.all([0, 1, 2].map((broker) => settingsOfBroker(admin, broker, [key])));
      return found.every((settings) => settings[key] === String(threads));
    }),
  );

/** Mebibytes that each sidecar on this machine has for itself, with its share of what processes have in common. */
function sidecars(): number[] {
  const processes = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return processes.flatMap((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("/sidecar.mjs")) return [];
      const kibibytes = /^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1];
      return kibibytes === undefined ? [] : [Number(kibibytes) / 1024];
    } catch {
      // It has ended meanwhile.
      return [];
    }
  });
}
