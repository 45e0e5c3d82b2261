/** What a team gets in each of its namespaces: its logins, and answers to its requests. */

import { teamSecret } from "../../../kafka/access/secrets.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { messageOf } from "../../../kafka/values/words.ts";
import { userName } from "../request/items.ts";
import { rulesFor } from "../request/rulesFile.ts";
import { answerName, type ServedPlatform } from "../request/serving.ts";
import { answerTo, type Outcome, verdictOf } from "./answer.ts";
import type { Decision } from "./decide.ts";
import { loginChanges } from "./logins.ts";
import type { TeamObjects } from "./objects.ts";

/** Keys of the answer beside those of requests; names of ConfigMaps begin with no underscore. */
const RULES = "rules.yaml";
const LEFT = "_left";
/** What the API server takes of a ConfigMap is 1 MiB, with its keys and all else. */
const MOST_BYTES = 1_000_000;
const keyOf = (request: string): string => (request === RULES ? `_${RULES}` : request);

export interface Giving {
  readonly objects: TeamObjects;
  readonly say: (line: string) => void;
  readonly platform: ServedPlatform;
  readonly decision: Decision;
  readonly outcome: Outcome;
  /** Keys of the Secret; undefined where nobody knows yet whether they open. */
  readonly logins: Readonly<Record<string, string>> | undefined;
}

/** An object that is gone takes nothing from the others. */
export async function give(giving: Giving): Promise<void> {
  const { team } = giving.decision;
  for (const namespace of team.namespaces)
    for (const part of [giveLogins, answer]) {
      try {
        await part(giving, namespace);
      } catch (error) {
        if (error instanceof TransientError) throw error;
        giving.say(`${team.name}: ${messageOf(error)}`);
      }
    }
}

const missing = (what: string, namespace: string): Error =>
  new Error(`found no ${what} in namespace ${namespace}, expected the one that up --refresh makes`);

async function giveLogins({ objects, platform, decision, outcome, logins }: Giving, namespace: string): Promise<void> {
  if (logins === undefined) return;
  const name = teamSecret(platform.prefix);
  const found = await objects.read("secrets", name, namespace);
  if (found === undefined) throw missing(`Secret ${name}`, namespace);
  const changes = loginChanges(found, logins, asTheyWere(decision, outcome));
  if (Object.keys(changes).length > 0) await objects.patch("secrets", name, changes, namespace);
}

/** Users whose last wish was refused: they log in as before. */
function asTheyWere({ team, users, memory }: Decision, { problems }: Outcome): Set<string> {
  const seen = new Set(users.map(({ name }) => name));
  const refused = problems.flatMap(({ at: [map, name = ""] }) => (map === "users" ? [name] : []));
  return new Set([...refused, ...Object.keys(memory.users).filter((name) => !seen.has(userName(team.name, name)))]);
}

async function answer({ objects, platform, decision, outcome }: Giving, namespace: string): Promise<void> {
  const name = answerName(platform.prefix);
  const found = await objects.read("configmaps", name, namespace);
  if (found === undefined) throw missing(`ConfigMap ${name}`, namespace);
  const answers = decision.requests
    .filter((request) => request.namespace === namespace)
    .map((request) => ({ request, ...answerTo(request, decision, outcome, Date.now()) }));
  const wanted = withinLimit({
    ...Object.fromEntries(answers.map(({ request, text }) => [keyOf(request.name), text])),
    ...forAll(platform, decision),
  });
  const gone = Object.keys(found).filter((key) => !Object.hasOwn(wanted, key));
  const changed = Object.entries(wanted).filter(([key, text]) => found[key] !== text);
  if (gone.length + changed.length === 0) return;
  const patch = { ...Object.fromEntries(gone.map((key) => [key, null])), ...Object.fromEntries(changed) };
  await objects.patch("configmaps", name, patch, namespace);
  const before = new Map(Object.entries(found));
  for (const { request, verdict, isRefused } of answers) {
    if (verdictOf(before.get(keyOf(request.name)) ?? "") === verdict) continue;
    const isGood = !isRefused && outcome.failure === undefined;
    const reason = isRefused ? "Refused" : isGood ? "Applied" : "Waits";
    const about = { namespace, name: request.name, uid: request.uid };
    await objects.event({ ...about, reason, type: isGood ? "Normal" : "Warning", message: verdict.trim() });
  }
}

/** Without the rules where these leave no room for answers: a team that hears nothing takes its change for not applied. */
function withinLimit(wanted: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const size = Object.entries(wanted).reduce((sum, entry) => sum + Buffer.byteLength(entry.join("")), 0);
  if (size <= MOST_BYTES) return wanted;
  const why =
    "# The rules are too large for a ConfigMap: `kafka-platform request rules` writes them from the platform's stack file.\n";
  return { ...wanted, [RULES]: why };
}

function forAll({ defaults, contact }: ServedPlatform, { team, around, memory, left }: Decision) {
  const { defaultPartitions: partitions, retention, retentionBytes } = defaults;
  const applied = Object.values(memory.topics).map(({ spec }) => spec);
  const rules = rulesFor(team.name, around, { partitions, retention, retentionBytes, contact }, applied);
  // Whom others share their topics with besides is no rule for this team.
  const topics = Object.entries(rules.topics).map(([name, topic]) => {
    return [name, topic.team === team.name ? topic : { ...topic, usedBy: [] }] as const;
  });
  const why = "No request has these topics. They stay, with their records, and count as the team's.";
  return {
    [RULES]: `${JSON.stringify({ ...rules, topics: Object.fromEntries(topics) })}\n`,
    ...(left.length > 0 ? { [LEFT]: `${left.join("\n")}\n${why}\n` } : {}),
  };
}
