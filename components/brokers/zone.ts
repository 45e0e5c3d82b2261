/**
 * Lets a broker find the zone of its Kubernetes node, using an init container, a token and permission to read nodes.
 */

import type { types } from "@pulumi/kubernetes";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import { deferred, NAMESPACE_DEFERRED_KEY } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, HARDENED_CONTAINER_SPEC } from "../shared/pod.ts";
import { ZONE_TOKEN_DIR, zoneLookupCommand } from "./start/zone.ts";

/** The image and resources of the container that reads the zone. Any Node.js image works. */
export interface ZoneReaderOptions {
  readonly image: string;
  readonly resources: ContainerResources;
}

const TOKEN_VOLUME = "node-access";
/** The shortest token lifetime that Kubernetes allows. The container needs only seconds. */
const TOKEN_SECONDS = 600;

export function zoneInitContainer(reader: ZoneReaderOptions, logFormat?: LogFormat): types.input.core.v1.Container {
  return {
    ...HARDENED_CONTAINER_SPEC,
    name: "zone",
    image: reader.image,
    command: withLogWrapper(zoneLookupCommand(), logFormat),
    env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    resources: reader.resources,
    volumeMounts: [
      { name: "config", mountPath: KAFKA_NODE_PATHS.config, readOnly: true },
      { name: "rendered", mountPath: KAFKA_NODE_PATHS.rendered },
      { name: TOKEN_VOLUME, mountPath: ZONE_TOKEN_DIR, readOnly: true },
    ],
  };
}

/** The token volume, which only {@link zoneInitContainer} mounts. */
export const zoneTokenVolume: types.input.core.v1.Volume = {
  name: TOKEN_VOLUME,
  projected: {
    sources: [
      { serviceAccountToken: { path: "token", expirationSeconds: TOKEN_SECONDS } },
      { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
    ],
  },
};

/**
 * Allows a ServiceAccount to read Kubernetes nodes and nothing else. This needs a ClusterRole, because nodes are not
 * namespaced.
 * @param namespace included in both object names, because these names are cluster-wide
 */
export function zoneRbacObjects(namespace: string, serviceAccount: string, labels: Labels): PlatformObject[] {
  const name = `${namespace}-${serviceAccount}-zone`;
  return [
    {
      kind: "ClusterRole",
      id: "zone-role",
      name,
      labels,
      body: { rules: [{ apiGroups: [""], resources: ["nodes"], verbs: ["get"] }] },
    },
    {
      kind: "ClusterRoleBinding",
      id: "zone-binding",
      name,
      labels,
      body: {
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name },
        subjects: [{ kind: "ServiceAccount", name: serviceAccount, namespace: deferred(NAMESPACE_DEFERRED_KEY) }],
      },
      after: ["zone-role"],
    },
  ];
}
