/** Publishes a team's credentials and the answers to its requests in each of its namespaces. */

import { teamSecretName } from "../../../kafka/access/secrets.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { teamUserName } from "../request/items.ts";
import { buildTeamRulesFile } from "../request/rulesFile.ts";
import { type RequestServerConfig, teamReplyConfigMapName } from "../request/serving.ts";
import { buildTeamRequestReply, stripAnswerDigestPrefix, type TeamApplyOutcome } from "./answer.ts";
import { teamSecretPatch } from "./credentials.ts";
import type { TeamObjectsClient } from "./objects.ts";
import type { TeamPlan } from "./plan.ts";

/**
 * The keys of the answer ConfigMap that do not belong to a request. A leading underscore is safe, because no ConfigMap
 * name starts with one.
 */
const RULES_KEY = "rules.yaml";
const UNREQUESTED_TOPICS_KEY = "_left";
/** The API server limits a ConfigMap to 1 MiB, including its keys and metadata. */
const MAX_DATA_BYTES = 1_000_000;
const answerKey = (request: string): string => (request === RULES_KEY ? `_${RULES_KEY}` : request);

export interface TeamPublishContext {
  readonly objects: TeamObjectsClient;
  readonly say: (line: string) => void;
  readonly platform: RequestServerConfig;
  readonly decision: TeamPlan;
  readonly outcome: TeamApplyOutcome;
  /** The entries of the Secret, or undefined if it is not yet known whether the credentials work. */
  readonly logins: Readonly<Record<string, string>> | undefined;
}

/**
 * Publishes the credentials and answers. A missing object is logged and does not prevent the others from being written.
 */
export async function publishTeamResults(context: TeamPublishContext): Promise<void> {
  const { team } = context.decision;
  for (const namespace of team.namespaces)
    for (const publish of [publishCredentials, publishAnswers]) {
      try {
        await publish(context, namespace);
      } catch (error) {
        if (error instanceof TransientError) throw error;
        context.say(`${team.name}: ${getErrorMessage(error)}`);
      }
    }
}

const missingObjectError = (what: string, namespace: string): Error =>
  new Error(
    `found no ${what} in namespace ${namespace}; run \`${commandLine("up <stack> --refresh")}\` to create it again`,
  );

async function publishCredentials(
  { objects, platform, decision, outcome, logins }: TeamPublishContext,
  namespace: string,
): Promise<void> {
  if (logins === undefined) return;
  const name = teamSecretName(platform.prefix);
  const found = await objects.read("secrets", name, namespace);
  if (found === undefined) throw missingObjectError(`Secret ${name}`, namespace);
  const changes = teamSecretPatch(found, logins, unchangedUsers(decision, outcome));
  if (Object.keys(changes).length > 0) await objects.patch("secrets", name, changes, namespace);
}

/** Returns the users whose latest change was rejected and who therefore keep their credentials. */
function unchangedUsers({ team, users, memory }: TeamPlan, { problems }: TeamApplyOutcome): Set<string> {
  const plannedUsers = new Set(users.map(({ name }) => name));
  const refused = problems.flatMap(({ at: [map, name = ""] }) => (map === "users" ? [name] : []));
  return new Set([
    ...refused,
    ...Object.keys(memory.users).filter((name) => !plannedUsers.has(teamUserName(team.name, name))),
  ]);
}

async function publishAnswers(
  { objects, platform, decision, outcome }: TeamPublishContext,
  namespace: string,
): Promise<void> {
  const name = teamReplyConfigMapName(platform.prefix);
  const found = await objects.read("configmaps", name, namespace);
  if (found === undefined) throw missingObjectError(`ConfigMap ${name}`, namespace);
  const answers = decision.requests
    .filter((request) => request.namespace === namespace)
    .map((request) => ({ request, ...buildTeamRequestReply(request, decision, outcome, Date.now()) }));
  const wanted = fitSizeLimit({
    ...Object.fromEntries(answers.map(({ request, text }) => [answerKey(request.name), text])),
    ...teamWideEntries(platform, decision),
  });
  const gone = Object.keys(found).filter((key) => !Object.hasOwn(wanted, key));
  const changed = Object.entries(wanted).filter(([key, text]) => found[key] !== text);
  if (gone.length + changed.length === 0) return;
  const patch = { ...Object.fromEntries(gone.map((key) => [key, null])), ...Object.fromEntries(changed) };
  await objects.patch("configmaps", name, patch, namespace);
  const before = new Map(Object.entries(found));
  for (const { request, verdict, isRefused } of answers) {
    if (stripAnswerDigestPrefix(before.get(answerKey(request.name)) ?? "") === verdict) continue;
    const isGood = !isRefused && outcome.failure === undefined;
    const reason = isRefused ? "Refused" : isGood ? "Applied" : "Waits";
    const about = { namespace, name: request.name, uid: request.uid };
    await objects.event({ ...about, reason, type: isGood ? "Normal" : "Warning", message: verdict.trim() });
  }
}

/**
 * Drops the rules if they leave no room for the answers, because a team that gets no answer assumes that its change was
 * not applied.
 */
function fitSizeLimit(wanted: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const size = Object.entries(wanted).reduce((sum, entry) => sum + Buffer.byteLength(entry.join("")), 0);
  if (size <= MAX_DATA_BYTES) return wanted;
  const why = `# The rules are too large for a ConfigMap. \`${commandLine("team rules <stack> <team>")}\` prints them from the platform's stack file.\n`;
  return { ...wanted, [RULES_KEY]: why };
}

function teamWideEntries({ defaults, contact }: RequestServerConfig, { team, around, memory, left }: TeamPlan) {
  const { defaultPartitions: partitions, retention, retentionBytes } = defaults;
  const applied = Object.values(memory.topics).map(({ spec }) => spec);
  const rules = buildTeamRulesFile(team.name, around, { partitions, retention, retentionBytes, contact }, applied);
  // Hide who else uses another team's topic, because that does not affect this team's rules.
  const topics = Object.entries(rules.topics).map(([name, topic]) => {
    return [name, topic.team === team.name ? topic : { ...topic, usedBy: [] }] as const;
  });
  const why =
    "No request declares these topics. They are kept with their records, and count towards the team's limits.";
  return {
    [RULES_KEY]: `${JSON.stringify({ ...rules, topics: Object.fromEntries(topics) })}\n`,
    ...(left.length > 0 ? { [UNREQUESTED_TOPICS_KEY]: `${left.join("\n")}\n${why}\n` } : {}),
  };
}
