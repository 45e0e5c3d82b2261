/** Finds the changes of a plan that can affect clients. It compares settings, and does not contact the cluster. */
import type { Settings } from "../../components/settings.ts";
import { acceptsOldRequests } from "../../kafka/catalogue/removedRequests.ts";
import { type KafkaListener, nodeListeners } from "../../kafka/listeners.ts";
import { buildListenerSets } from "../../kafka/security/modes.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { formatBytes, formatDuration } from "../../kafka/values/units.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { effectiveTopicConfig } from "../../stacks/state/recordLoss.ts";
import { appliedUsers } from "../../stacks/state/rules/rule.ts";
import { findRevokedAccess } from "../../stacks/state/users/userPlan.ts";
import { findAdditionalListenerEffect, type ListenerEffect } from "./additionalListeners.ts";
import { findListenerOptionEffects } from "./listenerOptions.ts";
import type { AffectedChange } from "./result.ts";

/** The subject of a change to the retention that undeclared topics inherit from the brokers. */
export const UNDECLARED_TOPICS = "*";

/** The new retention limits of a topic. A limit that is not lower than before is absent. */
export interface LowerRetention {
  readonly ms?: number;
  readonly bytes?: number;
}

type Change<Kind extends AffectedChange["kind"], Details = unknown> = Details &
  Pick<AffectedChange, "subject" | "title"> & { readonly kind: Kind };

export type TopicChange =
  | Change<"topic-deleted">
  | Change<"topic-recreated", { readonly partitions: number }>
  | Change<"retention", { readonly limits: LowerRetention }>;
export type AccessChange = Change<"access">;
export type ListenerChange = Change<"listener", Pick<ListenerEffect, "unaffectedNamespaces">>;
export type RiskyChange = TopicChange | AccessChange | ListenerChange | Change<"upgrade">;

type TopicConfig = TopicSpec["config"];

function retentionLimit(config: TopicConfig, key: string): number {
  const deletes = (config["cleanup.policy"] ?? "").split(",").some((policy) => policy.trim() === "delete");
  return deletes && Number(config[key]) >= 0 ? Number(config[key]) : Infinity;
}

/** Compares two results of {@link effectiveTopicConfig}. Returns undefined if neither limit is lower. */
export function findLowerRetention(before: TopicConfig, after: TopicConfig): LowerRetention | undefined {
  const lower = (["ms", "bytes"] as const).flatMap((unit) => {
    const limit = retentionLimit(after, `retention.${unit}`);
    return limit < retentionLimit(before, `retention.${unit}`) ? [[unit, limit] as const] : [];
  });
  return lower.length === 0 ? undefined : Object.fromEntries(lower);
}

const formatLimits = ({ ms, bytes }: LowerRetention): string =>
  [
    ...(ms === undefined ? [] : [formatDuration(ms)]),
    ...(bytes === undefined ? [] : [`${formatBytes(bytes)} per partition`]),
  ].join(" and ");

function topicChanges(previous: AppliedSettings, next: AppliedSettings): TopicChange[] {
  const retention = (subject: string, name: string, before?: TopicConfig, after?: TopicConfig): TopicChange[] => {
    const limits = findLowerRetention(effectiveTopicConfig(previous, before), effectiveTopicConfig(next, after));
    if (limits === undefined) return [];
    return [{ kind: "retention", subject, title: `The retention of ${name} drops to ${formatLimits(limits)}`, limits }];
  };
  const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
  const declared = next.topics.items.flatMap(({ name, state, recreate, partitions, config }): TopicChange[] => {
    const before = old.get(name);
    if (before?.state === "absent") return [];
    if (state === "absent") return [{ kind: "topic-deleted", subject: name, title: `Topic ${name} is deleted` }];
    const shrinks = before !== undefined && partitions < before.partitions;
    // A topic can have more partitions in Kafka than the previous settings say.
    const title = `Topic ${name} is recreated${shrinks ? "" : ` if it has more than ${partitions} partitions`}`;
    const recreation: TopicChange = { kind: "topic-recreated", subject: name, title, partitions };
    if (recreate && shrinks) return [recreation];
    return [
      ...(recreate && !before?.recreate ? [recreation] : []),
      ...(before ? retention(name, `topic ${name}`, before.config, config) : []),
    ];
  });
  return [...declared, ...retention(UNDECLARED_TOPICS, "undeclared topics")];
}

/** A user that is already locked has no clients that a change could affect. */
function accessChanges(previous: AppliedSettings, next: AppliedSettings): AccessChange[] {
  const users = new Set(findRevokedAccess(previous, next as Settings).map(({ user }) => user));
  return [...users]
    .filter((user) => appliedUsers(previous)[user]?.state !== "locked")
    .map((user) => ({ kind: "access", subject: user, title: `User ${user} loses access` }));
}

/** Returns the listeners that accept connections from clients. */
const clientListeners = (settings: AppliedSettings): KafkaListener[] =>
  nodeListeners("broker", buildListenerSets(settings)).filter(
    ({ purpose }) => purpose !== "REPLICATION" && !(purpose === "EXTERNAL" && settings.externalAccess.closed),
  );

const additionalName = (listener: KafkaListener): string | undefined =>
  listener.purpose === "ADDITIONAL" ? listener.additional.name : undefined;

function listenerChanges(previous: AppliedSettings, next: AppliedSettings): ListenerChange[] {
  const remaining = clientListeners(next);
  const findEffect = (listener: KafkaListener): ListenerEffect | undefined => {
    const successor = remaining.find(({ port }) => port === listener.port);
    if (!successor) return { effect: "closes" };
    if (successor.protocol !== listener.protocol) return { effect: `changes to ${successor.protocol}` };
    // An additional listener has its own Services and its own key in users' Secrets, which its successor does not keep.
    if (additionalName(successor) !== additionalName(listener)) return { effect: "is replaced by another listener" };
    const ofAdditional = findAdditionalListenerEffect(previous, next, listener.port);
    const ofOptions = findListenerOptionEffects([previous, listener], [next, successor]);
    // A TLS option or a limit affects clients in every namespace.
    return ofOptions.length === 0
      ? ofAdditional
      : { effect: [ofAdditional?.effect ?? [], ofOptions].flat().join(" and ") };
  };
  return clientListeners(previous).flatMap((listener): ListenerChange[] => {
    const found = findEffect(listener);
    if (!found) return [];
    const { effect, ...details } = found;
    const [{ port, protocol }, name] = [listener, additionalName(listener)];
    const subject = name === undefined ? `The ${protocol} listener` : `Listener ${name}`;
    return [{ kind: "listener", subject: String(port), title: `${subject} on port ${port} ${effect}`, ...details }];
  });
}

function upgradeChanges({ kafka: before }: AppliedSettings, { kafka: { version } }: AppliedSettings): RiskyChange[] {
  if (!acceptsOldRequests(before.version) || acceptsOldRequests(version)) return [];
  return [{ kind: "upgrade", subject: version, title: `Kafka ${version} disconnects very old clients` }];
}

/**
 * Returns each change once.
 * @param previous the last applied settings, followed by the settings of any interrupted deployments, because those
 * may be in effect too
 */
export function findRiskyChanges(previous: readonly AppliedSettings[], next: AppliedSettings): RiskyChange[] {
  const changes = new Map<string, RiskyChange>();
  for (const find of [topicChanges, accessChanges, listenerChanges, upgradeChanges])
    for (const change of previous.flatMap((settings): RiskyChange[] => find(settings, next))) {
      const key = `${change.kind} ${change.subject}`;
      if (!changes.has(key)) changes.set(key, change);
    }
  return [...changes.values()];
}
