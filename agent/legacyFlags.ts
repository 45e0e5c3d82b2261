/**
 * Translates the flags that `reconcile` and `verify` had in earlier releases into their JSON input. Only main.ts
 * imports this file, so it is part of neither the pods' bundle nor the Pulumi program.
 */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { AgentCommandContext } from "../components/shared/runtime/agentCommand.ts";
import { parsePositiveIntegerFlag } from "../components/shared/runtime/flags.ts";
import { AgentUsageError } from "../components/shared/runtime/input.ts";
import type { ReconcileInput } from "../components/topics/job/index.ts";
import type { VerifyInput } from "../components/verify/job/index.ts";
import { METADATA_VERSION_LEVELS, metadataVersionLevel } from "../kafka/features.ts";
import { parseQuantityBytes } from "../kafka/values/units.ts";
import { type AnyAgentCommand, parseBrokersFlag, parseJsonInput } from "./cli.ts";

/** The flags that can replace a command's JSON input. */
interface LegacyFlags<Flags, Input> {
  /** The flag that must be present if there is no JSON input. */
  readonly required: Option;
  readonly optional: readonly Option[];
  readonly toInput: (flags: Flags, context: AgentCommandContext) => Input;
}

interface ReconcileFlags {
  readonly topics: string;
  readonly brokerConfig?: string;
  readonly metadataVersion?: string;
  readonly users?: string;
  readonly passwords?: string;
  readonly kept?: string[];
  readonly owned?: string[];
  readonly loginBrokers?: string[];
  readonly loginConfig?: string;
  readonly copies?: number;
  readonly throttle?: number | "unlimited";
  readonly room: boolean;
  readonly endCompaction?: boolean;
  readonly check?: boolean;
  readonly unattended?: boolean;
  readonly wait: boolean;
}

const RECONCILE_FLAGS: LegacyFlags<ReconcileFlags, ReconcileInput> = {
  required: new Option("--topics <folder>", "one file per topic, named after the topic"),
  optional: [
    new Option("--cluster-id <id>", "fail if the cluster has another id"),
    new Option("--broker-config <file>", "cluster-wide broker configuration as JSON; by default it is left unchanged"),
    new Option("--metadata-version <level>", "metadata.version to finalise, such as 4.3-IV0").argParser(
      parseMetadataVersion,
    ),
    new Option("--users <folder>", "one file per user, with ACLs and quotas; by default users are left unchanged"),
    new Option("--passwords <folder>", "one password file per login name; required with --users"),
    new Option(
      "--kept <names>",
      "comma-separated users to leave unchanged; a name that ends in : is a prefix",
    ).argParser(parseNames),
    new Option("--owned <prefixes>", "comma-separated prefixes of names whose undeclared ACLs are removed").argParser(
      parseNames,
    ),
    new Option("--login-brokers <list>", "brokers on which to test passwords; default --brokers").argParser(
      parseBrokersFlag,
    ),
    new Option("--login-config <file>", "client properties file for --login-brokers; default --client-config"),
    new Option("--copies <n>", "change replication factors as declared, and to n for internal topics").argParser(
      parsePositiveIntegerFlag,
    ),
    new Option("--throttle <rate>", "bytes per second for each broker, such as 50Mi; default unlimited").argParser(
      parseThrottle,
    ),
    new Option("--no-room", "do not check that brokers have room for new replicas"),
    new Option("--end-compaction", "allow compaction to be turned off for a topic"),
    new Option("--check", "change nothing; the exit code is 2 if something differs"),
    new Option(
      "--unattended",
      "do not delete or recreate topics or remove DENY ACLs; the exit code is 2 if such a change is needed",
    ),
    new Option("--no-wait", "do not wait until every broker has the new partitions and credentials"),
  ],
  toInput: (flags, context) => ({
    topics: flags.topics,
    brokerConfig: flags.brokerConfig,
    metadataVersion: flags.metadataVersion,
    users: toUsersInput(flags, context),
    replication:
      flags.copies === undefined
        ? undefined
        : {
            internal: flags.copies,
            throttle: typeof flags.throttle === "number" ? flags.throttle : null,
            room: flags.room,
          },
    endOfCompaction: flags.endCompaction ?? false,
    check: flags.check ?? false,
    unattended: flags.unattended ?? false,
    wait: flags.wait,
  }),
};

