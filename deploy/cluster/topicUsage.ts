/**
 * Finds out who uses a topic, from Kafka's current ACLs and consumer groups, and from the team that owns it in the
 * stack file.
 */
import type { Settings } from "../../components/settings.ts";
import { createTeamOwnerLookup } from "../../components/teams/request/owner.ts";
import { baseUsername } from "../../kafka/access/logins.ts";
import { enabledSecurityModes } from "../../kafka/security/modes.ts";
import { type KafkaToolTarget, runKafkaTool } from "./kafkaTool.ts";

export interface UserTopicAccess {
  /** The user's name, or `*` for all users. */
  readonly user: string;
  readonly team: string | null;
  /** Null if no ACL allows the operation. */
  readonly write: "allowed" | "denied" | null;
  readonly read: "allowed" | "denied" | null;
}

export interface GroupTopicUsage {
  readonly group: string;
  /** The number of members that are assigned a partition of the topic. It is 0 if only committed offsets remain. */
  readonly members: number;
  /** The number of records after the committed offsets, or null if the group has no committed offsets. */
  readonly lag: number | null;
}

export interface TopicUsage {
  readonly topic: string;
  /** The owning team, or null if the topic belongs to the platform's owner. */
  readonly team: string | null;
  readonly contact: string | null;
  /** Whether a listener gives clients full access without authentication. */
  readonly anonymous: boolean;
  /** Excludes the super users, which are the Kafka nodes and the admin. */
  readonly users: readonly UserTopicAccess[];
  readonly groups: readonly GroupTopicUsage[];
}

/** Runs one of Kafka's tools. */
export type KafkaToolRunner = (
  tool: string,
  ...args: string[]
) => Promise<{ code: number; stdout: string; stderr: string }>;

const TOOL_TIMEOUT_MS = 300_000;

export const createKafkaToolRunner =
  (host: KafkaToolTarget): KafkaToolRunner =>
  async (tool, ...args) => {
    const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []];
    const code = await runKafkaTool(host, tool, args, {
      stdout: (chunk) => stdout.push(chunk),
      stderr: (chunk) => stderr.push(chunk),
      signal: AbortSignal.timeout(TOOL_TIMEOUT_MS),
    });
    return { code, stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString() };
  };

/**
 * Runs the tools one at a time, because each tool is a JVM that counts towards the broker's memory limit.
 * @throws Error if the topic does not exist or a tool fails
 */
export async function readTopicUsage(topic: string, settings: Settings, run: KafkaToolRunner): Promise<TopicUsage> {
  const output = async (...command: Parameters<KafkaToolRunner>): Promise<string | undefined> => {
    const { code, stdout, stderr } = await run(...command);
    if (`${stdout}${stderr}`.includes("SecurityDisabledException")) return undefined;
    // kafka-consumer-groups.sh exits with 0 after most failures.
    if (code !== 0 || /^Error: Executing/m.test(`${stdout}\n${stderr}`))
      throw new Error(`${command.join(" ")} failed:\n${stdout}${stderr}`.trimEnd());
    return stdout;
  };
  const groups = parseGroupUsage(topic, (await output("kafka-consumer-groups.sh", "--describe", "--all-groups")) ?? "");
  if (groups.length === 0 && !(await output("kafka-topics.sh", "--list"))?.split("\n").includes(topic))
    throw new Error(
      `Kafka has no topic ${JSON.stringify(topic)}: the tool kafka-topics.sh --list shows those that it has.`,
    );
  const acls = await output("kafka-acls.sh", "--list", `--topic=${topic}`, "--resource-pattern-type", "match");
  const ownerOf = createTeamOwnerLookup(Object.values(settings.teams?.items ?? {}));
  const owner = ownerOf(topic);
  const teamOf = (user: string) => (settings.users.items[user] ?? { team: ownerOf(user)?.name }).team ?? null;
  return {
    topic,
    team: owner?.name ?? null,
    contact: (owner ?? settings.teams)?.contact ?? null,
    anonymous: acls === undefined || enabledSecurityModes(settings).includes("plaintext"),
    users: parseUserAccess(acls ?? "").map(({ user, write, read }) => ({ user, team: teamOf(user), write, read })),
    groups,
  };
}

const ACL_LINE = /\(principal=User:(.+), host=(\S+), operation=(\w+), permissionType=(\w+)\)/g;

/**
 * Each user has two SCRAM principals, and has a permission if either principal has it. A DENY for a single host is
 * ignored, because other hosts keep their access.
 */
function parseUserAccess(aclListing: string): Omit<UserTopicAccess, "team">[] {
  const acls = [...aclListing.matchAll(ACL_LINE)].map(([, login = "", host, operation, type]) => ({
    login,
    host,
    operation,
    type,
  }));
  const access = (user: string, wanted: string): UserTopicAccess["read"] => {
    const matching = acls.filter(({ operation }) => operation === wanted || operation === "ALL");
    const denied = matching.filter(({ type, host }) => type === "DENY" && host === "*").map(({ login }) => login);
    const allowed = matching.filter(({ type, login }) => type === "ALLOW" && baseUsername(login) === user);
    if (allowed.length === 0) return denied.map(baseUsername).includes(user) ? "denied" : null;
    return denied.includes("*") || allowed.every(({ login }) => denied.includes(login)) ? "denied" : "allowed";
  };
  return [...new Set(acls.map(({ login }) => baseUsername(login)))]
    .sort()
    .map((user) => ({ user, write: access(user, "WRITE"), read: access(user, "READ") }))
    .filter(({ write, read }) => write !== null || read !== null);
}

/**
 * Matches the group, topic, partition, committed offset, end offset, lag and member columns. Group names can contain
 * spaces.
 */
const GROUP_ROW = /^(\S.*?) +(\S+) +\d+ +[\d-]+ +[\d-]+ +([\d-]+) +(\S+)/gm;

function parseGroupUsage(topic: string, groupListing: string): GroupTopicUsage[] {
  const rows = [...groupListing.matchAll(GROUP_ROW)].filter((row) => row[2] === topic);
  return [...new Set(rows.map(([, group = ""]) => group))].sort().map((group) => {
    const groupRows = rows.filter((row) => row[1] === group);
    const lags = groupRows.map((row) => Number(row[3])).filter(Number.isFinite);
    return {
      group,
      members: new Set(groupRows.map((row) => row[4]).filter((member) => member !== "-")).size,
      lag: lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag),
    };
  });
}
