/** The dependencies that several rows of the table of components have in common. */

import { migrationPhaseLayout } from "../kafka/coordination.ts";
import { hasControllerStatefulSet } from "./allNodeSets.ts";
import type { PlatformContext } from "./context.ts";
import type { Settings } from "./settings.ts";
import { selfServiceTeams } from "./teams/settingsView.ts";

/** The id of the rollout record, which every deployment writes before it changes anything in the namespace. */
export const ROLLOUT_RECORD_ID = "steps";

/** The id of the component that tells the repair that a deployment has begun. */
export const DEPLOYMENT_MARKER_ID = "deployment";

/** The components that must exist before any pod sends or verifies credentials. */
export const ACCESS_COMPONENT_IDS = ["certificates", "logins", "users"];

/**
 * The components whose Jobs must finish before any Kafka node changes. If such a Job fails, the deployment stops before
 * it has restarted a node.
 */
export const PRE_CHANGE_COMPONENT_IDS = ["preflight", "backup-ahead"];

/** Returns the id of the component that stores the cluster's metadata, unless the brokers store it themselves. */
export const metadataComponentId = (stack: Settings): string =>
  hasControllerStatefulSet(stack) ? "controllers" : "zookeeper";

/**
 * Returns the id of the component to wait for before changing topics or moving replicas. That is normally `brokers`,
 * but it is `migration` while the metadata is being copied from ZooKeeper to KRaft.
 */
export const brokersReadyComponentId = ({ coordination }: Settings): string =>
  migrationPhaseLayout(coordination).step === "copied" ? "migration" : "brokers";

/**
 * Returns the dependencies of a component that is a client of the brokers. It waits for its topics, user and ACLs. If the
 * stack has self-service teams, it also waits for `clients`, which may have to create the teams' namespaces.
 */
export const applicationDependencies = ({ stack }: PlatformContext): string[] =>
  selfServiceTeams(stack).length > 0 ? ["topics", "clients"] : ["topics"];
