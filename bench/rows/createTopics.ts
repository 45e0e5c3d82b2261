/** The topics of many teams on a new broker: by the Job of an `up`, by teams' requests, and by Java's admin client. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openOutput } from "../../components/shared/runtime/output.ts";
import { TeamServer } from "../../components/teams/job/serve.ts";
import { topicOf } from "../../components/teams/job/specs.ts";
import { reconcile } from "../../components/topics/job/reconcile.ts";
import { applyAccess } from "../../components/users/job/apply.ts";
import { aclsByPrincipal, USER } from "../../components/users/job/observe.ts";
import type { Cluster } from "../../kafka/client/connection.ts";
import { retryUntil, TransientError } from "../../kafka/client/retry.ts";
import { ADMIN, GuardedBroker, passwordsOf, user } from "../../test/support/guardedBroker.ts";
import { namespacesInMemory, platformOf, requestOf, teamNames } from "../../test/support/manyTeams.ts";
import { inTurns, type Measurement, median, type Row, ratio, seconds } from "../row.ts";
import { inTemporaryFolder, kafkaHome, timed } from "../tools.ts";

const TEAMS = teamNames(Number(process.env["BENCH_TEAMS"] ?? 200));
const ROUNDS = Number(process.env["BENCH_ROUNDS"] ?? 3);
const OF_A_TEAM = 50;
const GOAL = 1.3;
const TIMEOUT = 900_000;
const PLATFORM = platformOf(TEAMS);
const NAMES = TEAMS.flatMap((team) => Array.from({ length: OF_A_TEAM }, (_, index) => `${team}.t${index}`));

export const createTopics: Row = {
  name: "create-topics",
  run: (say) => inTemporaryFolder((folder) => measure(folder, say)),
};

/** Creates the topics. @returns milliseconds that it took */
type Side = (broker: GuardedBroker, cluster: Cluster) => Promise<number>;

const job: Side = async (broker, cluster) => {
  const start = performance.now();
  const users = TEAMS.map((team) => user(`${team}.app`, { role: "consumer", topics: [`${team}.t0`] }));
  const brokerEndpoint = broker.options(ADMIN.username, ADMIN.password);
  const passwords = new Map(Object.entries(passwordsOf(users)));
  const access = { users, passwords, kept: new Set([ADMIN.username]), brokerEndpoint };
  const topics = NAMES.map((name) => topicOf(name, {}, PLATFORM));
  const desired = { topics, access, brokerConfig: undefined, metadataVersion: undefined };
  const { brokers } = brokerEndpoint;
  const options = { brokers, check: false, unattended: false, wait: true, deadline: Date.now() + TIMEOUT };
  const nowhere = { write: () => undefined };
  const out = openOutput(false, { out: nowhere, err: nowhere });
  if ((await reconcile(cluster, desired, options, out)) !== 0) throw new Error(out.terminationMessage.join("\n"));
  return performance.now() - start;
};

const requests: Side = async (broker, cluster) => {
  const { api: objects, ask, data } = namespacesInMemory(PLATFORM);
  for (const team of TEAMS) ask(team, "all", requestOf(team, OF_A_TEAM));
  const start = performance.now();
  const options = { platform: () => PLATFORM, key: () => "bench", objects, clusterId: undefined, interval: 0 };
  const server = new TeamServer({ ...options, say: () => undefined });
  while (!(await server.round(cluster, broker.options(ADMIN.username, ADMIN.password))));
  const answers = TEAMS.map((team) => data("configmaps", "kafka-answer", team)["all"] ?? "none");
  const undone = answers.find((answer) => !answer.includes(`: ${OF_A_TEAM + 1} done`));
  if (undone !== undefined) throw new Error(`a team got the answer ${undone}`);
  return performance.now() - start;
};

const java =
  (folder: string): Side =>
  async (broker) => {
    const { partitions, config } = topicOf("any", {}, PLATFORM);
    writeFileSync(join(folder, "names"), NAMES.join("\n"));
    const { stdout } = await timed("java", [
      ...["-cp", `${broker.classPath}:${folder}`, "CreateTopics"],
      ...[broker.address, broker.clientConfig, join(folder, "names"), String(partitions)],
      ...Object.entries(config).map((entry) => entry.join("=")),
    ]);
    return Number(stdout.trim().split("\n").at(-1));
  };

/** Metadata names a leader before that has made the partition's log; it tells an offset only afterwards. */
async function untilServed(cluster: Cluster): Promise<number> {
  const start = performance.now();
  const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: -1n }];
  const ask = async (names: readonly string[]) => {
    const asked = names.map((name) => ({ name, partitions }));
    const { topics } = await cluster.call("any", "ListOffsets", -1, 0, asked);
    const open = topics.find((topic) => topic.partitions.some(({ errorCode }) => errorCode !== 0));
    if (open) throw new TransientError(`${open.name} takes no records`);
  };
  // One topic in a hundred first, so that asking takes little from the broker that is timed.
  for (const names of [NAMES.filter((_, index) => index % 100 === 99), NAMES]) {
    const retry = { deadline: Date.now() + TIMEOUT, say: () => undefined };
    await retryUntil("offsets", retry, () => ask(names), { first: 250, longest: 250 });
  }
  return performance.now() - start;
}

