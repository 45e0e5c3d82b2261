/** The role `restore`: shows what it would bring back, and does it once that is confirmed. */

import type { ClientQuotaEntityTypeValue, ClientQuotaKeyValue } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { commitOffsets } from "../../../kafka/client/groupOffsets.ts";
import { knownOffsetsAt, LATEST, partitionsIn } from "../../../kafka/client/offsets.ts";
import type { Failure } from "../../../kafka/client/outcome.ts";
import { explain, explainCode, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { apply, rehearse } from "../../topics/job/apply.ts";
import { awaitLeaders } from "../../topics/job/leaders.ts";
import { observe } from "../../topics/job/observe.ts";
import { applyAccess } from "../../users/job/apply.ts";
import { BEGIN_ANEW, bringBack, standing } from "../schemas/bringBack.ts";
import type { RegistryContents } from "../schemas/contents.ts";
import type { Kind, QuotaEntry, Snapshot } from "./format.ts";
import { readCluster } from "./observe.ts";
import { formatRestore, planRestore, type RestorePlan, sizeOf } from "./plan.ts";
import { type Declared, targetOf } from "./target.ts";

export interface RestoreOptions {
  readonly id: string;
  readonly declared: Declared;
  readonly only: ReadonlySet<Kind>;
  /** Whether the plan is carried out. */
  readonly yes: boolean;
  readonly registry: RegistryContents | undefined;
  readonly retry: RetryOptions;
}

/** The document of `--json`. */
export interface RestoreReport {
  readonly outcome: "nothing" | "planned" | "restored" | "failed";
  readonly plan: RestorePlan;
  readonly failures: readonly Failure[];
}

/** @throws the last error where the cluster gives no answer */
export async function restore(
  cluster: Cluster,
  backup: Snapshot,
  { id, declared, only, yes, registry, retry }: RestoreOptions,
  out: Output,
): Promise<ExitCode> {
  const target = targetOf(backup, declared);
  const { plan, brokers } = await retryUntil("what the cluster holds", retry, async () => {
    // Without schemas in the backup nothing depends on the registry, which may be what is down.
    const isAsked = only.has("schemas") && (backup.schemas ?? []).length > 0;
    const schemas = registry && isAsked ? await standing(registry) : undefined;
    const snapshot = { ...(await readCluster(cluster)), schemas };
    const { topics, brokers } = await observe(cluster, new Set(target.topics.map(({ name }) => name)));
    const consumed = new Set(backup.groups.flatMap(({ offsets }) => Object.keys(offsets)));
    const ends = await readEnds(
      cluster,
      [...consumed].filter((name) => topics.has(name)),
    );
    return { plan: planRestore(backup, target, { snapshot, topics, ends }, only), brokers };
  });
  for (const line of formatRestore(plan)) out.line(line);
  for (const line of plan.left) out.line(`! ${line}`);
  const changes = count(sizeOf(plan), "change");
  const end = (outcome: RestoreReport["outcome"], line: string, failures: readonly Failure[] = []) => {
    for (const { topic, message } of failures) out.error(`x ${topic}  ${message}`);
    (outcome === "failed" ? out.error : out.line)(line);
    for (const line of plan.refused) out.error(`refused: schemas: ${line}`);
    if (plan.refused.length > 0) out.error(`records could not be read by these ids; ${BEGIN_ANEW}`);
    out.document({ outcome, plan, failures } satisfies RestoreReport);
    if (outcome === "failed") return EXIT.failed;
    return plan.refused.length > 0 ? EXIT.refused : EXIT.ok;
  };
  if (sizeOf(plan) === 0) return end("nothing", `nothing to restore from ${id}; ${plan.left.length} left as they are`);
  if (!yes) return end("planned", `plan: ${changes} from ${id}; nothing was changed. Again with --yes restores them`);

  const rehearsed = await rehearse(cluster, plan.topics, retry);
  if (rehearsed.failures.length > 0)
    return end("failed", "failed: the brokers do not accept this; nothing was changed", rehearsed.failures);
  const { failures } = await apply(cluster, plan.topics, retry);
  if (failures.length > 0) return end("failed", "failed: not all topics are there; run it again", failures);
  await awaitLeaders(cluster, plan.topics, brokers, retry);
  const actions = plan.rights.map(({ login, add }) => ({ kind: "rights", login, add, remove: [] }) as const);
  const rights = await applyAccess(cluster, { actions }, { passwords: new Map() }, retry);
  const others = [
    ...(await setSchemas(registry, plan, retry)),
    ...rights.failures,
    ...(await setLimits(cluster, plan.limits, retry)),
    ...(await restoreOffsets(cluster, plan, retry)),
  ];
  if (others.length > 0)
    return end("failed", `failed: ${others.length} of ${changes}; the others are restored`, others);
  return end("restored", `restored: ${changes} from ${id}`);
}

async function setSchemas(
  registry: RegistryContents | undefined,
  { schemas }: RestorePlan,
  retry: RetryOptions,
): Promise<Failure[]> {
  if (registry === undefined || schemas.length === 0) return [];
  try {
    await bringBack(registry, schemas, retry);
    return [];
  } catch (error) {
    return [{ topic: "schemas", message: explain(error) }];
  }
}

async function setLimits(cluster: Cluster, limits: readonly QuotaEntry[], retry: RetryOptions): Promise<Failure[]> {
  if (limits.length === 0) return [];
  const entries = limits.map(({ entity, quotas }) => ({
    entities: Object.entries(entity).map(([kind, entityName]) => ({
      entityType: kind as ClientQuotaEntityTypeValue,
      entityName,
    })),
    ops: Object.entries(quotas).map(([key, value]) => ({
      key: key as ClientQuotaKeyValue,
      value,
      remove: false as const,
    })),
  }));
  const answer = await retryUntil("limits to be set", retry, () =>
    cluster.call("controller", "AlterClientQuotas", entries, false),
  );
  return answer.entries.flatMap(({ errorCode, errorMessage }) =>
    errorCode === 0 ? [] : [{ topic: "limits", message: explainCode(errorCode, errorMessage) }],
  );
}

/** One group that fails keeps no other from being set. */
async function restoreOffsets(cluster: Cluster, { groups }: RestorePlan, retry: RetryOptions): Promise<Failure[]> {
  const failures: Failure[] = [];
  for (const group of groups) {
    const topic = `group ${group.name}`;
    try {
      const refused = await retryUntil(`committed offsets of ${topic}`, retry, () => commitOffsets(cluster, group));
      failures.push(...refused.map((message) => ({ topic, message })));
    } catch (error) {
      failures.push({ topic, message: explain(error) });
    }
  }
  return failures;
}

/** Topic → partition → where it ends; a partition without a leader is left out. */
async function readEnds(cluster: Cluster, topics: readonly string[]): Promise<Map<string, Map<string, number>>> {
  const ends = new Map(topics.map((name) => [name, new Map<string, number>()]));
  const partitions = partitionsIn(await cluster.call("any", "Metadata", [...topics], false, false));
  for (const [{ topic, partition }, end] of await knownOffsetsAt(cluster, partitions, LATEST))
    ends.get(topic)?.set(String(partition), end);
  return ends;
}
