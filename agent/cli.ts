/** The command line of the in-cluster program: one role a run. Roles load what they need when they run, so that `--help` costs nothing. */
import { readFileSync } from "node:fs";
import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { addBackupRoles } from "../components/backup/job.ts";
import { addBenchmarkRole } from "../components/benchmark/job.ts";
import { addConnectorRole } from "../components/connect/job.ts";
import { addDrRoles } from "../components/mirrorMaker/job.ts";
import { addExportRole } from "../components/monitoring/job.ts";
import { addGrowthRoles, rate } from "../components/rollout/job.ts";
import { addRenewRole } from "../components/rollout/renewals/job.ts";
import { addRegistryRoles } from "../components/schemaRegistry/job.ts";
import { EXIT, type ExitCode, writeTerminationMessage } from "../components/shared/runtime/exit.ts";
import type { Common } from "../components/shared/runtime/options.ts";
import { type Output, openOutput, type Streams } from "../components/shared/runtime/output.ts";
import { addRequestsRole } from "../components/teams/job.ts";
import { parseBrokerConfig } from "../components/topics/brokerConfigFile.ts";
import { parseVerifySpec } from "../components/verify/spec.ts";
import { type ClientSecurity, parseBrokers, parseClientConfig } from "../kafka/client/clientConfig.ts";
import type { Cluster, ClusterOptions } from "../kafka/client/connection.ts";
import { METADATA_LEVELS, metadataLevel } from "../kafka/features.ts";
import { durationMs } from "../kafka/values/units.ts";

const EXIT_CODES = `
Exit codes:
  ${EXIT.ok}   done, or nothing to do
  ${EXIT.failed}   failed; the broker's own message is printed
  ${EXIT.drift}   drift found (--check)
  ${EXIT.refused}   refused: a change that would lose data or that Kafka cannot make; nothing was changed
  ${EXIT.usage}  wrong arguments or unreadable input`;

/** Input that is wrong before the cluster is asked. */
class UsageError extends Error {}

/**
 * Runs one role.
 * @param args arguments after the program's name
 * @returns the exit code
 */