/** A broker goes through the topics' configs after their logs, and reads ACLs last: once it shows a new ACL, it has nothing left to do. */
async function untilIdle(cluster: Cluster): Promise<number> {
  const start = performance.now();
  const retry = { deadline: Date.now() + TIMEOUT, say: () => undefined };
  const { acls: add } = user("last", { role: "consumer", topics: ["last"] });
  const actions = [{ kind: "rights", login: "last", add, remove: [] }];
  await applyAccess(cluster, { actions }, { passwords: new Map() }, retry);
  const isShown = async () => {
    if (!(await aclsByPrincipal(cluster)).has(`${USER}last`)) throw new TransientError("the last ACL is not there");
  };
  await retryUntil("the last ACL", retry, isShown, { first: 250, longest: 250 });
  return performance.now() - start;
}

/** Milliseconds of processor time that a process has used, with its children that have ended. */
function processorTime(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
  return fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}

/** Keeps how often each API is asked, and how long its answers take. */
function profiled(cluster: Cluster) {
  const apis = new Map<string, { calls: number; time: number }>();
  const call: Cluster["call"] = async (target, name, ...args) => {
    const start = performance.now();
    const answer = await cluster.call(target, name, ...args);
    const api = name === "CreateTopics" && args.at(-1) === true ? `${name}, validateOnly` : name;
    const { calls = 0, time = 0 } = apis.get(api) ?? {};
    apis.set(api, { calls: calls + 1, time: time + performance.now() - start });
    return answer;
  };
  const lines = () => [...apis].map(([name, { calls, time }]) => `  ${calls} × ${name}: ${seconds(time)}`);
  return { cluster: { ...cluster, call }, lines };
}

async function measure(folder: string, say: (line: string) => void): Promise<Measurement[]> {
  const libs = join(await kafkaHome(join(folder, "kafka"), say), "libs", "*");
  await timed("javac", ["-cp", libs, "-d", folder, join(import.meta.dirname, "../java/CreateTopics.java")]);
  const onNewBroker = (name: string, side: Side) => async () => {
    const broker = await GuardedBroker.start("2g");
    try {
      // Its port opens before it answers.
      await retryUntil("the broker", { deadline: Date.now() + 60_000, say }, () =>
        broker.admin.call("any", "Metadata", [], false, false),
      );
      const { cluster, lines } = profiled(broker.admin);
      const before = { broker: processorTime(broker.pid), client: processorTime(process.pid) };
      const own = await side(broker, cluster);
      const client = processorTime(process.pid) - before.client;
      const time = own + (await untilServed(broker.admin));
      const idle = time + (await untilIdle(broker.admin));
      const ofBroker = processorTime(broker.pid) - before.broker;
      const used = `processor time of the broker ${seconds(ofBroker)}, of the client ${seconds(client)}`;
      for (const line of [
        `${name}: ${seconds(time)}, the client done after ${seconds(own)}, the broker after ${seconds(idle)}; ${used}`,
        ...lines(),
      ])
        say(line);
      return { time, idle, processor: ofBroker + client };
    } finally {
      await broker.stop();
    }
  };
  const [ofJob, ofJava, ofRequests] = await inTurns(
    ROUNDS,
    onNewBroker("Job", job),
    onNewBroker("Java", java(folder)),
    onNewBroker("requests", requests),
  );
  const row = (what: string, runs: typeof ofJob, how: string): Measurement => {
    const both = (key: "time" | "idle" | "processor") =>
      [runs, ofJava].map((all) => median(all.map((run) => run[key]))) as [number, number];
    const [ours, theirs] = both("time");
    const figure = `${ratio(ours, theirs)}; until the broker is idle ${ratio(...both("idle"))}; processor time ${ratio(...both("processor"))}`;
    return { what, figure, goal: `≤ ${GOAL}×`, met: ours / theirs <= GOAL, how };
  };
  const all = `${NAMES.length.toLocaleString("en")} topics and ${TEAMS.length} users`;
  return [
    row(
      `The Job creates ${all}, against \`createTopics\` of the Java admin client for the topics alone`,
      ofJob,
      `${ROUNDS === 1 ? "One run" : `Medians of ${ROUNDS} runs`} of each side in turns, each on a new KRaft broker with SCRAM and ACLs. ` +
        "Topics have one partition and four configs; Java sends as many a call as the controller takes. Until the client is done and " +
        "the broker tells the offset of every partition, without the start of Node or the JVM; the goal is for this time. The broker " +
        "is idle once it has gone through the topics' configs, too. Processor time is that of broker and client until then, with the JVM's start.",
    ),
    row(
      `${TEAMS.length} teams ask for ${all} at once, against Java for as many topics`,
      ofRequests,
      "As above, and until every team has its answer. The teams' ConfigMaps and Secrets are in memory.",
    ),
  ];
}
