/** Brings Kafka to what was decided for a team, item by item: what brokers refuse is left as it is, and the rest goes on. */

import { userOf } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { defaultMinInSync } from "../../../kafka/topicSettings.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { formatAction } from "../../topics/job/format.ts";
import type { TopicAction } from "../../topics/job/plan.ts";
import { type ReconcileReport, reconcile } from "../../topics/job/reconcile.ts";
import type { Team } from "../request/owner.ts";
import { type RequestProblem, refusal } from "../request/problem.ts";
import type { Outcome } from "./answer.ts";
import type { OwnAccounts } from "./decide.ts";
import { type Lent, lend } from "./loans.ts";

export interface Wanted {
  readonly team: Team;
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
  /** Default none. */
  readonly accounts?: OwnAccounts;
  readonly lent: readonly Lent[];
  /** By name to log in with. */
  readonly passwords: ReadonlyMap<string, string>;
}

export interface ApplyOptions {
  readonly brokerEndpoint: ClusterOptions;
  readonly clusterId: string | undefined;
  /** Nobody has asked for anything new: what costs records is left to the next change. */
  readonly unattended: boolean;
  /** Whom to ask about what a team can't change. */
  readonly contact: string | null;
  readonly say: (line: string) => void;
}

export interface Applied extends Outcome {
  /** All topics of the cluster that were not wanted here. */
  readonly others: ReadonlySet<string>;
}

const TIMEOUT = 60_000;
/** One for each kind of refusal that the next look may show. */
const MOST_ROUNDS = 5;

type Refusal = Extract<TopicAction, { kind: "refuse" }>;

export async function applyTo(cluster: Cluster, wanted: Wanted, options: ApplyOptions): Promise<Applied> {
  const problems: RequestProblem[] = [];
  let { topics, users } = wanted;
  let others: ReadonlySet<string> = new Set();
  try {
    for (let round = 0; round < MOST_ROUNDS; round += 1) {
      const report = await reconciled(cluster, { ...wanted, topics, users }, options);
      others = new Set(report.plan.unmanaged);
      if (["applied", "unchanged", "drift"].includes(report.outcome)) {
        const retry = { deadline: Date.now() + TIMEOUT, say: () => undefined };
        const [failed] = await lend(cluster, wanted.lent, retry);
        return { problems, others, failure: failed && `${failed.topic}: ${failed.message}` };
      }
      const refusals = report.plan.actions.filter((action): action is Refusal => action.kind === "refuse");
      const copies = new Map(
        refusals.flatMap(({ topic, field, found }) =>
          field === "replication.factor" ? [[topic, Number(found)] as const] : [],
        ),
      );
      const found = [
        ...refusals.filter(({ field }) => field !== "replication.factor").map((one) => ofPlan(one, options.contact)),
        ...report.failures.map(({ topic, message }) => ofBroker(wanted.team, topic, message)),
      ];
      if (found.length + copies.size === 0) return { problems, others, failure: report.reason };
      problems.push(...found);
      const isRefused = (map: string, name: string) => found.some(({ at }) => at[0] === map && at[1] === name);
      topics = topics
        .filter(({ name }) => !isRefused("topics", name))
        .map((topic) => withCopies(topic, copies.get(topic.name)));
      users = users.filter(({ name }) => !isRefused("users", name.slice(wanted.team.name.length + 1)));
    }
    return { problems, others, failure: "the brokers go on refusing changes" };
  } catch (error) {
    return { problems, others, failure: explain(error) };
  }
}

/** Teams don't say how many copies there are: a topic that was made with another number keeps it. */
function withCopies(topic: TopicSpec, replicationFactor = topic.replicationFactor): TopicSpec {
  if (replicationFactor === topic.replicationFactor) return topic;
  const inSync = String(defaultMinInSync(replicationFactor));
  return { ...topic, replicationFactor, config: { ...topic.config, "min.insync.replicas": inSync } };
}

function ofPlan({ topic, field, found, wanted, reason }: Refusal, contact: string | null): RequestProblem {
  if (field === "partitions") {
    const said = { found: String(wanted), expected: `${found} or more`, remedy: "Kafka can't take partitions away" };
    return refusal("topic-shrinks", ["topics", topic, "partitions"], said);
  }
  const [why = reason] = reason.split(";");
  const remedy = `${why}; ask ${contact ?? "the platform's owner"}`;
  return refusal("topic-loses-records", ["topics", topic], {
    found: `${field}=${wanted}`,
    expected: String(found),
    remedy,
  });
}

function ofBroker({ name: team }: Team, what: string, message: string): RequestProblem {
  const [, login] = /^user (.+)$/.exec(what) ?? [];
  const at = login === undefined ? ["topics", what] : ["users", userOf(login).slice(team.length + 1)];
  return refusal("refused-by-brokers", at, { found: message, expected: "what brokers accept", remedy: "correct it" });
}

/** A run of the role `reconcile` without its words, but for what it changes. */
async function reconciled(
  cluster: Cluster,
  { team, topics, users, passwords, accounts = { owned: [], kept: [] } }: Wanted,
  { brokerEndpoint, clusterId, unattended, say }: ApplyOptions,
): Promise<ReconcileReport & { readonly reason: string }> {
  let report: ReconcileReport | undefined;
  const errors: string[] = [];
  const out: Output = {
    line: () => undefined,
    progress: () => undefined,
    error: (line) => errors.push(line),
    document: (value) => {
      report = value as ReconcileReport;
    },
    terminationMessage: errors,
  };
  const access = { users, passwords, kept: new Set(accounts.kept), owned: accounts.owned, brokerEndpoint };
  const desired = { topics, access, brokerConfig: undefined, metadataVersion: undefined };
  const { brokers } = brokerEndpoint;
  const how = { brokers, clusterId, unattended, check: false, wait: true, deadline: Date.now() + TIMEOUT };
  await reconcile(cluster, desired, how, out);
  if (report === undefined) throw new Error("the run ended without a report");
  if (report.outcome === "applied")
    for (const action of report.plan.actions) say(`${team.name}: ${formatAction(action)}`);
  return { ...report, reason: errors.at(-1) ?? report.outcome };
}
