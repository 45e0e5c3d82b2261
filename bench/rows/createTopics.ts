/**
 * Measures creating many teams' topics on a new broker in three ways: with the deployment's Job, through team requests,
 * and with Java's admin client.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type * as reporter from "../../components/shared/runtime/reporter.ts";
import type * as serve from "../../components/teams/job/serve.ts";
import { toTeamTopicSpec } from "../../components/teams/job/specs.ts";
import type * as reconcile from "../../components/topics/job/reconcile.ts";
import { applyAccessPlan } from "../../components/users/job/apply.ts";
import { readAclsByPrincipal, USER_PRINCIPAL_PREFIX } from "../../components/users/job/observe.ts";
import type * as connection from "../../kafka/client/connection.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { retryUntilDeadline, TransientError } from "../../kafka/client/retry.ts";
import {
  namespacesInMemory,
  singleBrokerPlatform,
  teamNames,
  teamRequestText,
} from "../../test/support/fakes/manyTeams.ts";
import {
  ADMIN_CREDENTIALS,
  SecuredBroker,
  testPasswords,
  userWithRole,
} from "../../test/support/processes/securedBroker.ts";
import { type Checkout, importFromCheckout, RELEASE_NAME, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  formatMsAsSeconds,
  formatRatio,
  median,
  readRounds,
  runContendersInTurns,
} from "../row.ts";
import { ensureKafkaHome, runTimedProcess, withTemporaryFolder } from "../tools.ts";

const TEAMS = teamNames(Number(process.env["BENCH_TEAMS"] ?? 200));
const ROUNDS = readRounds(3);
const TOPICS_PER_TEAM = 50;
const GOAL = 1.3;
const TIMEOUT_MS = 900_000;
const PLATFORM = singleBrokerPlatform(TEAMS);
const NAMES = TEAMS.flatMap((team) => Array.from({ length: TOPICS_PER_TEAM }, (_, index) => `${team}.t${index}`));

export const createTopicsBenchmark: BenchScenario = {
  name: "create-topics",
  run: (log) => withTemporaryFolder((folder) => withBaselineRelease((release) => measure(folder, release, log))),
};

/** The code of one checkout that is measured. */
type Agent = typeof connection & typeof reconcile & typeof reporter & typeof serve;

const importAgent = async (checkout: Checkout): Promise<Agent> => ({
  ...(await importFromCheckout<typeof connection>(checkout, "kafka/client/connection.ts")),
  ...(await importFromCheckout<typeof reconcile>(checkout, "components/topics/job/reconcile.ts")),
  ...(await importFromCheckout<typeof reporter>(checkout, "components/shared/runtime/reporter.ts")),
  ...(await importFromCheckout<typeof serve>(checkout, "components/teams/job/serve.ts")),
});

/**
 * Creates the topics.
 * @returns the duration in milliseconds
 */
type TopicCreator = (broker: SecuredBroker, cluster: KafkaClusterClient, agent: Agent) => Promise<number>;

const createWithJob: TopicCreator = async (broker, cluster, { createReporter, reconcileCluster }) => {
  const start = performance.now();
  const users = TEAMS.map((team) => userWithRole(`${team}.app`, { role: "consumer", topics: [`${team}.t0`] }));
  const brokerEndpoint = broker.options(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password);
  const passwords = new Map(Object.entries(testPasswords(users)));
  const access = { users, passwords, kept: new Set([ADMIN_CREDENTIALS.username]), brokerEndpoint };
  const topics = NAMES.map((name) => toTeamTopicSpec(name, {}, PLATFORM));
  const desired = { topics, access, brokerConfig: undefined, metadataVersion: undefined };
  const { brokers } = brokerEndpoint;
  const options = { brokers, check: false, unattended: false, wait: true, deadline: Date.now() + TIMEOUT_MS };
  const nowhere = { write: () => undefined };
  const out = createReporter(false, { out: nowhere, err: nowhere });
  if ((await reconcileCluster(cluster, desired, options, out)) !== 0)
    throw new Error(out.terminationMessage.join("\n"));
  return performance.now() - start;
};

