/** The role that keeps topics, users and the brokers' configuration as they are declared. */
import { parseBrokers } from "../../kafka/client/clientConfig.ts";
import { parseFile, readable, securityOf } from "../shared/runtime/input.ts";
import { orderedRole, type RoleContext } from "../shared/runtime/role.ts";
import type { DesiredAccess } from "../users/job/changes.ts";
import { parseBrokerConfig } from "./brokerConfigFile.ts";
import type { ReconcileOptions } from "./job/reconcile.ts";

export interface ReconcileOrder extends Partial<Omit<ReconcileOptions, "brokers" | "clusterId" | "deadline">> {
  /** Folder with one file for each topic, named as the topic. */
  readonly topics: string;
  /** File with the cluster-wide configuration of the brokers. Default: that is left alone. */
  readonly brokerConfig?: string | undefined;
  /** Level of `metadata.version` to finalise, such as `4.3-IV0`. Default: features are left alone. */
  readonly metadataVersion?: string | undefined;
  /** Default: users are left alone. */
  readonly users?: UsersOrder | undefined;
}

export interface UsersOrder {
  /** Folder with one file for each user, with its ACLs and quotas. */
  readonly files: string;
  /** Folder with one file for each name to log in with. */
  readonly passwords: string;
  /** Names that are no users of this run; one that ends in a colon stands for all that begin so. */
  readonly kept: readonly string[];
  /** Prefixes of names that lose the ACLs which no user gives them. Default none. */
  readonly owned?: readonly string[] | undefined;
  /** Where passwords are tried, with a client properties file. Default: where the agent itself logs in. */
  readonly saslEndpoint?: { readonly brokers: string; readonly clientConfig: string } | undefined;
}

export const reconcileRole = orderedRole<ReconcileOrder>({
  name: "reconcile",
  description: "Configure brokers, and create, grow and alter topics and users as declared",
  timeout: 300_000,
  async run({ topics, brokerConfig, metadataVersion, users, ...options }, context) {
    const { reconcile } = await import("./job/reconcile.ts");
    const { readTopicFolder } = await import("./job/topicFolder.ts");
    const { brokers, clusterId, deadline, connected, out } = context;
    const desired = {
      topics: readable(() => readTopicFolder(topics)),
      brokerConfig: brokerConfig === undefined ? undefined : parseFile(brokerConfig, parseBrokerConfig),
      metadataVersion,
      access: users && (await desiredAccess(users, context)),
    };
    const asked = { check: false, unattended: false, wait: true, ...options, brokers, clusterId, deadline };
    return connected((cluster) => reconcile(cluster, desired, asked, out));
  },
});

async function desiredAccess(order: UsersOrder, own: RoleContext): Promise<DesiredAccess> {
  const { readPasswords, readUserFolder } = await import("../users/job/userFolder.ts");
  const { kept, owned = [], saslEndpoint } = order;
  return readable(() => {
    const users = readUserFolder(order.files);
    const brokerEndpoint = {
      brokers: saslEndpoint ? parseBrokers(saslEndpoint.brokers) : own.brokers,
      security: securityOf((saslEndpoint ?? own).clientConfig),
    };
    return { users, passwords: readPasswords(order.passwords, users), kept: new Set(kept), owned, brokerEndpoint };
  });
}