/** `--round-trip` and `--records` are not listed, because the command itself still has them. */
const VERIFY_FLAGS: LegacyFlags<Pick<VerifyInput, "spec" | "topics">, VerifyInput> = {
  required: new Option("--spec <file>", "the expected cluster, as JSON"),
  optional: [new Option("--topics <folder>", "declared topics, as for reconcile; by default topics are not checked")],
  toInput: ({ spec, topics }) => ({ spec, ...(topics === undefined ? {} : { topics }) }),
};

/** Returns the commands, of which `reconcile` and `verify` now accept either their JSON input or their legacy flags. */
export const withLegacyFlags = (commands: readonly AnyAgentCommand[]): AnyAgentCommand[] =>
  commands.map((command) => {
    if (command.name === "reconcile") return acceptFlags(command, RECONCILE_FLAGS);
    return command.name === "verify" ? acceptFlags(command, VERIFY_FLAGS) : command;
  });

function acceptFlags<Flags, Input>(original: AnyAgentCommand, legacy: LegacyFlags<Flags, Input>): AnyAgentCommand {
  const { name, description, timeout } = original;
  const options = [legacy.required, ...legacy.optional];
  return {
    name,
    description,
    ...(timeout === undefined ? {} : { timeout }),
    flags: (command, env) => {
      command.argument("[input]", `a JSON object, instead of ${legacy.required.flags} and its flags`, parseJsonInput);
      for (const option of options) command.addOption(option);
      command.hook("preAction", () => {
        assertOneForm(command, legacy.required, options);
      });
      return original.flags?.(command, env) ?? command;
    },
    run: async (values, context, flags) => {
      const { input, clusterId } = values as { input?: unknown; clusterId?: string };
      if (input !== undefined) return original.run(input, context, flags);
      // The flags never read the variable CLUSTER_ID.
      return original.run(legacy.toInput(values as Flags, context), { ...context, clusterId }, flags);
    },
  };
}

/** Rejects a mix of both forms, because ignoring a flag such as `--check` would change the cluster unexpectedly. */
function assertOneForm(command: Command, required: Option, options: readonly Option[]): void {
  const used = options.filter((option) => command.getOptionValueSource(option.attributeName()) === "cli");
  const hasJsonInput = command.args.length > 0;
  if (hasJsonInput && used[0]) command.error(`error: option '${used[0].flags}' cannot be used with a JSON input`);
  if (!hasJsonInput && !used.includes(required))
    command.error(`error: required option '${required.flags}' not specified, and there is no JSON input`);
}

function toUsersInput(flags: ReconcileFlags, context: AgentCommandContext): ReconcileInput["users"] {
  const { users, passwords, kept = [], owned = [] } = flags;
  if (users === undefined) return undefined;
  if (passwords === undefined) throw new AgentUsageError("--users requires --passwords");
  const { loginBrokers = context.brokers, loginConfig = context.clientConfig } = flags;
  const saslEndpoint = { brokers: loginBrokers.join(","), clientConfig: loginConfig };
  return { files: users, passwords, kept, owned, saslEndpoint };
}

function parseNames(text: string): string[] {
  return text.split(",").filter((name) => name !== "");
}

function parseMetadataVersion(text: string): string {
  if (metadataVersionLevel(text) !== undefined) return text;
  throw new InvalidArgumentError(`expected one of ${Object.keys(METADATA_VERSION_LEVELS).join(", ")}`);
}

/** Keeps `unlimited` as a string, because Commander replaces a parsed null with an empty string. */
function parseThrottle(text: string): number | "unlimited" {
  if (text === "unlimited") return text;
  const bytes = parseQuantityBytes(text);
  if (bytes === undefined || bytes < 1) throw new InvalidArgumentError("expected a size such as 50Mi, or unlimited");
  return Math.floor(bytes);
}
