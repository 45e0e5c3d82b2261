/** The platforms that cluster test files share. The files that use a platform are in the folder with its name. */

import { loadRoles } from "../clients/load.ts";
import { allowUntilTomorrow } from "../settings/overrides.ts";
import { SELFMONITOR_STAGING, STAGING_ON_ZOOKEEPER } from "../settings/selfMonitor.ts";
import { sourceAddress } from "./loadBalancers.ts";
import type { SharedPlatform } from "./sharedPlatform.ts";

/** Domain of the brokers' load balancers. */
export const LOAD_BALANCER_DOMAIN = "outside.test";

/** SelfMonitor's staging settings, with load balancers for external clients. */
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
/** The host name of the Kubernetes nodes for external clients. `NODE_PORT` is the first of the brokers' node ports. */
export const EXTERNAL_NODE_HOST = "nodes.outside.test";
export const NODE_PORT = 30_092;

/** The ServiceAccount whose pods authenticate with their tokens. A test creates it. */
export const TOKEN_ACCOUNT = "test-secured-app/writer";

/** The same staging settings with authentication, TLS on every connection, explicit zones and NodePort access. */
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
    // The local cluster has no Prometheus Operator.
    monitoring: { enabled: true, operator: false },
    ...allowUntilTomorrow("teams of a test go with their namespaces", "address-removed"),
  }),
};

/** The same staging settings on ZooKeeper, in plaintext. */
export const ZOOKEEPER_PLATFORM: SharedPlatform = { name: "zookeeper", settings: () => STAGING_ON_ZOOKEEPER };
