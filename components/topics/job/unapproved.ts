/**
 * Pure functions that remove every loss of records from a plan unless it is approved. Somebody who raised a retention by
 * hand had a reason, and must not lose the records to a deployment that never mentioned them.
 */
import { startsDeletingCompactedRecords } from "../../../kafka/cleanupPolicy.ts";
import type { LossApproval } from "../approvals.ts";
import {
  describeDeletion,
  describeRecreation,
  findDefaultLosses,
  findTopicConfigLosses,
  INHERITED_CONFIGS,
  retentionDefaults,
  subjectOfLoss,
  type TopicConfig,
  type TopicConfigLoss,
  UNDECLARED_TOPICS,
} from "../losses.ts";
import type { ConfigChange } from "./configChange.ts";
import { suggestsPreexistingTopic } from "./dataLoss.ts";
import type { ActualTopic, ReconcileAction } from "./plan.ts";

/** A change that was not made, because it deletes records and has no approval. */
export interface UnapprovedLoss {
  /** The topic's name, or {@link UNDECLARED_TOPICS} for a default of the brokers. */
  readonly topic: string;
  /** A topic config, `partitions` for a recreation, or `state` for a deletion. */
  readonly key: string;
  readonly found: string;
  readonly wanted: string;
  /** The line that would approve the change. */
  readonly loss: string;
  /**
   * Whether the run must fail. That is so if the plan listed the change with another value than Kafka has, or if the
   * topic has too many partitions. Otherwise Kafka only keeps more records than declared.
   */
  readonly isRefused: boolean;
  readonly endsCompaction?: boolean;
}

export interface ApprovalCheck {
  readonly approvals: readonly LossApproval[];
  readonly topics: ReadonlyMap<string, ActualTopic>;
  /** The values that topics inherit from the brokers now. */
  readonly defaults: TopicConfig;
  /** If true, a topic that somebody else created gets none of its configs while one of them is unapproved. */
  readonly keepsForeignTopics: boolean;
}

export interface ApprovedActions {
  readonly actions: readonly ReconcileAction[];
  readonly unapproved: readonly UnapprovedLoss[];
}

const TOPIC_KEY_BY_PROPERTY = new Map(Object.entries(INHERITED_CONFIGS).map(([key, [property]]) => [property, key]));

/** Returns the topic config whose default a change of the brokers sets, if that config decides which records are kept. */
export const inheritedKeyOf = ({ key }: ConfigChange): string | undefined => TOPIC_KEY_BY_PROPERTY.get(key);

/** Whether a change of the brokers' configs may delete records. An unset value comes from a file, so it is unknown. */
export function mayLowerDefault(change: ConfigChange): boolean {
  const key = inheritedKeyOf(change);
  if (key === undefined) return false;
  if (change.from === null) return Number(change.to) !== -1;
  const before = { ...retentionDefaults(new Map()), [key]: change.from };
  return findDefaultLosses(before, defaultsAfter(before, [change])).length > 0;
}

/** A value that is set on single brokers overrides the cluster's default, so the higher of the two limits counts. */
function inheritedConfig(defaults: TopicConfig, onOneBroker: TopicConfig = {}): TopicConfig {
  const higher = findDefaultLosses({ ...defaults, ...onOneBroker }, defaults).map(({ key }) => key);
  return { ...defaults, ...Object.fromEntries(Object.entries(onOneBroker).filter(([key]) => higher.includes(key))) };
}

export function withChanges(config: TopicConfig, changes: readonly ConfigChange[]): TopicConfig {
  const entries = new Map<string, string | null>([
    ...Object.entries(config),
    ...changes.map(({ key, to }) => [key, to] as const),
  ]);
  return Object.fromEntries([...entries].filter((entry): entry is [string, string] => entry[1] !== null));
}

const defaultsAfter = (defaults: TopicConfig, changes: readonly ConfigChange[]): TopicConfig =>
  withChanges(
    defaults,
    changes.flatMap((change) => {
      const key = inheritedKeyOf(change);
      return key === undefined ? [] : [{ ...change, key, to: change.to ?? INHERITED_CONFIGS[key]?.[1] ?? null }];
    }),
  );

/** The changes to the configs of one topic, or to the defaults of the brokers. */
interface ConfigEdit {
  readonly topic: string;
  readonly changes: readonly ConfigChange[];
  readonly before: TopicConfig;
  readonly after: (changes: readonly ConfigChange[]) => TopicConfig;
  readonly keyOf: (change: ConfigChange) => string | undefined;
  readonly findLosses: (before: TopicConfig, after: TopicConfig) => TopicConfigLoss[];
}

class Approvals {
  readonly #byLine: ReadonlyMap<string, LossApproval>;
  readonly #subjects: ReadonlySet<string>;
  readonly #topics: ApprovalCheck["topics"];

