/** The commands that change or measure a running platform. */
import { Argument, InvalidArgumentError, Option } from "commander";
import { parseDurationFlag } from "../../components/shared/runtime/flags.ts";
import type { CommandDefinition, CommandSection } from "../parser/definition.ts";
import {
  CLUSTER_OPTIONS,
  CONFIRMATION_OPTIONS,
  countOption,
  DEPLOYMENT_OPTIONS,
  JSON_OPTION,
} from "../parser/options.ts";

export const rebalance: CommandDefinition = {
  name: "rebalance",
  summary: "Even out the brokers' disk usage and traffic",
  details:
    "`rebalance` also spreads partitions that have too many replicas in one zone. " +
    "It copies as little data as possible. If a broker is down or a deployment is running, it stops with exit code 3. " +
    "Run it again later to continue. With --dry-run, it exits with 4 if anything would move.",
  stack: {},
  options: [
    new Option("--pause", "let the running moves finish, and start no new moves").conflicts("dryRun"),
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["rebalance shop --dry-run", "rebalance shop"],
  page: "balance.md",
  load: async () => (await import("../commands/rebalance.ts")).runRebalance,
};

const restart: CommandDefinition = {
  name: "restart",
  summary: "Restart brokers, controllers, ZooKeeper or a connector",
  details:
    "`restart` stops one pod or one batch of brokers at a time, and only while the cluster can spare it. It ends at the first pod that does not come back. " +
    "The restart runs in a Job, so it continues if you press Ctrl-C. Run the same command again to follow it.",
  stack: {},
  arguments: [
    new Argument("[pods...]", "the pods to restart (default: all brokers, controllers and ZooKeeper members)"),
  ],
  options: [
    new Option("--outdated", "restart only the pods that do not have their StatefulSet's current template"),
    new Option(
      "--connector <name>",
      "restart a connector of Kafka Connect or MirrorMaker 2 with its tasks, instead of pods",
    ).conflicts("outdated"),
    new Option("--failed", "with --connector, restart the connector and its tasks only if they have failed"),
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: [
    "restart shop",
    "restart shop kafka-1",
    "restart shop --outdated",
    "restart shop --connector orders --failed",
  ],
  page: "restarts.md",
  load: async () => (await import("../commands/restart/index.ts")).runRestart,
};

const pause: CommandDefinition = {
  name: "pause",
  summary: "Stop the repair and unattended deployments",
  details:
    "Run `pause` before you delete or edit the platform's objects by hand. It returns when the repair can no longer write. " +
    "Kafka and the other CronJobs keep running. If the stack is already paused, the pause keeps its reason.",
  stack: {},
  options: [
    new Option("--reason <text>", "why you pause the stack, which `status` shows").makeOptionMandatory(),
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["pause shop --reason recovery"],
  page: "repair.md",
  load: async () => (await import("../commands/pause.ts")).runPause,
};

const resume: CommandDefinition = {
  name: "resume",
  summary: "End a pause",
  details:
    "`resume` ends the pause, whoever began it. The next run of the repair undoes the manual changes that remain. " +
    "If the Pulumi Kubernetes Operator deploys the stack, `resume` asks it to deploy the latest commit.",
  stack: {},
  options: [JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["resume shop"],
  page: "repair.md",
  load: async () => (await import("../commands/pause.ts")).runResume,
};

export const BACK_OPTION = new Option("--back", "undo the last step of an unfinished change");

export const SECURITY_MODE_OPTION = new Option(
  "--to <mode>",
  "the security mode to migrate to, which you must repeat at every step (default: scram-tls)",
).choices(["plaintext", "scram", "scram-tls"]);

const STEP_DETAILS =
  "Each run shows the plan of one step. After you confirm, it writes the step into the stack file and deploys it. Run the command again for the next step. " +
  "`status` shows the changes that are under way.";

const upgrade: CommandDefinition = {
  name: "upgrade",
  summary: "Take the next step of a Kafka upgrade",
  details: `${STEP_DETAILS} --back only undoes a step that waits for a maintenance window, or whose deployment failed. It does not downgrade Kafka.`,
  stack: {},
  options: [BACK_OPTION, ...DEPLOYMENT_OPTIONS],
  examples: ["upgrade shop --dry-run", "upgrade shop"],
  page: "upgrading.md",
  load: async () => (await import("../commands/engine/steps.ts")).runUpgrade,
};

function parseCredentials(text: string): string {
  if (/^(?:ca|client-ca|passwords|user\/.+)$/.test(text)) return text;
  throw new InvalidArgumentError("Expected ca, client-ca, passwords or user/<name>.");
}

const rotate: CommandDefinition = {
  name: "rotate",
  summary: "Take the next step of a CA or password rotation",
  details:
    "`ca` rotates the CA of the Kafka nodes, and `client-ca` rotates the CA of the users' certificates. `passwords` rotates the passwords of the " +
    `platform's own users, and \`user/<name>\` rotates the password or certificate of one user. ${STEP_DETAILS}`,
  stack: {},
  arguments: [
    new Argument("<credentials>", "what to rotate: ca, client-ca, passwords or user/<name>").argParser(
      parseCredentials,
    ),
  ],
  options: [BACK_OPTION, ...DEPLOYMENT_OPTIONS],
  examples: ["rotate shop ca", "rotate shop user/app"],
  page: "security/passwords.md",
  load: async () => (await import("../commands/engine/steps.ts")).runRotate,
};

const migrate: CommandDefinition = {
  name: "migrate",
  summary: "Take the next step of a move to KRaft, TLS or new volumes",
  details:
    "`security` changes the security mode, and `kraft` migrates from ZooKeeper to KRaft. `quorum` makes a static quorum dynamic, and `controllers` " +
    `moves the quorum to dedicated controllers. ${STEP_DETAILS} \`volumes\` is different, because it needs only one run. ` +
    "It moves the brokers to the volumes that the stack file describes.",
  stack: {},
  arguments: [
    new Argument("<migration>", "the migration to continue").choices([
      "security",
      "kraft",
      "quorum",
      "controllers",
      "volumes",
    ]),
  ],
  options: [SECURITY_MODE_OPTION, BACK_OPTION, ...DEPLOYMENT_OPTIONS],
  examples: ["migrate shop kraft", "migrate shop security --to scram-tls"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/steps.ts")).runMigrate,
};

export const exec: CommandDefinition = {
  name: "exec",
  summary: "Run one of Kafka's tools in a broker's pod",
  details:
    "`exec` adds the bootstrap server and the admin's credentials. The tool receives standard input, and `exec` exits with the tool's exit code.",
  stack: {},
  arguments: [
    new Argument("<tool>", "the tool, such as kafka-topics.sh"),
    new Argument("[arguments...]", "the tool's arguments"),
  ],
  options: [
    new Option("--pod <name>", "run the tool in this pod (default: the first ready broker)"),
    new Option("--controller", "connect to a KRaft controller, which works while the brokers are down"),
    ...CLUSTER_OPTIONS,
  ],
  unknownOptions: "pass",
  examples: [
    "exec shop -- kafka-topics.sh --list",
    "exec shop --controller -- kafka-metadata-quorum.sh describe --status",
  ],
  page: "runbooks/kafka-operations.md",
  load: async () => (await import("../commands/exec.ts")).runExec,
};

function parseRate(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("Expected a number above 0.");
  return value;
}

const benchmark: CommandDefinition = {
  name: "benchmark",
  summary: "Measure throughput and latency",
  details:
    "`benchmark` exits with 0 if the target is met, 2 if it is missed, 3 if the result is inconclusive, and 1 on any error.",
  stack: {},
  options: [
    new Option("--rate <n>", "records per second (default: the target's rate)").argParser(parseRate),
    countOption("--records <n>", "the number of records (default: enough for --duration)"),
    new Option("--duration <duration>", "how long to write, such as 60s").argParser(parseDurationFlag),
    countOption("--size <bytes>", "the size of each record"),
    countOption("--threads <n>", "the number of producer threads, and of consumer threads"),
    new Option("--acks <acks>", "the producers' acks setting").choices(["all", "1", "0"]),
    new Option(
      "--compression <names>",
      "run once for each codec in this comma-separated list (none, gzip, snappy, lz4, zstd)",
    ),
    new Option("--like <topic>", "copy this topic's settings (default: the topic with the most partitions)"),
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["benchmark shop", "benchmark shop --rate 20000 --duration 60s --compression lz4,zstd"],
  page: "benchmark.md",
  released: "always",
  load: async () => (await import("../commands/benchmark.ts")).runBenchmark,
};

export const OPERATE: CommandSection = {
  title: "Operate",
  commands: [restart, rebalance, upgrade, rotate, migrate, pause, resume, exec, benchmark],
};
