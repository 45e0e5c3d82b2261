/**
 * Decides which records the request server may delete. A request has no plan that somebody confirms, so the team's own
 * edit is the approval. It applies only if Kafka still has the value that the team replaced, and only once.
 */
import { isDeepStrictEqual } from "node:util";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { LossApproval } from "../../topics/approvals.ts";
import { readBrokerDefaults } from "../../topics/job/brokerDefaults.ts";
import { readActualTopics } from "../../topics/job/observe.ts";
import type { ActualTopic } from "../../topics/job/plan.ts";
import { describeDeletion, findTopicConfigLosses, type TopicConfig } from "../../topics/losses.ts";
import type { RequestServerConfig } from "../request/serving.ts";
import type { TeamPlan } from "./plan.ts";
import { toTeamTopicSpec, withOwnSizeLimit } from "./specs.ts";
import { EMPTY_TEAM_STATE, type StoredTeamTopic } from "./state.ts";
import type { TeamStateStore } from "./stateStore.ts";

interface ConfigEdit {
  readonly before: TopicConfig;
  readonly after: TopicConfig;
}

interface TopicEdit {
  readonly name: string;
  readonly stored: StoredTeamTopic;
  readonly change: ConfigEdit | "delete";
}

interface ReviewedEdit {
  readonly stored: StoredTeamTopic;
  readonly losses: readonly string[];
}

/** Both versions of a topic are resolved with today's defaults, so that a changed default never looks like an edit. */
function findTopicEdits(platform: RequestServerConfig, plan: TeamPlan, states: TeamStateStore): TopicEdit[] {
  const { topics } = states.known.get(plan.team.name) ?? EMPTY_TEAM_STATE;
  const deleted = new Set(plan.deletions.map(({ topic }) => topic));
  return Object.entries(topics).flatMap(([name, stored]): TopicEdit[] => {
    if (deleted.has(name)) return stored.idToDelete === null ? [] : [{ name, stored, change: "delete" }];
    const requested = plan.changes[name]?.item;
    if (requested === undefined) return [];
    const configOf = (item: typeof requested): TopicConfig =>
      withOwnSizeLimit(toTeamTopicSpec(name, item, platform), platform).config;
    const [before, after] = [configOf(stored.item), configOf(requested)];
    return isDeepStrictEqual(before, after) ? [] : [{ name, stored, change: { before, after } }];
  });
}

function reviewDeletion(stored: StoredTeamTopic, actual: ActualTopic | undefined): ReviewedEdit {
  const id = actual ? (actual.topicId ?? "") : null;
  const idToDelete = stored.idToDelete === undefined || stored.idToDelete === id ? id : null;
  return { stored: { ...stored, idToDelete }, losses: idToDelete === null ? [] : [describeDeletion(true)] };
}

function reviewConfigEdit(
  stored: StoredTeamTopic,
  { before, after }: ConfigEdit,
  actual: ActualTopic | undefined,
  defaults: TopicConfig,
): ReviewedEdit {
  if (actual === undefined) return { stored, losses: [] };
  const lossesFrom = (config: TopicConfig): string[] =>
    findTopicConfigLosses({ ...defaults, ...config }, { ...defaults, ...after }).map(({ text }) => text);
  const [requested, real] = [lossesFrom(before), lossesFrom(actual.config)];
  const losses = requested.filter((loss) => real.includes(loss) && !stored.usedLosses?.includes(loss));
  const usedLosses = requested.filter((loss) => !losses.includes(loss));
  return { stored: usedLosses.length === 0 ? stored : { ...stored, usedLosses }, losses };
}

/**
 * Returns the losses that the teams have asked for and that have not happened yet. It first stores which topic each
 * deletion refers to and which approvals are used up, so that a retry or a restart cannot repeat a loss.
 */
export async function approveRequestedLosses(
  cluster: KafkaClusterClient,
  platform: RequestServerConfig,
  plans: readonly TeamPlan[],
  states: TeamStateStore,
): Promise<LossApproval[]> {
  const teams = plans.map((plan) => ({ team: plan.team, edits: findTopicEdits(platform, plan, states) }));
  const names = teams.flatMap(({ edits }) => edits.map(({ name }) => name));
  if (names.length === 0) return [];
  const { topics: actual } = await readActualTopics(cluster, new Set(names), []);
  const existing = names.find((name) => actual.has(name));
  const defaults = existing === undefined ? {} : await readBrokerDefaults(cluster, { topic: existing });
  const approvals: LossApproval[] = [];
  for (const { team, edits } of teams) {
    const memory = states.known.get(team.name) ?? EMPTY_TEAM_STATE;
    const topics = { ...memory.topics };
    for (const { name, stored, change } of edits) {
      const found = actual.get(name);
      const reviewed =
        change === "delete" ? reviewDeletion(stored, found) : reviewConfigEdit(stored, change, found, defaults);
      topics[name] = reviewed.stored;
      const identity = found?.topicId === undefined ? {} : { topicId: found.topicId };
      approvals.push(...reviewed.losses.map((text) => ({ loss: `${name}: ${text}`, ...identity })));
    }
    await states.keep(platform, team, { ...memory, topics });
  }
  return approvals;
}
