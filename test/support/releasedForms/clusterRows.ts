/** The released forms that start a Job, or run a command in a broker's pod. */
import { BACKUP_ID, GROUP_LAG, OFFSET_RESET } from "./clusters.ts";
import { BUCKET_CHECK, onEachCluster, onEachPlatform, onEachState, type ReleasedFormRow } from "./row.ts";

const shopJobs = (...commands: string[]): string[] => commands.map((command) => `current/kafka-shop: ${command}`);
const jobs = (...commands: string[]): string[] => commands.map((command) => `current/kafka: ${command}`);
const inBroker = (index: number, command: string): string => `current/kafka-shop/kafka-${index}: ${command}`;
const withInput = (command: string, input: object): string => `${command} ${JSON.stringify(input)} --json`;

const VERIFICATION = [...shopJobs("verify"), BUCKET_CHECK];
const READ_CONNECTIONS = [0, 1].map((index) => inBroker(index, "cat /proc/net/tcp /proc/net/tcp6"));

const INSPECT_ROWS: readonly ReleasedFormRow[] = [
  ...onEachState({
    line: "deploy verify shop --json",
    effects: VERIFICATION,
    json: { stack: "shop", healthy: true },
    fields: ["lines", "warnings"],
  }),
  { line: "deploy verify shop", given: { podExitCode: 1 }, exitCode: 10, effects: VERIFICATION },
  ...onEachState({
    line: "deploy connections shop --json",
    effects: READ_CONNECTIONS,
    json: [{ port: 9092, from: "127.0.0.2", count: 2, closes: false }],
  }),
  { line: "deploy connections shop", effects: READ_CONNECTIONS, stdout: /^9092 {2}127\.0\.0\.2 {2}2\n$/ },
  ...onEachCluster({
    line: "deploy who shop orders --json",
    effects: [
      inBroker(0, "--bootstrap-server kafka-consumer-groups.sh --describe --all-groups"),
      inBroker(0, "--bootstrap-server kafka-acls.sh --list --topic=orders --resource-pattern-type match"),
    ],
    json: {
      topic: "orders",
      team: null,
      contact: null,
      anonymous: true,
      users: [{ user: "app", team: null, write: null, read: "allowed" }],
      groups: [{ group: "app", members: 0, lag: 5 }],
    },
  }),
  { line: "deploy who shop", exitCode: 2 },
];

const TOOL_ROWS: readonly ReleasedFormRow[] = [
  ...onEachCluster({
    line: "deploy tool shop kafka-topics.sh --list",
    effects: [inBroker(0, "--bootstrap-server kafka-topics.sh --list")],
    stdout: /^orders\n$/,
  }),
  {
    // The tool also gets the flags that other commands keep for themselves.
    line: "deploy tool --pod kafka-1 shop kafka-features.sh --controller --dry-run --json -s x -v --version --help",
    given: { podExitCode: 42 },
    exitCode: 42,
    effects: [inBroker(1, "--bootstrap-controller kafka-features.sh --dry-run --json -s x -v --version --help")],
  },
  { line: "deploy tool shop", exitCode: 2 },
];

const LIST_GROUPS = shopJobs(withInput("groups", { action: "list" }));
const planReset = (to: unknown, topics: object[] = []): string =>
  withInput("groups", { action: "plan", group: "app", topics, to });
const COMMIT_RESET = withInput("groups", { action: "reset", group: "app", moves: { orders: [[0, 9, 2]] } });

const GROUPS_ROWS: readonly ReleasedFormRow[] = [
  ...onEachCluster({
    line: "deploy groups shop --json",
    effects: LIST_GROUPS,
    json: [
      { team: "shop", ...GROUP_LAG },
      { team: null, group: "audit" },
    ],
  }),
  { line: "deploy groups shop --team shop", effects: LIST_GROUPS, stdout: /^(?![^]*audit)[^]*shop\.app/ },
  { line: "deploy groups shop audit", effects: LIST_GROUPS, stdout: /^(?![^]*shop\.app)[^]*audit/ },
  {
    line: "deploy groups shop app --to 2 --topic orders:0,3 --topic audit --yes --json",
    effects: shopJobs(
      planReset({ offset: 2 }, [{ topic: "orders", partitions: [0, 3] }, { topic: "audit" }]),
      COMMIT_RESET,
    ),
    json: { group: "app", committed: true, partitions: [OFFSET_RESET] },
  },
  {
    line: "deploy groups shop app --to latest --dry-run --yes --json",
    effects: shopJobs(planReset("latest")),
    json: { committed: false },
  },
  { line: "deploy groups shop app --to earliest", exitCode: 2, effects: shopJobs(planReset("earliest")) },
  {
    line: "deploy groups shop app --to earliest --yes",
    given: { report: { outcome: "refused", reason: "The group has members." } },
    exitCode: 3,
    effects: shopJobs(planReset("earliest")),
  },
  { line: "deploy groups shop --to earliest", exitCode: 2 },
  { line: "deploy groups shop", given: { environment: "prod" }, exitCode: 1 },
  { line: "deploy groups absent", exitCode: 3 },
  // The docs told users to run these files by their paths, the first until 12e4443 and the second in 7152b08.
  ...["deploy/cli.ts", "deploy/commands/deploy.ts"].map((program) => ({ line: `${program} up absent`, exitCode: 7 })),
];

const balance = (...actions: string[]): string[] =>
  shopJobs(...actions.map((action) => withInput("balance", { action })));

