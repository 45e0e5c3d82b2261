/**
 * Hands the losses that a plan listed to the reconcile Job, which deletes no other records.
 *
 * The approvals stay in the cluster after the deployment, because an unchanged stack must show no change. So that a
 * later run of the Job cannot use them again, the deployment writes their id into a second ConfigMap once the Job has
 * succeeded. The Job therefore needs no access to the API server.
 */
import { shardConfigMapFiles } from "../shared/shards.ts";

export interface LossApproval {
  /** A line of the plan, such as `orders: retention.ms 7d → 1d: older records are deleted`. See losses.ts. */
  readonly loss: string;
  /**
   * The id that the topic had during the preview, or {@link NO_TOPIC_ID}. If it is absent, the approval applies to the
   * topic that has the name when the Job starts.
   */
  readonly topicId?: string;
  /** The ids of the unfinished deployments that had this approval too. The Job of any of them may have used it. */
  readonly earlierIds?: readonly string[];
}

/** Stands for a topic that did not exist. */
export const NO_TOPIC_ID = "none";

export interface PlanApprovals {
  /** Differs for each plan that lists a loss. Rendered manifests have none, because nothing could mark it as used. */
  readonly id?: string;
  readonly losses: readonly LossApproval[];
}

export const APPROVALS_CONFIG_MAP = "kafka-approved-losses";
export const USED_APPROVALS_CONFIG_MAP = "kafka-approved-losses-used";
/** The key of the id in both ConfigMaps. Every other key contains one approval. */
export const APPROVALS_ID_KEY = "id";

/** Returns the data of the ConfigMaps with the approvals. A stack that has never had any needs no ConfigMap. */
export function renderApprovalFiles({ id, losses }: PlanApprovals): Record<string, string>[] {
  const files = losses.map((approval, index): [string, string] => [String(index), JSON.stringify(approval)]);
  if (id !== undefined) files.push([APPROVALS_ID_KEY, id]);
  return files.length === 0 ? [] : shardConfigMapFiles(files);
}
