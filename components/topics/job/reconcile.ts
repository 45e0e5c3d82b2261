/** The role `reconcile`: looks, plans, rehearses, applies, and looks again where somebody else changed things meanwhile. */
import { setTimeout as sleep } from "node:timers/promises";
import { namesOf } from "../../../kafka/access/logins.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import type { Failure } from "../../../kafka/client/outcome.ts";
import { backOff, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { count } from "../../../kafka/values/words.ts";
import { clusterMismatch } from "../../rollout/preflight/clusterIdentity.ts";
import { applyReplicationFactors, blocker } from "../../rollout/reassign/replicationFactor.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { applyAccess } from "../../users/job/apply.ts";
import { changesOfAccess, type DesiredAccess } from "../../users/job/changes.ts";
import { awaitCredentials } from "../../users/job/credentialPropagation.ts";
import type { AccessPlan } from "../../users/job/plan.ts";
import { apply, rehearse, total } from "./apply.ts";
import { alterBrokerConfig, changesOfBrokerConfig } from "./applyBrokerConfig.ts";
import type { ConfigChange } from "./configChange.ts";
import { changesOfFeatures, raiseFeatures } from "./features.ts";
import { formatAction, formatSummary } from "./format.ts";
import { awaitLeaders } from "./leaders.ts";
import { type Observation, observe } from "./observe.ts";
import { INTERNAL, inStages, internalTopics, MIN_ISR } from "./order.ts";
import { type Action, type FeatureChange, type Plan, planTopics } from "./plan.ts";
import { REMOTE_LOG_METADATA, replicaWarning, tieredReplicas, withoutSizeLimit } from "./remoteLogMetadata.ts";
import { share } from "./unattended.ts";

/** What the cluster should hold. */
export interface Desired {
  readonly topics: readonly TopicSpec[];
  /** Cluster-wide configuration of the brokers; left alone where it is undefined. */
  readonly brokerConfig: Readonly<Record<string, string>> | undefined;
  /** Level of `metadata.version` to finalise, with the features that belong to it; left alone where it is undefined. */
  readonly metadataVersion: string | undefined;
  /** Users with their rights and limits; left alone where it is undefined. */
  readonly access?: DesiredAccess | undefined;
}

/** That replicas may be added and taken away. */
export interface ReplicationOptions {
  /** Replication factor of Kafka's internal topics; those of declared topics are declared. */
  readonly internal: number;
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** Whether to check first that all brokers are up and have room, and that the throttle is high enough. */
  readonly room: boolean;
  /** The share of each volume that new replicas must leave free; default 0.1. */
  readonly keepFree?: number | undefined;
  /** The replication factor of `__remote_log_metadata`; default `internal`, or that of a tiered topic if it is higher. */
  readonly remoteLogMetadata?: number | undefined;
}

export interface ReconcileOptions {
  readonly brokers: readonly string[];
  /** The stack's own `cluster.id`: no other cluster is touched. Default: whichever answers. */
  readonly clusterId?: string | undefined;
  /** Only report; the exit code tells of drift. */
  readonly check: boolean;
  /** Nobody looks at this run: what unattended.ts names is left to one that somebody asks for; the exit code tells of drift. */
  readonly unattended: boolean;
  /** Wait until every broker shows the new partitions with leaders, and lets new logins in. */
  readonly wait: boolean;
  /** Default: another replication factor is refused. */
  readonly replication?: ReplicationOptions | undefined;
  /** Default: a topic that is compacted stays so. */
  readonly endOfCompaction?: boolean;
  /** The only topics to look for beside those that are declared. Default: all are listed. */
  readonly others?: readonly string[];
  /** The time until then is allowed anew whenever brokers have got through a part of a long plan. */
  readonly deadline: number;
}

/** The document of `--json`. */
export interface ReconcileReport {
  readonly outcome: "applied" | "unchanged" | "drift" | "refused" | "failed";
  readonly plan: Plan;
  /** What the brokers did not accept; nothing was changed where the rehearsal found them. */
  readonly failures: readonly Failure[];
  readonly milliseconds: number;
}

/** Brokers join one by one; a topic may need more of them than are there yet, but a stack can also ask for too many. */
const BROKERS_JOIN_MS = 60_000;

/** An `up` that follows waits for nobody: a scheduled run that waited would undo what it changes. */
const STALE_MS = 20_000;

const NO_PLAN: Plan = { actions: [], unchanged: 0, unmanaged: [] };

const CODES: Record<ReconcileReport["outcome"], ExitCode> = {
  applied: EXIT.ok,
  unchanged: EXIT.ok,
  drift: EXIT.drift,
  refused: EXIT.refused,
  failed: EXIT.failed,
};

/**
 * Brings the cluster to what is desired: the configuration of its brokers, topics and users, then its features.
 * @returns the exit code; lines and report are on `out`
 * @throws the last error where the cluster gives no answer until the deadline
 */
export async function reconcile(
  cluster: Cluster,
  desired: Desired,
  options: ReconcileOptions,
  out: Output,
): Promise<ExitCode> {
  const start = Date.now();
  const retry = { deadline: options.deadline, say: out.progress };
  const { topics, brokerConfig, metadataVersion, access } = desired;
  const { replication } = options;
  // A run that nobody looks at leaves to an `up` what that one refuses.
  const allowed = {
    movesReplicas: replication !== undefined,
    endOfCompaction: options.unattended || (options.endOfCompaction ?? false),
    lessRetention: options.unattended,
    sizeLimit: brokerConfig?.["log.retention.bytes"],
  };
  // Only the run that configures the brokers looks after the index of tiered storage. A team's run has no rights on it.
  const ownTopics = replication ? INTERNAL : brokerConfig === undefined ? [] : [REMOTE_LOG_METADATA];
  const described = new Set([...topics.map((spec) => spec.name), ...ownTopics]);
  const look = () =>
    retryUntil(`brokers at ${options.brokers.join(",")}`, retry, () => observe(cluster, described, options.others));
  const asked = !options.check && !options.unattended;
  const ofCluster = (brokers: Observation["brokers"]) =>
    retryUntil("configuration of the cluster", retry, async () => ({
      features: metadataVersion === undefined ? [] : await changesOfFeatures(cluster, metadataVersion),
      configs: brokerConfig === undefined ? [] : await changesOfBrokerConfig(cluster, brokerConfig, brokers, asked),
      users: access === undefined ? undefined : await changesOfAccess(cluster, access),
    }));
  const end = (outcome: ReconcileReport["outcome"], plan: Plan, line: string, failures: readonly Failure[] = []) => {
    for (const { topic, message } of failures) out.error(`x ${topic}  ${message}`);
    const milliseconds = Date.now() - start;
    const say = CODES[outcome] === EXIT.ok ? out.line : out.error;
    say(`${line} (${milliseconds} ms)`);
    out.document({ outcome, plan, failures, milliseconds } satisfies ReconcileReport);
    return CODES[outcome];
  };

  const { brokers, clusterId = null } = options;
  const strange = await retryUntil(`brokers at ${brokers.join(",")}`, retry, () =>
    clusterMismatch(cluster, { clusterId, voters: [] }),
  );
  if (strange !== undefined) {
    const line = `refused: ${strange}; nothing of Kafka was changed. Then run the other stack's \`up --refresh\``;
    return end("refused", NO_PLAN, line);
  }
  for (let round = 0; ; round += 1) {
    let seen = await look();
    if (options.unattended && round === 0 && Date.now() - start > STALE_MS) {
      const line = "failed: brokers took so long to answer that something else may be declared by now";
      return end("failed", NO_PLAN, `${line}; the next run sees to it`);
    }
    const { features, configs, users } = await ofCluster(seen.brokers);
    const internal = internalSpecs(seen, desired, options);
    const warning = replication || brokerConfig === undefined ? undefined : replicaWarning(seen.topics, topics);
    if (warning !== undefined && round === 0) out.line(warning);
    const planned = planTopics([...topics, ...internal], seen.topics, allowed);
    const whole = withAccess(withCluster(planned, features, configs), users);
    const { scheduled, left } = options.unattended ? share(whole.actions) : { scheduled: whole.actions, left: [] };
    const plan = { ...whole, actions: scheduled };
    for (const action of left) out.error(`${formatAction(action)}; left to the Job of an \`up\``);
    const done = (outcome: "applied" | "unchanged", line: string) =>
      left.length === 0
        ? end(outcome, plan, line)
        : end("drift", plan, `drift: ${count(left.length, "change")} left to the Job of an \`up\`; ${line}`);
    for (const action of plan.actions) {
      const say = action.kind === "refuse" || options.check ? out.error : out.line;
      say(formatAction(action));
    }
    for (const line of formatSummary(plan)) out.line(line);
    // Whoever is to be shut out does not stay because somebody has changed a topic.
    const endWithLocks = async (outcome: "refused" | "failed", why: string, failures: readonly Failure[] = []) => {
      const actions = options.check || !access ? [] : plan.actions.filter(ofThoseWhoGo(access));
      if (!access || actions.length === 0) return end(outcome, plan, `${why}; nothing was changed`, failures);
      const locked = await applyAccess(cluster, { actions }, access, retry);
      const line = `${why}; users that are to go were shut out, and nothing else was changed`;
      return end(outcome, plan, line, [...failures, ...locked.failures]);
    };
    const refused = plan.actions.filter((action) => action.kind === "refuse");
    if (refused.length > 0) return endWithLocks("refused", `refused: ${count(refused.length, "change")}`);
    if (plan.actions.length === 0) {
      const declared = [count(topics.length, "topic"), ...(access ? [count(access.users.length, "user")] : [])];
      return done("unchanged", `no drift: ${declared.join(" and ")} as declared`);
    }
    if (options.check)
      return end("drift", plan, `drift: ${count(plan.actions.length, "change")} needed; nothing was changed`);

    seen = await enoughBrokers(seen, plan, look, retry);
    const wanted = new Map(
      plan.actions.flatMap((one) => (one.kind === "replicationFactor" ? [[one.topic, one.to] as const] : [])),
    );
    const unfit = await retryUntil("an answer about replicas", retry, () =>
      blocker(cluster, wanted, replication?.room ?? true, replication),
    );
    if (unfit !== undefined) return endWithLocks("refused", `refused: ${unfit}`);
    const configure = (actions: readonly Action[], validateOnly: boolean) =>
      alterBrokerConfig(cluster, configsOf(actions), seen.brokers, retry, validateOnly);
    const rehearsal = total([await configure(plan.actions, true), await rehearse(cluster, plan, retry)]);
    if (rehearsal.failures.length > 0) {
      const why = `failed: the brokers do not accept ${count(rehearsal.failures.length, "change")}`;
      return endWithLocks("failed", why, rehearsal.failures);
    }
    const progress = (line: string): void => {
      retry.deadline = Date.now() + options.deadline - start;
      out.progress(line);
    };
    const execute = async (actions: readonly Action[]) =>
      total([
        await configure(actions, false),
        await apply(cluster, { ...plan, actions }, retry, progress),
        ...(access ? [await applyAccess(cluster, { actions }, access, retry)] : []),
      ]);
    const { before, after } = inStages(plan.actions, seen.topics);
    let applied = rehearsal.raced ? rehearsal : await execute(before);
    const isDone = () => applied.failures.length === 0 && !applied.raced;
    if (isDone() && options.wait) await awaitLeaders(cluster, plan, seen.brokers, retry);
    if (isDone() && wanted.size + after.length > 0) {
      const asTheyAre = replication?.room === false;
      await applyReplicationFactors(cluster, wanted, { retry, throttle: replication?.throttle, asTheyAre });
      applied = await execute(after);
    }
    if (applied.failures.length > 0) {
      const line = `failed: ${applied.failures.length} of ${count(plan.actions.length, "change")}`;
      return end("failed", plan, line, applied.failures);
    }
    if (isDone() && options.wait && access) await awaitCredentials(plan, access, retry);
    const raised = isDone() ? await raiseFeatures(cluster, featuresOf(plan.actions), retry) : applied;
    if (raised.failures.length > 0) {
      return end("failed", plan, "failed: features of the cluster; everything else is as declared", raised.failures);
    }
    if (!applied.raced) return done("applied", `applied: ${count(plan.actions.length, "change")}`);
    if (Date.now() > retry.deadline)
      return end("failed", plan, "failed: topics kept changing while they were reconciled");
    out.progress("topics changed meanwhile; looking again");
    await sleep(backOff(round));
  }
}

/** Kafka's own topics as this run wants them. */
function internalSpecs(
  seen: Observation,
  { topics, brokerConfig }: Desired,
  { replication, check }: ReconcileOptions,
): TopicSpec[] {
  if (!replication) return brokerConfig === undefined ? [] : withoutSizeLimit(seen.topics, check);
  const { internal, remoteLogMetadata = Math.max(internal, tieredReplicas(topics)) } = replication;
  return internalTopics(seen.topics, internal, brokerConfig?.[MIN_ISR], remoteLogMetadata);
}

const featuresOf = (actions: readonly Action[]): FeatureChange[] =>
  actions.flatMap((action) => (action.kind === "finalise" ? action.features : []));
const configsOf = (actions: readonly Action[]): ConfigChange[] =>
  actions.flatMap((action) => (action.kind === "configure" ? action.changes : []));

/** Those that stay may need what the rest of the plan makes. */
function ofThoseWhoGo({ users }: DesiredAccess): (action: Action) => boolean {
  const present = users.filter(({ state }) => state === "present");
  const stay = new Set(present.flatMap(({ name, accounts = [] }) => [...namesOf(name), ...accounts]));
  return (action) => "login" in action && !stay.has(action.login);
}

const withCluster = (plan: Plan, features: readonly FeatureChange[], changes: readonly ConfigChange[]): Plan => ({
  ...plan,
  actions: [
    ...(features.length > 0 ? [{ kind: "finalise", features } as const] : []),
    ...(changes.length > 0 ? [{ kind: "configure", changes } as const] : []),
    ...plan.actions,
  ],
});

const withAccess = (plan: Plan, users: AccessPlan | undefined): Plan =>
  users === undefined
    ? plan
    : {
        ...plan,
        actions: [...plan.actions, ...users.actions],
        unchanged: plan.unchanged + users.unchanged,
        unmanagedUsers: users.unmanaged,
        deniedUsers: users.denied,
      };

/** Waits, within bounds, for as many brokers as the widest topic is to have replicas; the brokers say so if they stay too few. */
async function enoughBrokers(
  first: Observation,
  plan: Plan,
  look: () => Promise<Observation>,
  retry: RetryOptions,
): Promise<Observation> {
  const needed = Math.max(
    0,
    ...plan.actions.map((action) => {
      if (action.kind === "replicationFactor") return action.to;
      return action.kind === "create" || action.kind === "recreate" ? action.spec.replicationFactor : 0;
    }),
  );
  const deadline = Math.min(retry.deadline, Date.now() + BROKERS_JOIN_MS);
  let seen = first;
  for (let round = 0; seen.brokers.length < needed && Date.now() < deadline; round += 1) {
    if (round % 4 === 0) retry.say(`waiting for ${needed} brokers (${seen.brokers.length} there)`);
    await sleep(backOff(round));
    seen = await look();
  }
  return seen;
}
