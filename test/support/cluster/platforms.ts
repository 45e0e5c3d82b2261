/** The platforms that files of the cluster tier share, each in the folder of its name. */

import { loadRoles } from "../clients/load.ts";
import { allowUntilTomorrow } from "../settings/overrides.ts";
import { SELFMONITOR_STAGING, STAGING_ON_ZOOKEEPER } from "../settings/selfMonitor.ts";
import { sourceAddress } from "./loadBalancers.ts";
import type { SharedPlatform } from "./sharedPlatform.ts";

/** Domain of the brokers' load balancers. */
export const LOAD_BALANCER_DOMAIN = "outside.test";

/** SelfMonitor's staging case, with load balancers for clients outside. */
export const PLAINTEXT_PLATFORM: SharedPlatform = {
  name: "plaintext",
  settings: () => ({
    ...SELFMONITOR_STAGING,
    rackAwareness: { enabled: true },
    topics: { drift: { schedule: "23 3 * * *" } },
    externalAccess: {
      enabled: true,
      hostTemplate: `kafka-{id}.${LOAD_BALANCER_DOMAIN}`,
      bootstrapHost: `kafka.${LOAD_BALANCER_DOMAIN}`,
      sourceRanges: [`${sourceAddress()}/32`],
    },
  }),
};

export const ZONES = ["a", "b", "c"];
/** Name of the nodes for clients outside, and the first of the ports that lead to brokers there. */
export const EXTERNAL_NODE_HOST = "nodes.outside.test";
export const NODE_PORT = 30_092;

/** ServiceAccount whose pods log in by their tokens: a test makes it. */
export const TOKEN_ACCOUNT = "test-secured-app/writer";

/** The same case where everybody logs in and every connection is encrypted, with stated zones, through ports of the nodes. */
export const SECURED_PLATFORM: SharedPlatform = {
  name: "secured",
  settings: () => ({
    ...SELFMONITOR_STAGING,
    security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
    certificates: { jks: true },
    rackAwareness: { enabled: true, zones: ZONES },
    externalAccess: {
      enabled: true,
      type: "nodePort",
      hostTemplate: EXTERNAL_NODE_HOST,
      nodePorts: { first: NODE_PORT },
    },
    users: {
      items: {
        app: { roles: loadRoles("user.events") },
        pods: { roles: loadRoles("user.events"), serviceAccounts: [TOKEN_ACCOUNT], password: false },
      },
    },
    // The embedded cluster has no Prometheus Operator.
    monitoring: { enabled: true, operator: false },
    ...allowUntilTomorrow("teams of a test go with their namespaces", "address-removed"),
  }),
};

/** The same case on ZooKeeper, in plaintext. */
export const ZOOKEEPER_PLATFORM: SharedPlatform = { name: "zookeeper", settings: () => STAGING_ON_ZOOKEEPER };
