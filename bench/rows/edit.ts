/**
 * Measures a new cluster and a new topic in it, from the command until the change is in effect. `BENCH_CHECKOUT`
 * selects a single checkout, which is then measured without a baseline.
 */
import { readdirSync, readFileSync } from "node:fs";
import { SIDECAR_CONTRACT } from "../../components/brokers/sidecarContract.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { readSelectedCheckout } from "../deployment/commandStack.ts";
import { recordIsAcknowledged, topicIsUsable } from "../deployment/effects.ts";
import { type BenchPlatform, withBenchPlatform } from "../deployment/platform.ts";
import { editSettings, NEW_TOPIC_PARTITIONS } from "../deployment/settings.ts";
import type { UpTimes } from "../deployment/timedUp.ts";
import { type Checkout, DEPLOYMENT_BASELINE, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import { LOAD } from "../roll/producer.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  compare,
  describeRounds,
  formatMebibytes,
  formatMsAsSeconds,
  median,
  readRounds,
  runContendersInTurns,
} from "../row.ts";

const TOPIC = "added.topic";

interface Round {
  readonly cluster: UpTimes;
  readonly unchanged: UpTimes;
  readonly topic: UpTimes;
  readonly sidecarPss: number;
}

interface Row extends Pick<BenchMeasurement, "what" | "section" | "how"> {
  readonly read: (round: Round) => number;
  readonly goal?: number;
  readonly format?: (value: number) => string;
}

export const stackEditBenchmark: BenchScenario = {
  name: "edit",
  async run(log) {
    const [rounds, selected] = [readRounds(3), readSelectedCheckout()];
    const measure = (checkout: Checkout) => () => withBenchPlatform(checkout, log, measureRound);
    if (selected) {
      const [own] = await runContendersInTurns(rounds, measure(selected));
      return describeRows(rounds).map(({ what, how, read, format = formatMsAsSeconds }) => ({
        what,
        how,
        figure: format(median(own.map(read))),
      }));
    }
    return withBaselineRelease(async (release) => {
      const [ours, theirs] = await runContendersInTurns(rounds, measure(THIS_CHECKOUT), measure(release));
      return describeRows(rounds).map(({ read, ...row }) =>
        compare({ ...row, baseline: release.name, ours: ours.map(read), theirs: theirs.map(read) }),
      );
    }, DEPLOYMENT_BASELINE);
  },
};

async function measureRound(platform: BenchPlatform): Promise<Round> {
  const settings = editSettings(platform.namespaces);
  await platform.warmUp(settings);
  const readClient = async () => (await platform.readLogin()).client;
  const cluster = await platform.up("a new cluster", settings, recordIsAcknowledged(readClient, LOAD.topic));
  const unchanged = await platform.up("no change", settings);

  const kafka = createKafkaClusterClient(await readClient());
  platform.onClose(() => kafka.close());
  const withTopic = deepMergeSettings(settings, {
    topics: { items: { [TOPIC]: { partitions: NEW_TOPIC_PARTITIONS } } },
  });
  const topic = await platform.up("a new topic", withTopic, topicIsUsable(kafka, TOPIC));
  return { cluster, unchanged, topic, sidecarPss: median(sidecarPssMebibytes()) };
}

function describeRows(rounds: number): Row[] {
  const cluster = {
    section: "new-cluster",
    how:
      `${describeRounds(rounds)} Each run is the first \`npx kafka-platform up --yes\` of a stack with three combined nodes, TLS and ` +
      "SCRAM. The local cluster is already running and has the images, and a preview has filled the caches of the checkout. As soon " +
      "as the user's Secret exists, a client tries four times a second to write a record with `acks=all`.",
  };
  const edit = {
    how:
      `${describeRounds(rounds)} Each run is one \`npx kafka-platform up --yes\` in a new process, on the new cluster that the same ` +
      "checkout has just deployed. Only one cluster runs at a time. A client checks ten times a second whether the change is in effect. " +
      `The topic has ${NEW_TOPIC_PARTITIONS} partitions, and is usable when all replicas are in sync and each leader returns an offset.`,
  };
  return [
    { ...cluster, what: "A new cluster until the first record", read: (round) => round.cluster.effect, goal: 1.35 },
    { ...cluster, what: "A new cluster until the command exits", read: (round) => round.cluster.exit },
    { ...edit, what: "A new topic until the first line of output", read: (round) => round.topic.firstLine },
    { ...edit, what: "A new topic until it is usable", read: (round) => round.topic.effect, goal: 1.35 },
    { ...edit, what: "A new topic until the command exits", read: (round) => round.topic.exit },
    { ...edit, what: "A deployment with no changes", read: (round) => round.unchanged.exit },
    {
      section: "sidecar-sharing",
      what: "Proportional set size (Pss) of each of three sidecars that share a machine",
      read: (round) => round.sidecarPss,
      goal: 1.1,
      format: formatMebibytes,
      how: `${describeRounds(rounds)} A run's result is the median of the sidecars, read from \`/proc\` after the last deployment.`,
    },
  ];
}

/**
 * Returns the proportional set size (Pss) of each sidecar on this machine in MiB, which is its private memory plus its
 * share of shared memory.
 */
function sidecarPssMebibytes(): number[] {
  const processes = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return processes.flatMap((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(`/${SIDECAR_CONTRACT.file}`)) return [];
      const kibibytes = /^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1];
      return kibibytes === undefined ? [] : [Number(kibibytes) / 1024];
    } catch {
      // The process has exited in the meantime.
      return [];
    }
  });
}
