/**
 * Whether a team has more than it may. Only growth is refused: whoever was within an older, higher limit may go on as it is, so that a
 * lower one stops nobody's next change.
 */
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { humanBytes, humanDuration, quantityBytes } from "../../../kafka/values/units.ts";
import type { Team } from "./owner.ts";
import { type RequestProblem, refusal } from "./problem.ts";

/** A topic with every default filled in. */
export type LimitedTopic = Pick<TopicSpec, "name" | "partitions" | "config" | "state">;

export const LIMIT_RULES = {
  "team-over-limit": "A team keeps to its limits; a lower limit refuses growth, not what is there.",
  "team-topic-unbounded":
    "With a limit on storage, a topic that deletes old records has a `retentionBytes`: by it the storage is counted.",
} as const;

interface Use {
  readonly partitions: number;
  /** Bytes that it may come to hold, each record counted once; undefined where nothing ends its growth. */
  readonly storage: number | undefined;
  /** Milliseconds; infinite where a compacted topic keeps the last record of each key, which is what it is for. */
  readonly retention: number;
}
const NOTHING: Use = { partitions: 0, storage: 0, retention: 0 };

function useOf({ partitions, config, state }: LimitedTopic, defaultBytes: string): Use {
  if (state === "absent") return NOTHING;
  const deletes = (config["cleanup.policy"] ?? "delete").includes("delete");
  const bytes = Number(config["retention.bytes"] ?? quantityBytes(defaultBytes) ?? -1);
  const time = Number(config["retention.ms"] ?? -1);
  return {
    partitions,
    storage: !deletes ? 0 : bytes < 0 ? undefined : bytes * partitions,
    retention: !deletes ? 0 : time < 0 ? Number.POSITIVE_INFINITY : time,
  };
}

/** What holds for all teams. */
export interface LimitDefaults {
  /** `kafka.retentionBytes`, for topics that state none. */
  readonly retentionBytes: string;
  /** Whom to ask for more. */
  readonly contact: string | null;
  /** Brokers may yet refuse a topic's change: others get nothing of what it gives back. Default false. */
  readonly mayBeRefused?: boolean;
}

/** Bytes that a topic may come to hold; infinite where nothing ends its growth. */
export const storageOf = (topic: LimitedTopic, defaultBytes: string): number =>
  useOf(topic, defaultBytes).storage ?? Number.POSITIVE_INFINITY;

/** Up to 1Gi; undefined where not even 1Mi fits. */
function fittingSize(bytes: number): string | undefined {
  const mebibytes = bytes / 2 ** 20;
  if (mebibytes >= 1024) return "1Gi";
  return mebibytes < 1 ? undefined : `${2 ** Math.floor(Math.log2(mebibytes))}Mi`;
}

/**
 * What takes the team over a limit, by topic.
 * @param topics all of the team: each keeps what it has, and the first ones get the rest
 * @param applied those of before; none for a team that is new
 */
export function limitProblems(
  team: Team,
  topics: readonly LimitedTopic[],
  applied: readonly LimitedTopic[],
  defaults: LimitDefaults,
): RequestProblem[] {
  const { limits } = team;
  const before = new Map(applied.map((topic) => [topic.name, useOf(topic, defaults.retentionBytes)]));
  const most = { partitions: limits.partitions, storage: quantityBytes(limits.storage ?? ""), time: limits.retention };
  const ask = `ask ${defaults.contact ?? "the platform's owner"}`;
  const keeps = (asked: number, there: number) => (defaults.mayBeRefused ? there : Math.min(asked, there));
  const cases = topics.map((topic) => {
    const [use, former] = [useOf(topic, defaults.retentionBytes), before.get(topic.name) ?? NOTHING];
    const kept = {
      partitions: keeps(use.partitions, former.partitions),
      storage: keeps(use.storage ?? Number.POSITIVE_INFINITY, former.storage ?? use.storage ?? 0),
    };
    return { topic, use, former, kept };
  });
  const sum = (key: "partitions" | "storage") => cases.reduce((all, { kept }) => all + kept[key], 0);
  /** By all topics: what they keep, and by how much the first ones grow. */
  const taken = { partitions: sum("partitions"), storage: sum("storage") };
  /** By the first ones alone. */
  const used = { partitions: 0, storage: 0 };
  return cases.flatMap(({ topic, use, former, kept }) => {
    const others = { partitions: taken.partitions - kept.partitions, storage: taken.storage - kept.storage };
    const problems: RequestProblem[] = [];
    /** What grows is refused; of what was there already the first topic beyond the limit is named. */
    const check = (
      key: string,
      grows: boolean,
      isFirst: boolean,
      found: string,
      limit: string,
      remedy: string,
    ): void => {
      const said = { found, expected: `at most ${limit}`, remedy };
      const problem = refusal("team-over-limit", ["topics", topic.name, key], said);
      if (grows || isFirst) problems.push({ ...problem, severity: grows ? "error" : "warning" });
    };

    const hasMore = use.partitions > former.partitions;
    const partitions = use.partitions + (hasMore ? others : used).partitions;
    if (most.partitions !== undefined && partitions > most.partitions) {
      const found = `${partitions} partitions of team ${team.name} with this topic`;
      const remedy = `take ${partitions - most.partitions} fewer, or ${ask}`;
      const isFirst = used.partitions <= most.partitions;
      check("partitions", hasMore, isFirst, found, String(most.partitions), remedy);
    }
    if (most.time !== undefined && most.time >= 0 && use.retention > most.time) {
      const found = Number.isFinite(use.retention) ? humanDuration(use.retention) : "unlimited";
      const limit = humanDuration(most.time);
      check("retention", use.retention > former.retention, true, found, limit, `set ${limit}, or ${ask}`);
    }
    if (most.storage !== undefined && use.storage === undefined && former.storage !== undefined) {
      const found = `no size, with a limit of ${limits.storage ?? ""} for team ${team.name}`;
      const left = Math.max(0, most.storage - others.storage);
      const size = fittingSize(left / topic.partitions);
      const room = `${topic.partitions} partitions, ${humanBytes(left)} left`;
      const remedy =
        size === undefined ? `take fewer partitions, or ${ask}: ${room}` : `set it, such as ${size}: ${room}`;
      const said = { found, expected: "a retentionBytes", remedy };
      problems.push(refusal("team-topic-unbounded", ["topics", topic.name, "retentionBytes"], said));
    }
    const grows = (use.storage ?? 0) > (former.storage ?? Number.POSITIVE_INFINITY);
    const storage = (use.storage ?? 0) + (grows ? others : used).storage;
    if (most.storage !== undefined && storage > most.storage) {
      const found = `${humanBytes(storage)} of team ${team.name} with this topic`;
      check("retentionBytes", grows, used.storage <= most.storage, found, limits.storage ?? "", `set less, or ${ask}`);
    }
    // What is refused stays as it was, and leaves the others their share.
    const stands = problems.some(({ severity }) => severity === "error") ? former : use;
    for (const key of ["partitions", "storage"] as const) {
      const counts = Math.max(stands[key] ?? 0, kept[key]);
      used[key] += counts;
      taken[key] = others[key] + counts;
    }
    return problems;
  });
}