const BALANCE_ROWS: readonly ReleasedFormRow[] = [
  ...onEachCluster({ line: "deploy balance shop --yes --json", effects: balance("move"), json: { outcome: "done" } }),
  { line: "deploy balance shop --dry-run", exitCode: 4, effects: balance("plan") },
  { line: "deploy balance shop --pause", effects: balance("finish") },
  { line: "deploy balance shop", exitCode: 2, effects: balance("plan") },
  { line: "deploy balance shop", given: { answer: "yes" }, effects: balance("plan", "move") },
  {
    line: "deploy balance shop --yes",
    given: { report: { outcome: "refused" } },
    exitCode: 3,
    effects: balance("move"),
  },
];

const benchmark = (flags: string, seconds: number): string[] =>
  shopJobs(`benchmark ${flags} --volume-throughput 125Mi --timeout ${seconds}s`);
const ALL_BENCHMARK_FLAGS =
  "--like audit --rate 50 --records 100 --size 10 --threads 3 --acks 1 --compression lz4,zstd";

const BENCHMARK_ROWS: readonly ReleasedFormRow[] = [
  ...onEachCluster({ line: `benchmark shop ${ALL_BENCHMARK_FLAGS}`, effects: benchmark(ALL_BENCHMARK_FLAGS, 244) }),
  {
    line: "benchmark shop --duration 5s",
    given: { podExitCode: 2 },
    exitCode: 2,
    effects: benchmark(
      "--like orders --rate 100 --records 500 --size 1024 --threads 2 --acks all --compression none",
      125,
    ),
  },
  { line: "benchmark shop --acks 2", exitCode: 1 },
  { line: "benchmark absent", exitCode: 1 },
];

const READ_ONLY = "--timeout 60s";
const RECORD_FLAGS = "--topic orders --to copy --date 2026-01-31 --zone Europe/Berlin --id abc";

const BACKUP_ROWS: readonly ReleasedFormRow[] = [
  ...onEachPlatform({ line: "backup now", effects: jobs(`backup ${READ_ONLY}`, `archive ${READ_ONLY}`) }),
  ...onEachPlatform({ line: "backup list", effects: jobs(`backup-list ${READ_ONLY}`), stdout: /^2026-01-31T/ }),
  ...onEachPlatform({ line: "backup drill", effects: jobs(`drill ${READ_ONLY}`) }),
  ...onEachPlatform({
    line: `backup show ${BACKUP_ID} --only topics,rights`,
    effects: jobs(`backup-show ${BACKUP_ID} --only topics,rights ${READ_ONLY}`),
  }),
  { line: "backup show orders", effects: jobs(`backup-show orders ${READ_ONLY}`) },
  ...onEachPlatform({
    line: "backup diff --only acls",
    given: { podExitCode: 2 },
    exitCode: 2,
    effects: jobs(`backup-diff --only acls ${READ_ONLY}`),
  }),
  ...onEachPlatform({
    line: `backup restore ${BACKUP_ID} --only acls --yes`,
    effects: jobs(`restore ${BACKUP_ID} --only acls --yes`),
  }),
  // Without --yes, these forms show the plan and succeed. They do not ask, even on a terminal.
  { line: "backup restore", effects: jobs(`restore ${READ_ONLY}`) },
  { line: "backup restore --stack shop", given: { answer: "y" }, effects: shopJobs(`restore ${READ_ONLY}`) },
  { line: `backup restore ${RECORD_FLAGS} --yes`, effects: jobs(`restore-records ${RECORD_FLAGS} --yes`) },
  { line: "backup restore --topic orders", exitCode: 1 },
  { line: "backup list --stack shop --namespace events", exitCode: 1 },
  { line: "backup list --stack absent", exitCode: 1 },
  { line: "backup list --local --context second", effects: [`local/kafka: backup-list ${READ_ONLY}`] },
  { line: "backup -- list", effects: jobs(`backup-list ${READ_ONLY}`) },
];

const SOURCE_FLAGS = "--cluster main --topics orders,audit --no-shared-host";

const DR_ROWS: readonly ReleasedFormRow[] = [
  ...onEachPlatform({ line: `dr status ${SOURCE_FLAGS}`, effects: jobs(`dr-status ${SOURCE_FLAGS}`) }),
  { line: "dr status", given: { podExitCode: 2 }, exitCode: 2, effects: jobs("dr-status") },
  ...onEachPlatform({
    line: `dr rehearse ${SOURCE_FLAGS} --records 5`,
    given: { podExitCode: 2 },
    exitCode: 2,
    effects: jobs(`dr-rehearse ${SOURCE_FLAGS} --records 5`),
  }),
  ...onEachPlatform({
    line: `dr switch ${SOURCE_FLAGS} --within 5m --yes`,
    effects: jobs(`dr-switch ${SOURCE_FLAGS} --within 5m --yes`),
  }),
  { line: "dr switch", given: { answer: "y" }, effects: jobs("dr-switch") },
  { line: "dr switch --undo --yes", effects: jobs("dr-switch --undo --yes") },
  { line: "dr switch --source-lost --yes", effects: jobs("dr-switch --source-lost --yes") },
  { line: "dr switch --source-lost --undo", exitCode: 1 },
  { line: "dr switch --within soon", exitCode: 1 },
  ...onEachPlatform({
    line: `dr back ${SOURCE_FLAGS} --within 5m --yes`,
    effects: jobs(`dr-switch ${SOURCE_FLAGS} --back --within 5m --yes`),
  }),
  { line: "dr back", effects: jobs("dr-switch --back") },
];

export const CLUSTER_ROWS: readonly ReleasedFormRow[] = [
  ...INSPECT_ROWS,
  ...TOOL_ROWS,
  ...GROUPS_ROWS,
  ...BALANCE_ROWS,
  ...BENCHMARK_ROWS,
  ...BACKUP_ROWS,
  ...DR_ROWS,
];