  constructor({ approvals, topics }: ApprovalCheck) {
    this.#byLine = new Map(approvals.map((approval) => [approval.loss, approval]));
    this.#subjects = new Set(approvals.map(({ loss }) => subjectOfLoss(loss)));
    this.#topics = topics;
  }

  covers(topic: string, text: string): boolean {
    const approval = this.#byLine.get(`${topic}: ${text}`);
    return approval !== undefined && [undefined, this.#topics.get(topic)?.topicId].includes(approval.topicId);
  }

  mentions(loss: string): boolean {
    return this.#subjects.has(subjectOfLoss(loss));
  }
}

/**
 * Drops the changes whose loss is unapproved. The rest is then checked again, because it can mean something else without
 * them. For example, a short retention is harmless only together with the switch to compaction.
 */
function approveEdit(
  edit: ConfigEdit,
  approvals: Approvals,
): { readonly changes: readonly ConfigChange[]; readonly unapproved: readonly UnapprovedLoss[] } {
  const { topic, changes, before, keyOf } = edit;
  const after = edit.after(changes);
  const unapproved = edit
    .findLosses(before, after)
    // The loss from a lower default is checked once, with the change of the brokers.
    .filter(({ key, text }) => changes.some((change) => keyOf(change) === key) && !approvals.covers(topic, text))
    .map(({ key, text }): UnapprovedLoss => {
      const loss = `${topic}: ${text}`;
      return {
        topic,
        key,
        found: before[key] ?? "",
        wanted: after[key] ?? "false",
        loss,
        isRefused: approvals.mentions(loss),
        endsCompaction: topic !== UNDECLARED_TOPICS && startsDeletingCompactedRecords(before, after),
      };
    });
  if (unapproved.length === 0) return { changes, unapproved };
  const remaining = changes.filter((change) => !unapproved.some(({ key }) => key === keyOf(change)));
  return { changes: approveEdit({ ...edit, changes: remaining }, approvals).changes, unapproved };
}

function findUnapprovedDeletion(action: ReconcileAction, approvals: Approvals): UnapprovedLoss | undefined {
  if (action.kind !== "delete" && action.kind !== "recreate") return undefined;
  const { topic } = action;
  const [exact, conditional] =
    action.kind === "delete"
      ? [describeDeletion(true), describeDeletion(false)]
      : [
          describeRecreation(action.from, action.spec.partitions),
          describeRecreation(undefined, action.spec.partitions),
        ];
  if (approvals.covers(topic, exact) || approvals.covers(topic, conditional)) return undefined;
  const difference =
    action.kind === "delete"
      ? { key: "state", found: "present", wanted: "absent", isRefused: false }
      : { key: "partitions", found: String(action.from), wanted: String(action.spec.partitions), isRefused: true };
  return { topic, loss: `${topic}: ${exact}`, ...difference };
}

export function removeUnapprovedLosses(planned: readonly ReconcileAction[], check: ApprovalCheck): ApprovedActions {
  const { topics, defaults } = check;
  const approvals = new Approvals(check);
  const brokers = approveEdit(
    {
      topic: UNDECLARED_TOPICS,
      changes: planned.flatMap((action) => (action.kind === "configure" ? action.changes : [])),
      before: defaults,
      after: (changes) => defaultsAfter(defaults, changes),
      keyOf: inheritedKeyOf,
      findLosses: findDefaultLosses,
    },
    approvals,
  );
  const nextDefaults = defaultsAfter(defaults, brokers.changes);
  const unapproved = [...brokers.unapproved];
  const actions = planned.flatMap((action): ReconcileAction[] => {
    if (action.kind === "configure") return brokers.changes.length > 0 ? [{ ...action, changes: brokers.changes }] : [];
    if (action.kind !== "alter") {
      const deletion = findUnapprovedDeletion(action, approvals);
      if (deletion) unapproved.push(deletion);
      return deletion ? [] : [action];
    }
    const { config: own = {}, inherited } = topics.get(action.topic) ?? {};
    const result = approveEdit(
      {
        ...action,
        before: { ...inheritedConfig(defaults, inherited), ...own },
        after: (changes) => ({ ...nextDefaults, ...withChanges(own, changes) }),
        keyOf: ({ key }) => key,
        findLosses: findTopicConfigLosses,
      },
      approvals,
    );
    unapproved.push(...result.unapproved);
    // Any of these configs would make the topic look like one of the stack's, which a deployment checks less strictly.
    const isKeptWhole =
      check.keepsForeignTopics &&
      action.changes.some(suggestsPreexistingTopic) &&
      result.unapproved.some(({ key }) => key in own);
    return isKeptWhole || result.changes.length === 0 ? [] : [{ ...action, changes: result.changes }];
  });
  return { actions, unapproved };
}
