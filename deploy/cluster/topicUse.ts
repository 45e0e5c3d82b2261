/** Who uses a topic: the ACLs and consumer groups that Kafka has now, and the team that the stack file gives it to. */
import type { Settings } from "../../components/settings.ts";
import { ownersOf } from "../../components/teams/request/owner.ts";
import { userOf } from "../../kafka/access/logins.ts";
import { openModes } from "../../kafka/security/modes.ts";
import { runTool, type ToolHost } from "./kafkaTool.ts";

export interface UserAccess {
  /** `*` is every user. */
  readonly user: string;
  readonly team: string | null;
  /** Null where no ACL allows it. */
  readonly write: "allowed" | "denied" | null;
  readonly read: "allowed" | "denied" | null;
}

export interface GroupUse {
  readonly group: string;
  /** Members that are assigned a partition of the topic; 0 where only committed offsets are left. */
  readonly members: number;
  /** Records behind the committed offsets; null where there are none. */
  readonly lag: number | null;
}

export interface TopicUse {
  readonly topic: string;
  /** Null for a topic of the platform's owner. */
  readonly team: string | null;
  readonly contact: string | null;
  /** Whether a listener lets clients do everything without a login. */
  readonly anonymous: boolean;
  /** Without super users: the nodes and the admin. */
  readonly users: readonly UserAccess[];
  readonly groups: readonly GroupUse[];
}

/** Runs one of Kafka's tools. */
export type Tool = (tool: string, ...args: string[]) => Promise<{ code: number; stdout: string; stderr: string }>;

const TOOL_MS = 300_000;

export const toolOn =
  (host: ToolHost): Tool =>
  async (tool, ...args) => {
    const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []];
    const code = await runTool(host, tool, args, {
      stdout: (chunk) => stdout.push(chunk),
      stderr: (chunk) => stderr.push(chunk),
      signal: AbortSignal.timeout(TOOL_MS),
    });
    return { code, stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString() };
  };

/**
 * One tool at a time, as each is a JVM within the broker's memory limit.
 * @throws Error where there is no such topic, or a tool fails
 */
export async function topicUse(topic: string, settings: Settings, run: Tool): Promise<TopicUse> {
  const output = async (...command: Parameters<Tool>): Promise<string | undefined> => {
    const { code, stdout, stderr } = await run(...command);
    if (`${stdout}${stderr}`.includes("SecurityDisabledException")) return undefined;
    // kafka-consumer-groups.sh exits with 0 after most failures.
    if (code !== 0 || /^Error: Executing/m.test(`${stdout}\n${stderr}`))
      throw new Error(`${command.join(" ")} failed:\n${stdout}${stderr}`.trimEnd());
    return stdout;
  };
  const groups = groupsOf(topic, (await output("kafka-consumer-groups.sh", "--describe", "--all-groups")) ?? "");
  if (groups.length === 0 && !(await output("kafka-topics.sh", "--list"))?.split("\n").includes(topic))
    throw new Error(
      `Kafka has no topic ${JSON.stringify(topic)}: the tool kafka-topics.sh --list shows those that it has.`,
    );
  const acls = await output("kafka-acls.sh", "--list", `--topic=${topic}`, "--resource-pattern-type", "match");
  const ownerOf = ownersOf(Object.values(settings.teams?.items ?? {}));
  const owner = ownerOf(topic);
  const teamOf = (user: string) => (settings.users.items[user] ?? { team: ownerOf(user)?.name }).team ?? null;
  return {
    topic,
    team: owner?.name ?? null,
    contact: (owner ?? settings.teams)?.contact ?? null,
    anonymous: acls === undefined || openModes(settings).includes("plaintext"),
    users: usersOf(acls ?? "").map(({ user, write, read }) => ({ user, team: teamOf(user), write, read })),
    groups,
  };
}

const ACL = /\(principal=User:(.+), host=(\S+), operation=(\w+), permissionType=(\w+)\)/g;

/** A user has two logins, and may do what one of them may. A denial for one host leaves the others, so it doesn't count. */
function usersOf(listed: string): Omit<UserAccess, "team">[] {
  const acls = [...listed.matchAll(ACL)].map(([, login = "", host, operation, type]) => ({
    login,
    host,
    operation,
    type,
  }));
  const access = (user: string, wanted: string): UserAccess["read"] => {
    const matching = acls.filter(({ operation }) => operation === wanted || operation === "ALL");
    const denied = matching.filter(({ type, host }) => type === "DENY" && host === "*").map(({ login }) => login);
    const allowed = matching.filter(({ type, login }) => type === "ALLOW" && userOf(login) === user);
    if (allowed.length === 0) return denied.map(userOf).includes(user) ? "denied" : null;
    return denied.includes("*") || allowed.every(({ login }) => denied.includes(login)) ? "denied" : "allowed";
  };
  return [...new Set(acls.map(({ login }) => userOf(login)))]
    .sort()
    .map((user) => ({ user, write: access(user, "WRITE"), read: access(user, "READ") }))
    .filter(({ write, read }) => write !== null || read !== null);
}

/** Group, topic, partition, committed offset, end offset, lag and member; a group's name may have spaces. */
const ROW = /^(\S.*?) +(\S+) +\d+ +[\d-]+ +[\d-]+ +([\d-]+) +(\S+)/gm;

function groupsOf(topic: string, described: string): GroupUse[] {
  const rows = [...described.matchAll(ROW)].filter((row) => row[2] === topic);
  return [...new Set(rows.map(([, group = ""]) => group))].sort().map((group) => {
    const own = rows.filter((row) => row[1] === group);
    const lags = own.map((row) => Number(row[3])).filter(Number.isFinite);
    return {
      group,
      members: new Set(own.map((row) => row[4]).filter((member) => member !== "-")).size,
      lag: lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag),
    };
  });
}
