/**
 * Checks a team's topics against its limits. Only growth is refused, so that lowering a limit does not block the next
 * change of a team that was within the old limit.
 */
import { MAX_MESSAGE_BYTES_KEYS } from "../../../kafka/recordSizes.ts";
import { isTieredTopic, parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { formatBytes, formatDuration, parseQuantityBytes } from "../../../kafka/values/units.ts";
import type { Team } from "./owner.ts";
import { type RequestProblem, requestProblem } from "./problem.ts";

/** The fields of a resolved topic that count towards a team's limits. */
export interface TopicLimitFields extends Pick<TopicSpec, "name" | "partitions" | "config" | "state"> {
  /** The config that counts for the remote store while a change is in flight. Defaults to `config`. */
  readonly remoteConfig?: TopicSpec["config"];
}

export const TEAM_LIMIT_RULES = {
  "team-over-limit":
    "A team must stay within its limits. If a limit is lowered, existing topics are kept but cannot grow.",
  "team-topic-unbounded":
    "If a team has a storage limit, each topic that deletes old records must have a size limit, because the team's storage is calculated from those size limits.",
} as const;

interface TopicUsage {
  readonly partitions: number;
  /**
   * The most bytes that the topic can hold on the brokers, not counting replicas. It is undefined if the topic's size
   * is unbounded.
   */
  readonly storage: number | undefined;
  /**
   * The retention in milliseconds. It is infinite for unlimited retention, and zero for a compact-only topic, which is
   * meant to keep the last record of each key.
   */
  readonly retention: number;
}
const NO_USAGE: TopicUsage = { partitions: 0, storage: 0, retention: 0 };

const copiesSegments = ({ config }: Pick<TopicLimitFields, "config">): boolean =>
  isTieredTopic({ config }) && !parseKafkaBoolean(config["remote.log.copy.disable"]);

function topicUsage({ partitions, config, state }: TopicLimitFields, defaultBytes: string): TopicUsage {
  if (state === "absent") return NO_USAGE;
  const deletes = (config["cleanup.policy"] ?? "delete").includes("delete");
  const localBytes = copiesSegments({ config }) ? Number(config["local.retention.bytes"] ?? -1) : -1;
  const bytes =
    localBytes >= 0 ? localBytes : Number(config["retention.bytes"] ?? parseQuantityBytes(defaultBytes) ?? -1);
  const time = Number(config["retention.ms"] ?? -1);
  return {
    partitions,
    storage: !deletes ? 0 : bytes < 0 ? undefined : bytes * partitions,
    retention: !deletes ? 0 : time < 0 ? Number.POSITIVE_INFINITY : time,
  };
}

/** The defaults that apply to all teams. */
export interface TeamLimitDefaults {
  /** The value of `kafka.retentionBytes`, which applies to topics that specify no size. */
  readonly retentionBytes: string;
  /** The contact for raising a limit. */
  readonly contact: string | null;
  /**
   * Whether the brokers may still reject a change. If so, capacity that a topic gives up is not yet available to other
   * topics. Defaults to false.
   */
  readonly mayBeRefused?: boolean;
}

/** Returns the most bytes that a topic can hold, or Infinity if its size is unbounded. */
export const maxTopicStorageBytes = (topic: TopicLimitFields, defaultBytes: string): number =>
  topicUsage(topic, defaultBytes).storage ?? Number.POSITIVE_INFINITY;

/** Returns the most bytes that a topic can hold in the remote store, or Infinity if its size is unbounded. */
export const maxRemoteStorageBytes = (topic: TopicLimitFields, defaultBytes: string): number =>
  maxTopicStorageBytes(remotePart(topic), defaultBytes);

/** Suggests a size of at most 1Gi that fits into `bytes`. Returns undefined if not even 1Mi fits. */
function suggestRetentionBytes(bytes: number): string | undefined {
  const mebibytes = bytes / 2 ** 20;
  if (mebibytes >= 1024) return "1Gi";
  return mebibytes < 1 ? undefined : `${2 ** Math.floor(Math.log2(mebibytes))}Mi`;
}

/**
 * Returns a problem for each topic that takes the team over a limit.
 * @param topics all topics of the team. Each keeps its current share, and the remaining capacity goes to the earlier
 * topics.
 * @param applied the topics as they were last applied, or an empty list for a new team
 */
export function teamLimitProblems(
  team: Team,
  topics: readonly TopicLimitFields[],
  applied: readonly TopicLimitFields[],
  defaults: TeamLimitDefaults,
): RequestProblem[] {
  // Without this default, tiering would lift the storage limit of a team without any decision by the platform's owner.
  const remoteLimit = { ...team, limits: { storage: team.limits.remoteStorage ?? team.limits.storage } };
  const local = capacityProblems(team, topics, applied, defaults, "storage");
  const remote = capacityProblems(
    remoteLimit,
    topics.map(remotePart),
    applied.map(remotePart),
    defaults,
    "remote storage",
  );
  const idOf = ({ rule, severity, at }: RequestProblem) => [rule, severity, ...at].join(" ");
  const reported = new Set(local.map(idOf));
  return [
    ...local,
    ...remote.filter((problem) => !reported.has(idOf(problem))),
    ...(team.limits.tiered === false ? forbiddenTieringProblems(team, topics, applied, defaults) : []),
    ...recordSizeProblems(team, topics, applied, defaults),
  ];
}

const askOwner = ({ contact }: TeamLimitDefaults): string => `ask ${contact ?? "the platform's owner"}`;

/** Whether a topic uses the remote store, or may already use it because a change is in flight. */
export const isTieredAndPresent = ({ state, config, remoteConfig = config }: TopicLimitFields): boolean =>
  state === "present" && isTieredTopic({ config: remoteConfig });

/** Describes what a topic can hold in the remote store as an ordinary topic, so that the same checks apply to it. */
const remotePart = (topic: TopicLimitFields): TopicLimitFields =>
  isTieredAndPresent(topic)
    ? { ...topic, config: { ...(topic.remoteConfig ?? topic.config), [TIERED_STORAGE_KEYS.topic]: "false" } }
    : { ...topic, state: "absent" };

/** A topic that is already tiered gets only a warning, because it cannot leave without losing records. */
function forbiddenTieringProblems(
  team: Team,
  topics: readonly TopicLimitFields[],
  applied: readonly TopicLimitFields[],
  defaults: TeamLimitDefaults,
): RequestProblem[] {
  const existing = new Set(applied.filter(isTieredAndPresent).map(({ name }) => name));
  return topics.filter(isTieredAndPresent).map(({ name }) => ({
    ...requestProblem("team-over-limit", ["topics", name, "tiered"], {
      found: "a tiered topic",
      expected: `none, because team ${team.name} has limits.tiered: false`,
      remedy: existing.has(name) ? askOwner(defaults) : `remove it, or ${askOwner(defaults)}`,
    }),
    severity: existing.has(name) ? "warning" : "error",
  }));
}

/** A topic that already accepts such records gets only a warning, because its producers may depend on that. */
function recordSizeProblems(
  team: Team,
  topics: readonly TopicLimitFields[],
  applied: readonly TopicLimitFields[],
  defaults: TeamLimitDefaults,
): RequestProblem[] {
  const max = parseQuantityBytes(team.limits.recordSize ?? "");
  if (max === undefined) return [];
  const key = MAX_MESSAGE_BYTES_KEYS.topic;
  const sizeOf = ({ state, config }: TopicLimitFields): number => (state === "absent" ? 0 : Number(config[key] ?? 0));
  const before = new Map(applied.map((topic) => [topic.name, sizeOf(topic)]));
  return topics
    .filter((topic) => sizeOf(topic) > max)
    .map((topic) => ({
      ...requestProblem("team-over-limit", ["topics", topic.name, "config", key], {
        found: String(sizeOf(topic)),
        expected: `at most ${max}`,
        remedy: `set ${max}, or ${askOwner(defaults)} to raise limits.recordSize`,
      }),
      severity: sizeOf(topic) > (before.get(topic.name) ?? 0) ? "error" : "warning",
    }));
}

function capacityProblems(
  team: Team,
  topics: readonly TopicLimitFields[],
  applied: readonly TopicLimitFields[],
  defaults: TeamLimitDefaults,
  storageName: "storage" | "remote storage",
): RequestProblem[] {
  const { limits } = team;
  const before = new Map(applied.map((topic) => [topic.name, topicUsage(topic, defaults.retentionBytes)]));
  const max = {
    partitions: limits.partitions,
    storage: parseQuantityBytes(limits.storage ?? ""),
    time: limits.retention,
  };
  const ask = askOwner(defaults) + (storageName === "storage" ? "" : " to raise limits.remoteStorage");
  const reservedAmount = (requested: number, existing: number) =>
    defaults.mayBeRefused ? existing : Math.min(requested, existing);
  const cases = topics.map((topic) => {
    const [use, former] = [topicUsage(topic, defaults.retentionBytes), before.get(topic.name) ?? NO_USAGE];
    const kept = {
      partitions: reservedAmount(use.partitions, former.partitions),
      storage: reservedAmount(use.storage ?? Number.POSITIVE_INFINITY, former.storage ?? use.storage ?? 0),
    };
    return { topic, use, former, kept };
  });
  const sum = (key: "partitions" | "storage") => cases.reduce((all, { kept }) => all + kept[key], 0);
  /** The total over all topics: their current shares plus the growth that was granted so far. */
  const taken = { partitions: sum("partitions"), storage: sum("storage") };
  /** The total over only the topics that were checked so far. */
  const used = { partitions: 0, storage: 0 };
  return cases.flatMap(({ topic, use, former, kept }) => {
    const others = { partitions: taken.partitions - kept.partitions, storage: taken.storage - kept.storage };
    const problems: RequestProblem[] = [];
    const sizeKey = copiesSegments(topic) ? "localRetentionBytes" : "retentionBytes";
    /** Growth beyond a limit is an error. Among unchanged topics, only the first beyond the limit gets a warning. */
    const check = (
      key: string,
      grows: boolean,
      isFirst: boolean,
      found: string,
      limit: string,
      remedy: string,
    ): void => {
      const details = { found, expected: `at most ${limit}`, remedy };
      const problem = requestProblem("team-over-limit", ["topics", topic.name, key], details);
      if (grows || isFirst) problems.push({ ...problem, severity: grows ? "error" : "warning" });
    };

    const hasMore = use.partitions > former.partitions;
    const partitions = use.partitions + (hasMore ? others : used).partitions;
    if (max.partitions !== undefined && partitions > max.partitions) {
      const found = `${partitions} partitions for team ${team.name}, including this topic`;
      const remedy = `use ${partitions - max.partitions} fewer, or ${ask}`;
      const isFirst = used.partitions <= max.partitions;
      check("partitions", hasMore, isFirst, found, String(max.partitions), remedy);
    }
    if (max.time !== undefined && max.time >= 0 && use.retention > max.time) {
      const found = Number.isFinite(use.retention) ? formatDuration(use.retention) : "unlimited";
      const limit = formatDuration(max.time);
      check("retention", use.retention > former.retention, true, found, limit, `set ${limit}, or ${ask}`);
    }
    if (max.storage !== undefined && use.storage === undefined && former.storage !== undefined) {
      const found = `no size limit, while team ${team.name} has a ${storageName} limit of ${limits.storage ?? ""}`;
      const left = Math.max(0, max.storage - others.storage);
      const size = suggestRetentionBytes(left / topic.partitions);
      const room = `${topic.partitions} partitions, ${formatBytes(left)} left`;
      const remedy =
        size === undefined ? `use fewer partitions, or ${ask}: ${room}` : `set it, for example to ${size}: ${room}`;
      const details = { found, expected: `a value for ${sizeKey}`, remedy };
      problems.push(requestProblem("team-topic-unbounded", ["topics", topic.name, sizeKey], details));
    }
    const grows = (use.storage ?? 0) > (former.storage ?? Number.POSITIVE_INFINITY);
    const storage = (use.storage ?? 0) + (grows ? others : used).storage;
    if (max.storage !== undefined && storage > max.storage) {
      const kind = storageName === "storage" ? "" : ` of ${storageName}`;
      const found = `${formatBytes(storage)}${kind} for team ${team.name}, including this topic`;
      check(sizeKey, grows, used.storage <= max.storage, found, limits.storage ?? "", `use a lower value, or ${ask}`);
    }
    // A refused topic keeps its previous usage, so it takes nothing from the other topics.
    const effective = problems.some(({ severity }) => severity === "error") ? former : use;
    for (const key of ["partitions", "storage"] as const) {
      const counts = Math.max(effective[key] ?? 0, kept[key]);
      used[key] += counts;
      taken[key] = others[key] + counts;
    }
    return problems;
  });
}
