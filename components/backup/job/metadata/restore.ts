/** Implements the `restore` command, which prints what it would restore and restores it after confirmation. */

import type { ClientQuotaEntityTypeValue, ClientQuotaKeyValue } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { commitConsumerGroupOffsets } from "../../../../kafka/client/groupOffsets.ts";
import {
  fetchAvailableOffsetsAtTime,
  LATEST_TIMESTAMP,
  partitionsFromMetadata,
} from "../../../../kafka/client/offsets.ts";
import type { AdminRequestFailure } from "../../../../kafka/client/outcome.ts";
import {
  describeError,
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
} from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { type ConfirmedEffectsOption, describeUnconfirmedEffects } from "../../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { applyTopicPlan, dryRunTopicPlan } from "../../../topics/job/apply.ts";
import { waitForPartitionLeaders } from "../../../topics/job/leaders.ts";
import { readActualTopics } from "../../../topics/job/observe.ts";
import { applyAccessPlan } from "../../../users/job/apply.ts";
import type { SchemaRegistryContents } from "../schemas/contents.ts";
import { importSchemasWithIds, REGISTRY_RESET_HINT, readSchemasIgnoringPartialImport } from "../schemas/restore.ts";
import type { MetadataKind, MetadataSnapshot, QuotaBackupEntry } from "./format.ts";
import { readClusterMetadata } from "./observe.ts";
import {
  countRestoreChanges,
  formatMetadataRestorePlan,
  listMetadataRestoreEffects,
  type MetadataRestorePlan,
  planMetadataRestore,
} from "./plan.ts";
import { buildRestoreTarget, type DeclaredTopicsAndUsers } from "./target.ts";

export interface MetadataRestoreOptions extends ConfirmedEffectsOption {
  readonly id: string;
  readonly declared: DeclaredTopicsAndUsers;
  readonly only: ReadonlySet<MetadataKind>;
  /** Whether to carry out the plan instead of only printing it. */
  readonly yes: boolean;
  readonly registry: SchemaRegistryContents | undefined;
  readonly retry: RetryOptions;
}

/** The output of `--json`. */
export interface MetadataRestoreReport {
  readonly outcome: "nothing" | "planned" | "refused" | "restored" | "failed";
  readonly plan: MetadataRestorePlan;
  readonly failures: readonly AdminRequestFailure[];
  /** The effects that the user is asked to confirm. Only a plan has them. */
  readonly effects?: readonly string[];
}

/**
 * Prints the restore plan, and carries it out if `yes` is set.
 * @throws the last error if the cluster does not respond
 */
