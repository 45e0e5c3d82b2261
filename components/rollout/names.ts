/** The fixed names of the objects that change Kafka nodes. */
import { LEASE_OWNER_ACCOUNT } from "../shared/jobs/operationsLease.ts";

/** The roles of the nodes, in the order in which they restart, so that servers restart before the nodes that use them. */
export const NODE_ROLES = ["zookeeper", "controllers", "brokers"] as const;
export type NodeRole = (typeof NODE_ROLES)[number];

/** The ServiceAccount and Role of the preflight, drain, restart and settle Jobs. */
export const ROLLOUT_ACCOUNT = LEASE_OWNER_ACCOUNT;

/** The object id of the restart Job within the component of a role. */
export const RESTART_JOB_ID = "restart";

/** Returns the name prefix of the Job that restarts the pods of a role during a deployment. */
export const restartJobName = (role: NodeRole): string => `kafka-restart-${role}`;

/** The name prefix of the Job that checks the removed brokers again, right before their pods are deleted. */
export const DRAIN_JOB_NAME = "kafka-drain";

/** Marks the Job that runs all steps of a rollout for rendered manifests. */
export const RENDERED_ROLLOUT_LABEL = "kafka-platform/rendered-rollout";

/** The digest of a rendered StatefulSet's pod template, which tells the restart Job that the manifest has been applied. */
export const TEMPLATE_DIGEST_ANNOTATION = "kafka-platform/template";

/** The id of the Job that waits for the load balancers of new brokers. */
export const LOAD_BALANCERS_JOB_ID = "load-balancers";