const createWithRequests: TopicCreator = async (broker, cluster, { TeamRequestServer }) => {
  const { api: objects, ask, data } = namespacesInMemory(PLATFORM);
  for (const team of TEAMS) ask(team, "all", teamRequestText(team, TOPICS_PER_TEAM));
  const start = performance.now();
  const options = { platform: () => PLATFORM, key: () => "bench", objects, clusterId: undefined, interval: 0 };
  const server = new TeamRequestServer({ ...options, say: () => undefined });
  while (!(await server.round(cluster, broker.options(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password))));
  const answers = TEAMS.map((team) => data("configmaps", "kafka-answer", team)["all"] ?? "none");
  const undone = answers.find((answer) => !answer.includes(`: ${TOPICS_PER_TEAM + 1} done`));
  if (undone !== undefined) throw new Error(`a team got the answer ${undone}`);
  return performance.now() - start;
};

const createWithJava =
  (folder: string): TopicCreator =>
  async (broker) => {
    const { partitions, config } = toTeamTopicSpec("any", {}, PLATFORM);
    writeFileSync(join(folder, "names"), NAMES.join("\n"));
    const { stdout } = await runTimedProcess("java", [
      ...["-cp", `${broker.classPath}:${folder}`, "CreateTopics"],
      ...[broker.address, broker.clientConfig, join(folder, "names"), String(partitions)],
      ...Object.entries(config).map((entry) => entry.join("=")),
    ]);
    return Number(stdout.trim().split("\n").at(-1));
  };

/**
 * Waits until every partition returns an offset. Metadata is not enough, because it lists a leader before that leader
 * has created the partition's log.
 */
async function waitUntilServed(cluster: KafkaClusterClient): Promise<number> {
  const start = performance.now();
  const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: -1n }];
  const listOffsets = async (names: readonly string[]) => {
    const requested = names.map((name) => ({ name, partitions }));
    const { topics } = await cluster.call("any", "ListOffsets", -1, 0, requested);
    const unserved = topics.find((topic) => topic.partitions.some(({ errorCode }) => errorCode !== 0));
    if (unserved) throw new TransientError(`${unserved.name} takes no records`);
  };
  // Poll only one topic in a hundred at first, so that polling puts little load on the broker that is being measured.
  for (const names of [NAMES.filter((_, index) => index % 100 === 99), NAMES]) {
    const retry = { deadline: Date.now() + TIMEOUT_MS, say: () => undefined };
    await retryUntilDeadline("offsets", retry, () => listOffsets(names), { first: 250, longest: 250 });
  }
  return performance.now() - start;
}

/**
 * Waits until the broker shows a new ACL. A broker creates the logs, then processes the topics' configs, and reads ACLs
 * last, so it is idle by then.
 */
async function waitUntilIdle(cluster: KafkaClusterClient): Promise<number> {
  const start = performance.now();
  const retry = { deadline: Date.now() + TIMEOUT_MS, say: () => undefined };
  const { acls: add } = userWithRole("last", { role: "consumer", topics: ["last"] });
  const actions = [{ kind: "rights", login: "last", add, remove: [] }];
  await applyAccessPlan(cluster, { actions }, { passwords: new Map() }, retry);
  const isShown = async () => {
    if (!(await readAclsByPrincipal(cluster)).has(`${USER_PRINCIPAL_PREFIX}last`))
      throw new TransientError("the last ACL is not there");
  };
  await retryUntilDeadline("the last ACL", retry, isShown, { first: 250, longest: 250 });
  return performance.now() - start;
}

/** Returns the CPU time in milliseconds that a process and its exited children have used. */
function processorTime(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
  return fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}

/** Wraps a cluster to record how often each API is called and how long the calls take. */
function profiled(cluster: KafkaClusterClient) {
  const apis = new Map<string, { calls: number; time: number }>();
  const call: KafkaClusterClient["call"] = async (target, name, ...args) => {
    const start = performance.now();
    const answer = await cluster.call(target, name, ...args);
    const api = name === "CreateTopics" && args.at(-1) === true ? `${name}, validateOnly` : name;
    const { calls = 0, time = 0 } = apis.get(api) ?? {};
    apis.set(api, { calls: calls + 1, time: time + performance.now() - start });
    return answer;
  };
  const lines = () => [...apis].map(([name, { calls, time }]) => `  ${calls} × ${name}: ${formatMsAsSeconds(time)}`);
  return { cluster: { ...cluster, call }, lines };
}