export async function restoreMetadata(
  cluster: KafkaClusterClient,
  backup: MetadataSnapshot,
  { id, declared, only, yes, confirmed, registry, retry }: MetadataRestoreOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const target = buildRestoreTarget(backup, declared);
  const { plan, brokers } = await retryUntilDeadline("the cluster's metadata", retry, async () => {
    // Only contact the registry if the backup has schemas, because the registry may be the very thing that is down.
    const needsRegistry = only.has("schemas") && (backup.schemas ?? []).length > 0;
    const schemas = registry && needsRegistry ? await readSchemasIgnoringPartialImport(registry) : undefined;
    const snapshot = { ...(await readClusterMetadata(cluster)), schemas };
    const { topics, brokers } = await readActualTopics(cluster, new Set(target.topics.map(({ name }) => name)));
    const consumed = new Set(backup.groups.flatMap(({ offsets }) => Object.keys(offsets)));
    const ends = await readEndOffsets(
      cluster,
      [...consumed].filter((name) => topics.has(name)),
    );
    return { plan: planMetadataRestore(backup, target, { snapshot, topics, ends }, only), brokers };
  });
  for (const line of formatMetadataRestorePlan(plan)) out.line(line);
  for (const line of plan.left) out.line(`! ${line}`);
  const effects = listMetadataRestoreEffects(plan);
  const unconfirmed = describeUnconfirmedEffects(effects, confirmed);
  if (unconfirmed.length > 0) {
    for (const reason of unconfirmed) out.error(`refused: ${reason}`);
    out.document({ outcome: "refused", plan, failures: [] } satisfies MetadataRestoreReport);
    return AGENT_EXIT_CODES.refused;
  }
  const changes = pluralize(countRestoreChanges(plan), "change");
  const finish = (
    outcome: MetadataRestoreReport["outcome"],
    line: string,
    failures: readonly AdminRequestFailure[] = [],
  ) => {
    for (const { topic, message } of failures) out.error(`x ${topic}  ${message}`);
    (outcome === "failed" ? out.error : out.line)(line);
    for (const line of plan.refused) out.error(`refused: schemas: ${line}`);
    if (plan.refused.length > 0)
      out.error(`consumers could not read the records that refer to these ids; ${REGISTRY_RESET_HINT}`);
    out.document({
      outcome,
      plan,
      failures,
      ...(outcome === "planned" && { effects }),
    } satisfies MetadataRestoreReport);
    if (outcome === "failed") return AGENT_EXIT_CODES.failed;
    return plan.refused.length > 0 ? AGENT_EXIT_CODES.refused : AGENT_EXIT_CODES.ok;
  };
  if (countRestoreChanges(plan) === 0)
    return finish("nothing", `nothing to restore from ${id}; ${plan.left.length} left unchanged`);
  if (!yes) return finish("planned", `plan: ${changes} from ${id}; nothing was changed. To restore them, add --yes`);

  const rehearsed = await dryRunTopicPlan(cluster, plan.topics, retry);
  if (rehearsed.failures.length > 0)
    return finish("failed", "failed: the brokers reject these changes; nothing was changed", rehearsed.failures);
  const { failures } = await applyTopicPlan(cluster, plan.topics, retry);
  if (failures.length > 0)
    return finish("failed", "failed: some topics were not restored. Run the same command again", failures);
  await waitForPartitionLeaders(cluster, plan.topics, brokers, retry);
  const actions = plan.rights.map(({ login, add }) => ({ kind: "rights", login, add, remove: [] }) as const);
  const aclResult = await applyAccessPlan(cluster, { actions }, { passwords: new Map() }, retry);
  const otherFailures = [
    ...(await restoreSchemas(registry, plan, retry)),
    ...aclResult.failures,
    ...(await restoreQuotas(cluster, plan.limits, retry)),
    ...(await restoreOffsets(cluster, plan, retry)),
  ];
  if (otherFailures.length > 0)
    return finish("failed", `failed: ${otherFailures.length} of ${changes}; the others are restored`, otherFailures);
  return finish("restored", `restored: ${changes} from ${id}`);
}

async function restoreSchemas(
  registry: SchemaRegistryContents | undefined,
  { schemas }: MetadataRestorePlan,
  retry: RetryOptions,
): Promise<AdminRequestFailure[]> {
  if (registry === undefined || schemas.length === 0) return [];
  try {
    await importSchemasWithIds(registry, schemas, retry);
    return [];
  } catch (error) {
    return [{ topic: "schemas", message: describeError(error) }];
  }
}

async function restoreQuotas(
  cluster: KafkaClusterClient,
  limits: readonly QuotaBackupEntry[],
  retry: RetryOptions,
): Promise<AdminRequestFailure[]> {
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
  const response = await retryUntilDeadline("quotas to be set", retry, () =>
    cluster.call("controller", "AlterClientQuotas", entries, false),
  );
  return response.entries.flatMap(({ errorCode, errorMessage }) =>
    errorCode === 0 ? [] : [{ topic: "limits", message: describeErrorCode(errorCode, errorMessage) }],
  );
}

/** Commits the groups' offsets. A failure in one group does not stop the other groups from being restored. */
async function restoreOffsets(
  cluster: KafkaClusterClient,
  { groups }: MetadataRestorePlan,
  retry: RetryOptions,
): Promise<AdminRequestFailure[]> {
  const failures: AdminRequestFailure[] = [];
  for (const group of groups) {
    const topic = `group ${group.name}`;
    try {
      const rejections = await retryUntilDeadline(`committed offsets of ${topic}`, retry, () =>
        commitConsumerGroupOffsets(cluster, group),
      );
      failures.push(...rejections.map((message) => ({ topic, message })));
    } catch (error) {
      failures.push({ topic, message: describeError(error) });
    }
  }
  return failures;
}

/** Returns the end offsets by topic and partition. Partitions without a leader are omitted. */
async function readEndOffsets(
  cluster: KafkaClusterClient,
  topics: readonly string[],
): Promise<Map<string, Map<string, number>>> {
  const ends = new Map(topics.map((name) => [name, new Map<string, number>()]));
  const partitions = partitionsFromMetadata(await cluster.call("any", "Metadata", [...topics], false, false));
  for (const [{ topic, partition }, end] of await fetchAvailableOffsetsAtTime(cluster, partitions, LATEST_TIMESTAMP))
    ends.get(topic)?.set(String(partition), end);
  return ends;
}