export async function run(
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  streams: Streams = { out: process.stdout, err: process.stderr },
): Promise<ExitCode> {
  let code: ExitCode = EXIT.ok;
  const program = new Command("agent")
    .description("Keeps a Kafka cluster as it is declared, and proves it")
    .exitOverride()
    .configureOutput({ writeOut: (text) => streams.out.write(text), writeErr: (text) => streams.err.write(text) })
    .showHelpAfterError();

  role(program, "reconcile", env, 300_000)
    .description(
      "Configure brokers, create, grow and alter topics as declared; a topic is deleted, recreated or shrunk only by its own opt-in",
    )
    .requiredOption("--topics <folder>", "one file a topic, the file's name is the topic's")
    .option("--cluster-id <id>", "id of the stack's own cluster; no other one is touched")
    .option("--broker-config <file>", "cluster-wide broker configuration, JSON; without it that is left alone")
    .option(
      "--metadata-version <level>",
      "features to finalise, by metadata.version, e.g. 4.3-IV0; never lowered",
      metadata,
    )
    .option("--users <folder>", "one file for each user, with ACLs and quotas; without it users are left alone")
    .option("--passwords <folder>", "one file a name to log in with; goes with --users")
    .option(
      "--kept <names>",
      "names that are no users of this run, by commas; one that ends in a colon stands for all that begin so",
      names,
      [],
    )
    .option(
      "--owned <beginnings>",
      "of names, by commas: such names lose the rights that no user gives them",
      names,
      [],
    )
    .option("--login-brokers <list>", "where passwords are tried; default --brokers", brokerList)
    .option("--login-config <file>", "client properties file for there; default --client-config")
    .option(
      "--copies <n>",
      "change replication factors as declared; Kafka's internal topics get this one",
      positiveInteger,
    )
    .option(
      "--throttle <rate>",
      "replication throttle of each broker, per second, such as 50Mi, or unlimited",
      rate,
      null,
    )
    .option("--no-room", "do not ask brokers whether they have room for it")
    .option("--end-compaction", "let topics that are compacted be deleted from by age alone, as declared", false)
    .option("--check", "only report; exit code 2 when something differs", false)
    .option("--unattended", "delete and recreate no topic, remove no DENY ACL; exit code 2 when one should be", false)
    .option("--no-wait", "do not wait until every broker shows the new partitions with leaders and lets new logins in")
    .action(
      async (
        options: Common & {
          topics: string;
          clusterId?: string;
          brokerConfig?: string;
          metadataVersion?: string;
          users?: string;
          passwords?: string;
          kept: string[];
          owned: string[];
          loginBrokers?: string[];
          loginConfig?: string;
          copies?: number;
          throttle: number | null;
          room: boolean;
          endCompaction: boolean;
          check: boolean;
          unattended: boolean;
          wait: boolean;
        },
      ) => {
        code = await exitCodeOf(options, streams, async (out) => {
          const { reconcile } = await import("../components/topics/job/reconcile.ts");
          const { readTopicFolder } = await import("../components/topics/job/topicFolder.ts");
          const { brokers, brokerConfig: file, metadataVersion, check, unattended, wait, throttle } = options;
          const { clusterId, copies: internal, room, endCompaction: endOfCompaction } = options;
          const copies = internal === undefined ? undefined : { internal, throttle, room };
          const topics = readable(() => readTopicFolder(options.topics));
          const brokerConfig =
            file === undefined ? undefined : readable(() => parseBrokerConfig(file, readFileSync(file, "utf8")));
          const access = options.users === undefined ? undefined : await declaredAccess(options.users, options);
          const { loginBrokers = brokers, loginConfig = options.clientConfig } = options;
          const brokerEndpoint = { brokers: loginBrokers, security: securityOf(loginConfig) };
          return connected(options, (cluster) =>
            reconcile(
              cluster,
              { topics, brokerConfig, metadataVersion, access: access && { ...access, brokerEndpoint } },
              {
                brokers,
                clusterId,
                check,
                unattended,
                wait,
                copies,
                endOfCompaction,
                deadline: Date.now() + options.timeout,
              },
              out,
            ),
          );
        });
      },
    );

  role(program, "verify", env, 60_000)
    .description("Check the running cluster against what is declared, one line a check")
    .requiredOption("--spec <file>", "what to expect, JSON")
    .option("--topics <folder>", "declared topics, as for reconcile; without it their check is skipped")
    .option("--round-trip <topic>", "also write records to this topic and read them back")
    .option("--records <n>", "how many records", positiveInteger, 10)
    .action(async (options: Common & { spec: string; topics?: string; roundTrip?: string; records: number }) => {
      code = await exitCodeOf(options, streams, async (out) => {
        const { verify } = await import("../components/verify/job/verify.ts");
        const { readTopicFolder } = await import("../components/topics/job/topicFolder.ts");
        const { spec: file, topics: folder, roundTrip: topic, records } = options;
        const spec = readable(() => parseVerifySpec(file, readFileSync(file, "utf8")));
        const topics = folder === undefined ? undefined : readable(() => readTopicFolder(folder));
        const retry = { deadline: Date.now() + options.timeout, say: out.progress };
        return connected(options, (cluster, clusterOptions) =>
          verify(
            { cluster, options: clusterOptions, spec, topics, retry },
            topic === undefined ? undefined : { topic, records },
            out,
          ),
        );
      });
    });

  const runAction = async (options: Common, body: (out: Output) => Promise<ExitCode>): Promise<void> => {
    code = await exitCodeOf(options, streams, body);
  };
  const add = (name: string, timeout: number) => role(program, name, env, timeout);
  addGrowthRoles(add, { runAction, connected, positiveInteger, addresses: brokerList, env });
  addRenewRole(add, { runAction, env });
  addConnectorRole(add, { runAction });
  addDrRoles(add, { runAction, connected, positiveInteger });
  addBackupRoles(add, { runAction, connected, env });
  addExportRole(add, { runAction, connected, positiveInteger });
  addBenchmarkRole(add, { runAction, connected, positiveInteger });
  addRegistryRoles(add, { runAction, positiveInteger, connected, env });
  addRequestsRole(add, { runAction, connected, env });

  try {
    await program.parseAsync(args, { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
    throw error;
  }
  return code;
}

async function declaredAccess(
  folder: string,
  { passwords: file, kept, owned }: { passwords?: string; kept: string[]; owned: string[] },
) {
  const { readPasswords, readUserFolder } = await import("../components/users/job/userFolder.ts");
  if (file === undefined) throw new UsageError("--users is given without --passwords; expected both");
  return readable(() => {
    const users = readUserFolder(folder);
    return { users, passwords: readPasswords(file, users), kept: new Set(kept), owned };
  });
}

function role(program: Command, name: string, env: NodeJS.ProcessEnv, timeout: number): Command {
  const brokers = env["KAFKA_BROKERS"];
  const command = program
    .command(name)
    .option("--client-config <file>", "client properties file (security.protocol …); default PLAINTEXT")
    .addOption(
      new Option("--timeout <duration>", "how long to keep trying, such as 300s or 5m")
        .argParser(duration)
        .default(timeout, `${timeout / 1000}s`),
    )
    .option("--json", "one JSON document on stdout; lines go to stderr", false)
    .option("--termination-log <file>", "where a failure leaves its last words", "/dev/termination-log")
    .addHelpText("after", EXIT_CODES);
  const text = "host:port[,host:port…] to connect to first; default $KAFKA_BROKERS";
  return brokers === undefined
    ? command.requiredOption("--brokers <list>", text, brokerList)
    : command.option("--brokers <list>", text, brokerList, brokerList(brokers));
}

/** Runs a role's body; whatever it throws becomes a line, the last words of the pod, and an exit code. */
async function exitCodeOf(
  options: Common,
  streams: Streams,
  body: (out: Output) => Promise<ExitCode>,
): Promise<ExitCode> {
  const out = openOutput(options.json, streams);
  let code: ExitCode;
  try {
    code = await body(out);
  } catch (error) {
    code = error instanceof UsageError ? EXIT.usage : EXIT.failed;
    const message = error instanceof UsageError ? error.message : await explained(error);
    out.bad(`failed: ${message}`);
    out.document({ outcome: "failed", message });
  }
  if (code !== EXIT.ok) writeTerminationMessage(options.terminationLog, out.terminationMessage);
  return code;
}

async function explained(error: unknown): Promise<string> {
  const { explain } = await import("../kafka/client/retry.ts");
  return explain(error);
}

const readText = (path: string): string => readFileSync(path, "utf8");

/** Opens a cluster by the options that every role has, and closes it again. */
export async function connected<T>(
  options: Common,
  body: (cluster: Cluster, clusterOptions: ClusterOptions) => Promise<T>,
): Promise<T> {
  const { openCluster } = await import("../kafka/client/connection.ts");
  const clusterOptions = { brokers: options.brokers, security: securityOf(options.clientConfig) };
  const cluster = openCluster(clusterOptions);
  try {
    return await body(cluster, clusterOptions);
  } finally {
    // An open connection would keep the process, and so the Job's pod, alive.
    await cluster.close();
  }
}

const securityOf = (file: string | undefined): ClientSecurity =>
  file === undefined ? { protocol: "PLAINTEXT" } : readable(() => parseClientConfig(file, readText(file), readText));

function readable<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error), { cause: error });
  }
}

function brokerList(text: string): string[] {
  try {
    return parseBrokers(text);
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
  }
}

const names = (text: string): string[] => text.split(",").filter((name) => name !== "");

function duration(text: string): number {
  const ms = durationMs(text);
  if (ms === undefined) throw new InvalidArgumentError("expected a duration such as 300s or 5m");
  return ms;
}

function metadata(text: string): string {
  if (metadataLevel(text) === undefined)
    throw new InvalidArgumentError(`expected one of ${Object.keys(METADATA_LEVELS).join(", ")}`);
  return text;
}

function positiveInteger(text: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < 1) throw new InvalidArgumentError("expected an integer from 1");
  return value;
}