async function measure(folder: string, release: Checkout, say: (line: string) => void): Promise<BenchMeasurement[]> {
  const libs = join(await ensureKafkaHome(join(folder, "kafka"), say), "libs", "*");
  await runTimedProcess("javac", ["-cp", libs, "-d", folder, join(import.meta.dirname, "../java/CreateTopics.java")]);
  const onNewBroker =
    (name: string, side: TopicCreator, checkout = THIS_CHECKOUT) =>
    async () => {
      const agent = await importAgent(checkout);
      const broker = await SecuredBroker.start("2g");
      const own = agent.createKafkaClusterClient(
        broker.options(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password),
      );
      try {
        // The broker opens its port before it can answer requests.
        await retryUntilDeadline("the broker", { deadline: Date.now() + 60_000, say }, () =>
          broker.admin.call("any", "Metadata", [], false, false),
        );
        // The login is not part of the measurement.
        await own.call("any", "Metadata", [], false, false);
        const { cluster, lines } = profiled(own);
        const before = { broker: processorTime(broker.pid), client: processorTime(process.pid) };
        const clientTime = await side(broker, cluster, agent);
        const client = processorTime(process.pid) - before.client;
        const time = clientTime + (await waitUntilServed(broker.admin));
        const idle = time + (await waitUntilIdle(broker.admin));
        const brokerCpuTime = processorTime(broker.pid) - before.broker;
        const used = `processor time of the broker ${formatMsAsSeconds(brokerCpuTime)}, of the client ${formatMsAsSeconds(client)}`;
        for (const line of [
          `${name}: ${formatMsAsSeconds(time)}, the client done after ${formatMsAsSeconds(clientTime)}, the broker after ${formatMsAsSeconds(idle)}; ${used}`,
          ...lines(),
        ])
          say(line);
        return { time, idle, processor: brokerCpuTime + client };
      } finally {
        await own.close();
        await broker.stop();
      }
    };
  const [jobRuns, javaRuns, requestRuns] = await runContendersInTurns(
    ROUNDS,
    onNewBroker("Job", createWithJob),
    onNewBroker("Java", createWithJava(folder)),
    onNewBroker("requests", createWithRequests),
  );
  const [previousJobRuns, previousRequestRuns] = await runContendersInTurns(
    1,
    onNewBroker(`Job, ${release.name}`, createWithJob, release),
    onNewBroker(`requests, ${release.name}`, createWithRequests, release),
  );
  const how =
    `The baseline is the \`createTopics\` method of Java's admin client. It creates the same topics, but no users, and sends the largest requests that the controller accepts. ` +
    `${ROUNDS === 1 ? "Each measurement ran once" : `Each result is the median of ${ROUNDS} alternating runs`}, on a new KRaft broker with SCRAM and ACLs. ` +
    "Each topic has one partition and four configs. The topics are usable when the client has finished and the broker returns an offset " +
    "for every partition. The broker is idle when it has also processed the topics' configs. These two elapsed times exclude the startup of Node.js or " +
    "the JVM. The CPU time covers the broker and the client until the broker is idle, and includes the startup of the JVM. For the teams' " +
    "requests, the measurement also waits until every team has its answer. The teams' ConfigMaps and Secrets are simulated in memory. " +
    `The column for ${RELEASE_NAME} shows a single run, and uses the same baseline.`;
  const rows = (what: string, subject: string, runs: typeof jobRuns, ofRelease: typeof jobRuns): BenchMeasurement[] => {
    type Key = "time" | "idle" | "processor";
    const medianOf = (all: typeof jobRuns, key: Key): number => median(all.map((run) => run[key]));
    const figures = (key: Key) => ({
      figure: formatRatio(medianOf(runs, key), medianOf(javaRuns, key)),
      previous: formatRatio(medianOf(ofRelease, key), medianOf(javaRuns, key)),
    });
    return [
      {
        what: `${what}, compared with Java`,
        ...figures("time"),
        goal: `≤ ${GOAL}×`,
        met: medianOf(runs, "time") / medianOf(javaRuns, "time") <= GOAL,
        how,
      },
      { what: `Time until the broker is idle after ${subject}`, ...figures("idle"), how },
      { what: `CPU time for ${subject}`, ...figures("processor"), how },
    ];
  };
  const all = `${NAMES.length.toLocaleString("en")} topics and ${TEAMS.length} users`;
  return [
    ...rows(`The reconcile Job creates ${all}`, "the reconcile Job", jobRuns, previousJobRuns),
    ...rows(`${TEAMS.length} teams request ${all} at once`, "the teams' requests", requestRuns, previousRequestRuns),
  ];
}
