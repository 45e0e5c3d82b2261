/**
 * Applies the plans of several teams to Kafka in one reconcile. If the brokers reject an item, it is left unchanged and
 * the rest is still applied.
 */

import { passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { describeError, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { defaultMinInSyncReplicas } from "../../../kafka/topicSettings.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import type { LossApproval } from "../../topics/approvals.ts";
import { formatReconcileAction } from "../../topics/job/format.ts";
import type { ReconcileAction, TopicAction } from "../../topics/job/plan.ts";
import { type ReconcileReport, reconcileCluster } from "../../topics/job/reconcile.ts";
import type { Team } from "../request/owner.ts";
import { type RequestProblem, requestProblem } from "../request/problem.ts";
import { applyCrossTeamAcls, type CrossTeamAcl } from "./crossTeamAcls.ts";
import { findKeptSizeLimits, keptRecordsProblem } from "./keptRecords.ts";
import type { TeamServiceAccounts } from "./plan.ts";

export interface DesiredTeamState {
  readonly team: Team;
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
  /** The team's ServiceAccount principals. Defaults to none. */
  readonly accounts?: TeamServiceAccounts;
  readonly lent: readonly CrossTeamAcl[];
  /** The topics that the team no longer requests. */
  readonly left: readonly string[];
  /** The passwords, keyed by login name. */
  readonly passwords: ReadonlyMap<string, string>;
}

export interface TeamApplyOptions {
  readonly brokerEndpoint: KafkaClusterClientOptions;
  readonly clusterId: string | undefined;
  /**
   * Returns the only losses of records that may happen. It is called again after a change, to record which approvals
   * were used. If it is omitted, every loss is allowed.
   */
  readonly approveLosses?: () => Promise<readonly LossApproval[]>;
  /** If true, no change may lose records. */
  readonly unattended?: boolean;
  /** The contact for changes that a team cannot make itself. */
  readonly contact: string | null;
  readonly say: (line: string) => void;
}

export interface TeamApplyResult {
  /** The items that were rejected or that keep more records than requested, keyed by team name. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
  /** The topics that are no longer requested but still exist. */
  readonly others: ReadonlySet<string>;
  /** The `retention.bytes` of each topic whose size limit in Kafka stays higher than requested. */
  readonly keptSizeLimits?: ReadonlyMap<string, string>;
  /** The error that stopped the run. It may mention an item of any team in the batch. */
  readonly failure?: string | undefined;
}

const TIMEOUT_MS = 60_000;
/** One round is needed for each kind of rejection that the next attempt can reveal. */
const MAX_ROUNDS = 5;

type RefusedAction = Extract<TopicAction, { kind: "refuse" }>;

export async function applyTeamChanges(
  cluster: KafkaClusterClient,
  teams: readonly DesiredTeamState[],
  options: TeamApplyOptions,
): Promise<TeamApplyResult> {
  const problems = new Map(teams.map(({ team }) => [team.name, [] as RequestProblem[]]));
  const items = indexItemsBySubject(teams);
  let [topics, users] = [teams.flatMap((state) => state.topics), teams.flatMap((state) => state.users)];
  let others: ReadonlySet<string> = new Set();
  const retry = () => ({ deadline: Date.now() + TIMEOUT_MS, say: () => undefined });
  const approve = async () =>
    options.approveLosses && retryUntilDeadline("the edited topics", retry(), options.approveLosses);
  try {
    let approvals = await approve();
    for (let round = 0; round < MAX_ROUNDS; round += 1) {
      const report = await reconcileQuietly(cluster, teams, { topics, users }, options, approvals);
      others = new Set(report.plan.unmanaged);
      for (const action of listAppliedActions(report)) {
        const team = items.get(actionSubject(action))?.team;
        options.say(`${team === undefined ? "" : `${team}: `}${formatReconcileAction(action)}`);
      }
      if (approvals?.length) approvals = await approve();
      if (["applied", "unchanged", "drift"].includes(report.outcome)) {
        for (const loss of report.unapproved ?? [])
          problems.get(items.get(loss.topic)?.team ?? "")?.push(keptRecordsProblem(loss, options.contact));
        const [failed] = await applyCrossTeamAcls(
          cluster,
          teams.flatMap(({ lent }) => lent),
          retry(),
        );
        const keptSizeLimits = findKeptSizeLimits(report.unapproved ?? []);
        return { problems, others, keptSizeLimits, failure: failed && `${failed.topic}: ${failed.message}` };
      }
      const refusals = report.plan.actions.filter((action): action is RefusedAction => action.kind === "refuse");
      const existingFactors = new Map(
        refusals.flatMap(({ topic, field, found }) =>
          field === "replication.factor" ? [[topic, Number(found)] as const] : [],
        ),
      );
      const refused = new Set<string>();
      const refuse = (subject: string, problem: (at: readonly string[]) => RequestProblem): void => {
        const item = items.get(subject);
        if (item === undefined) return;
        problems.get(item.team)?.push(problem(item.at));
        refused.add(item.subject);
      };
      for (const action of refusals)
        if (action.field !== "replication.factor") refuse(action.topic, () => problemFromPlan(action, options.contact));
      for (const { topic, message } of report.failures) refuse(topic, (at) => problemFromBroker(at, message));
      // Somebody changed the topic just after its edit was approved. The next round no longer has that approval.
      const isOutdated = report.unapproved?.some(({ isRefused }) => isRefused);
      if (refused.size + existingFactors.size === 0 && !isOutdated) return { problems, others, failure: report.reason };
      topics = topics
        .filter(({ name }) => !refused.has(name))
        .map((topic) => withReplicationFactor(topic, existingFactors.get(topic.name)));
      users = users.filter(({ name }) => !refused.has(`user ${name}`));
    }
    return { problems, others, failure: "the brokers keep rejecting changes" };
  } catch (error) {
    return { problems, others, failure: describeError(error) };
  }
}

/** A topic or user of a team. */
interface TeamItem {
  readonly team: string;
  /** The path of the item in a request. */
  readonly at: readonly string[];
  /** The topic name, or `user <name>` for a user. */
  readonly subject: string;
}

/**
 * Indexes the items by the name that a reconcile failure uses for them. A user has one entry for each of its login
 * names.
 */
function indexItemsBySubject(teams: readonly DesiredTeamState[]): Map<string, TeamItem> {
  const items = new Map<string, TeamItem>();
  for (const {
    team: { name: team },
    topics,
    users,
  } of teams) {
    for (const { name } of topics) items.set(name, { team, at: ["topics", name], subject: name });
    for (const { name, accounts = [] } of users) {
      const item = { team, at: ["users", name.slice(team.length + 1)], subject: `user ${name}` };
      for (const login of [...passwordRotationUsernames(name), ...accounts]) items.set(`user ${login}`, item);
    }
  }
  return items;
}

const actionSubject = (action: ReconcileAction): string =>
  "login" in action ? `user ${action.login}` : "topic" in action ? action.topic : "";

/** A run that rejects some items still applies the others. */
function listAppliedActions({ plan, failures, waiting = [] }: ReconcileReport): ReconcileAction[] {
  const skipped = new Set([...failures.map(({ topic }) => topic), ...waiting.map(actionSubject)]);
  return plan.actions.filter((action) => action.kind !== "refuse" && !skipped.has(actionSubject(action)));
}

/** Keeps the replication factor of an existing topic, because teams cannot specify it. */
function withReplicationFactor(topic: TopicSpec, replicationFactor = topic.replicationFactor): TopicSpec {
  if (replicationFactor === topic.replicationFactor) return topic;
  const inSync = String(defaultMinInSyncReplicas(replicationFactor));
  return { ...topic, replicationFactor, config: { ...topic.config, "min.insync.replicas": inSync } };
}

function problemFromPlan(
  { topic, field, found, wanted, reason }: RefusedAction,
  contact: string | null,
): RequestProblem {
  if (field === "partitions") {
    const details = {
      found: String(wanted),
      expected: `${found} or more`,
      remedy: "keep the current number, because Kafka cannot remove partitions",
    };
    return requestProblem("topic-shrinks", ["topics", topic, "partitions"], details);
  }
  const [why = reason] = reason.split(";");
  const remedy = `${why}; ask ${contact ?? "the platform's owner"}`;
  return requestProblem("topic-loses-records", ["topics", topic], {
    found: `${field}=${wanted}`,
    expected: String(found),
    remedy,
  });
}

const problemFromBroker = (at: readonly string[], message: string): RequestProblem =>
  requestProblem("refused-by-brokers", at, {
    found: message,
    expected: "a value that the brokers accept",
    remedy: "correct it",
  });

/** Runs the `reconcile` command without printing its output. It reads only the topics of these teams. */
async function reconcileQuietly(
  cluster: KafkaClusterClient,
  teams: readonly DesiredTeamState[],
  { topics, users }: Pick<DesiredTeamState, "topics" | "users">,
  { brokerEndpoint, clusterId, unattended = false }: TeamApplyOptions,
  approvals: readonly LossApproval[] | undefined,
): Promise<ReconcileReport & { readonly reason: string }> {
  let report: ReconcileReport | undefined;
  const errors: string[] = [];
  const out: Reporter = {
    line: () => undefined,
    progress: () => undefined,
    error: (line) => errors.push(line),
    document: (value) => {
      report = value as ReconcileReport;
    },
    terminationMessage: errors,
  };
  const passwords = new Map(teams.flatMap((state) => [...state.passwords]));
  const collectAccounts = (key: keyof TeamServiceAccounts) => teams.flatMap(({ accounts }) => accounts?.[key] ?? []);
  const access = {
    users,
    passwords,
    kept: new Set(collectAccounts("kept")),
    owned: collectAccounts("owned"),
    brokerEndpoint,
  };
  const desired = { topics, access, brokerConfig: undefined, metadataVersion: undefined };
  const { brokers } = brokerEndpoint;
  const others = teams.flatMap(({ left }) => left);
  const options = {
    brokers,
    clusterId,
    unattended,
    approvals,
    others,
    check: false,
    wait: true,
    deadline: Date.now() + TIMEOUT_MS,
  };
  await reconcileCluster(cluster, desired, options, out);
  if (report === undefined) throw new Error("the reconcile run ended without a report");
  return { ...report, reason: errors.at(-1) ?? report.outcome };
}
