/**
 * Reads the usage of a topic with Kafka's tools in a broker's container. Only the alias `deploy who` does this, for
 * accounts that may exec in pods but may not forward ports or read the admin's Secret.
 */
import type { Settings } from "../../components/settings.ts";
import { type KafkaToolTarget, runKafkaTool } from "./kafkaTool.ts";
import { type GroupTopicUsage, summarizeTopicUsage, type TopicAcl, type TopicUsage } from "./topics/usage.ts";

export type { TopicUsage };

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
    throw new Error(`Topic ${JSON.stringify(topic)} not found.`);
  const acls = await output("kafka-acls.sh", "--list", `--topic=${topic}`, "--resource-pattern-type", "match");
  return summarizeTopicUsage(topic, settings, acls === undefined ? undefined : parseAcls(acls), groups);
}

const ACL_LINE = /\(principal=User:(.+), host=(\S+), operation=(\w+), permissionType=(\w+)\)/g;

const parseAcls = (aclListing: string): TopicAcl[] =>
  [...aclListing.matchAll(ACL_LINE)].map(([, login = "", host = "", operation = "", type = ""]) => ({
    login,
    host,
    operation,
    type,
  }));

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
