/** Brings Kafka to what was decided for some teams, in one reconcile: an item that brokers refuse is left as it is, and the rest goes on. */

import { namesOf } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { defaultMinInSync } from "../../../kafka/topicSettings.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { formatAction } from "../../topics/job/format.ts";
import type { Action, TopicAction } from "../../topics/job/plan.ts";
import { type ReconcileReport, reconcile } from "../../topics/job/reconcile.ts";
import type { Team } from "../request/owner.ts";
import { type RequestProblem, refusal } from "../request/problem.ts";
import type { OwnAccounts } from "./decide.ts";
import { type Lent, lend } from "./loans.ts";

export interface Wanted {
  readonly team: Team;
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
  /** Default none. */
  readonly accounts?: OwnAccounts;
  readonly lent: readonly Lent[];
  /** Topics that the team no longer asks for. */
  readonly left: readonly string[];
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

export interface Applied {
  /** What brokers don't take, by the name of the team. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
  /** Which of the topics that teams have left still exist. */
  readonly others: ReadonlySet<string>;
  /** Why the run did not come to its end. It may name an item of any of the teams. */
  readonly failure?: string | undefined;
}

const TIMEOUT = 60_000;
/** One for each kind of refusal that the next look may show. */
const MOST_ROUNDS = 5;

type Refusal = Extract<TopicAction, { kind: "refuse" }>;

export async function applyTo(cluster: Cluster, all: readonly Wanted[], options: ApplyOptions): Promise<Applied> {
  const problems = new Map(all.map(({ team }) => [team.name, [] as RequestProblem[]]));
  const items = itemsOf(all);
  let [topics, users] = [all.flatMap((one) => one.topics), all.flatMap((one) => one.users)];
  let others: ReadonlySet<string> = new Set();
  try {
    for (let round = 0; round < MOST_ROUNDS; round += 1) {
      const report = await reconciled(cluster, all, { topics, users }, options);
      others = new Set(report.plan.unmanaged);
      if (report.outcome === "applied")
        for (const action of report.plan.actions) {
          const team = items.get(subjectOf(action))?.team;
          options.say(`${team === undefined ? "" : `${team}: `}${formatAction(action)}`);
        }
      if (["applied", "unchanged", "drift"].includes(report.outcome)) {
        const retry = { deadline: Date.now() + TIMEOUT, say: () => undefined };
        const [failed] = await lend(
          cluster,
          all.flatMap(({ lent }) => lent),
          retry,
        );
        return { problems, others, failure: failed && `${failed.topic}: ${failed.message}` };
      }
      const refusals = report.plan.actions.filter((action): action is Refusal => action.kind === "refuse");
      const copies = new Map(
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
      for (const one of refusals)
        if (one.field !== "replication.factor") refuse(one.topic, () => ofPlan(one, options.contact));
      for (const { topic, message } of report.failures) refuse(topic, (at) => ofBroker(at, message));
      if (refused.size + copies.size === 0) return { problems, others, failure: report.reason };
      topics = topics
        .filter(({ name }) => !refused.has(name))
        .map((topic) => withCopies(topic, copies.get(topic.name)));
      users = users.filter(({ name }) => !refused.has(`user ${name}`));
    }
    return { problems, others, failure: "the brokers go on refusing changes" };
  } catch (error) {
    return { problems, others, failure: explain(error) };
  }
}

/** A topic or user of a team. */
interface Item {
  readonly team: string;
  /** Where it stands in a request. */
  readonly at: readonly string[];
  /** The topic's name, or `user` and the user's. */
  readonly subject: string;
}

/** By what a failure of the reconcile calls them: a user has an entry for each of its logins. */
function itemsOf(all: readonly Wanted[]): Map<string, Item> {
  const items = new Map<string, Item>();
  for (const {
    team: { name: team },
    topics,
    users,
  } of all) {
    for (const { name } of topics) items.set(name, { team, at: ["topics", name], subject: name });
    for (const { name, accounts = [] } of users) {
      const item = { team, at: ["users", name.slice(team.length + 1)], subject: `user ${name}` };
      for (const login of [...namesOf(name), ...accounts]) items.set(`user ${login}`, item);
    }
  }
  return items;
}

const subjectOf = (action: Action): string =>
  "login" in action ? `user ${action.login}` : "topic" in action ? action.topic : "";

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

const ofBroker = (at: readonly string[], message: string): RequestProblem =>
  refusal("refused-by-brokers", at, { found: message, expected: "what brokers accept", remedy: "correct it" });

/** A run of the role `reconcile` without its words. It reads no topics but those of these teams. */
async function reconciled(
  cluster: Cluster,
  all: readonly Wanted[],
  { topics, users }: Pick<Wanted, "topics" | "users">,
  { brokerEndpoint, clusterId, unattended }: ApplyOptions,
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
  const passwords = new Map(all.flatMap((one) => [...one.passwords]));
  const ofAccounts = (key: keyof OwnAccounts) => all.flatMap(({ accounts }) => accounts?.[key] ?? []);
  const access = { users, passwords, kept: new Set(ofAccounts("kept")), owned: ofAccounts("owned"), brokerEndpoint };
  const desired = { topics, access, brokerConfig: undefined, metadataVersion: undefined };
  const { brokers } = brokerEndpoint;
  const others = all.flatMap(({ left }) => left);
  const how = { brokers, clusterId, unattended, others, check: false, wait: true, deadline: Date.now() + TIMEOUT };
  await reconcile(cluster, desired, how, out);
  if (report === undefined) throw new Error("the run ended without a report");
  return { ...report, reason: errors.at(-1) ?? report.outcome };
}
