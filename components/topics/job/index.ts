/** The agent command that keeps topics, users and the broker configuration as they are declared. */
import { parseBrokerList } from "../../../kafka/client/clientConfig.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { type AgentCommandContext, defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { parseInputFile, readClientSecurity, rethrowAsUsageError } from "../../shared/runtime/input.ts";
import type { DesiredAccess } from "../../users/job/changes.ts";
import { parseBrokerConfigFile } from "../brokerConfigFile.ts";
import { type ApprovalFolders, readUnusedApprovals } from "./approvalFolder.ts";
import type { ReconcileOptions } from "./reconcile.ts";

export interface ReconcileInput
  extends Partial<Omit<ReconcileOptions, "brokers" | "clusterId" | "deadline" | "approvals">> {
  /** If this is omitted, the default of {@link ReconcileOptions.approvals} applies. */
  readonly approvals?: ApprovalFolders | undefined;
  /** The directory that contains one file per topic, named after the topic. */
  readonly topics: string;
  /**
   * The file that contains the cluster-wide broker configuration. If it is omitted, that configuration is left
   * unchanged.
   */
  readonly brokerConfig?: string | undefined;
  /** The `metadata.version` to finalise, such as `4.3-IV0`. If it is omitted, features are left unchanged. */
  readonly metadataVersion?: string | undefined;
  /** If this is omitted, users are left unchanged. */
  readonly users?: ReconcileUsersInput | undefined;
}

export interface ReconcileUsersInput {
  /** The directory that contains one file per user, with the user's ACLs and quotas. */
  readonly files: string;
  /** The directory that contains one password file per login name. */
  readonly passwords: string;
  /** The user names that this run does not manage. A name that ends in a colon matches all names with that prefix. */
  readonly kept: readonly string[];
  /** Names with these prefixes lose any ACL that no declared user grants them. By default there are none. */
  readonly owned?: readonly string[] | undefined;
  /** See {@link DesiredAccess.closed}. */
  readonly closed?: DesiredAccess["closed"];
  /**
   * The endpoint and client properties file for testing passwords. Defaults to the endpoint that the agent itself uses.
   */
  readonly saslEndpoint?: { readonly brokers: string; readonly clientConfig: string | undefined } | undefined;
}

export const reconcileCommand = defineJsonCommand<ReconcileInput>({
  name: "reconcile",
  description: "Configure brokers, and create, grow and alter topics and users as declared",
  timeout: 300_000,
  async run({ topics, brokerConfig, metadataVersion, users, ...options }, context) {
    const { reconcileCluster } = await import("./reconcile.ts");
    const { readTopicFolder } = await import("./topicFolder.ts");
    const { brokers, clusterId, deadline, connected, out } = context;
    const desired = {
      topics: rethrowAsUsageError(() => readTopicFolder(topics)),
      brokerConfig: brokerConfig === undefined ? undefined : parseInputFile(brokerConfig, parseBrokerConfigFile),
      metadataVersion,
      access: users && (await readDesiredAccess(users, context)),
    };
    const approvals = options.approvals && readUnusedApprovals(options.approvals);
    const reconcileOptions = {
      check: false,
      unattended: false,
      wait: true,
      ...options,
      approvals,
      brokers,
      clusterId,
      deadline,
    };
    const reconcile = (cluster: KafkaClusterClient) => reconcileCluster(cluster, desired, reconcileOptions, out);
    if (options.replication === undefined) return connected(reconcile);
    const { runDeploymentStep } = await import("../../rollout/job/deploymentStep.ts");
    return runDeploymentStep(context, reconcile);
  },
});

async function readDesiredAccess(input: ReconcileUsersInput, context: AgentCommandContext): Promise<DesiredAccess> {
  const { readPasswordFolder, readUserFolder } = await import("../../users/job/userFolder.ts");
  const { kept, owned = [], saslEndpoint, closed } = input;
  return rethrowAsUsageError(() => {
    const users = readUserFolder(input.files);
    const brokerEndpoint = {
      brokers: saslEndpoint ? parseBrokerList(saslEndpoint.brokers) : context.brokers,
      security: readClientSecurity((saslEndpoint ?? context).clientConfig),
    };
    const passwords = readPasswordFolder(input.passwords, users);
    // A stack that has removed its last listener without authentication no longer mentions the anonymous user.
    return { users, passwords, kept: new Set(kept), owned, ownsAnonymous: true, closed, brokerEndpoint };
  });
}
