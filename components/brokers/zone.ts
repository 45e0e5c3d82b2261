/** What lets a broker know the zone of its node: a container that runs first, its token, and the right to read nodes. */

import type { types } from "@pulumi/kubernetes";
import { NODE_PATHS } from "../../kafka/paths.ts";
import type { Labels } from "../shared/labels.ts";
import { learned, NAMESPACE } from "../shared/learned.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, hardenedContainer } from "../shared/pod.ts";
import { ZONE_ACCESS, zoneCommand } from "./start/zone.ts";

/** The program that asks: any Node image will do. */
export interface ZoneReader {
  readonly image: string;
  readonly resources: ContainerResources;
}

const TOKEN = "node-access";
/** The shortest life that Kubernetes gives to a token; the container needs seconds. */
const TOKEN_SECONDS = 600;

export function zoneContainer(reader: ZoneReader): types.input.core.v1.Container {
  return {
    ...hardenedContainer,
    name: "zone",
    image: reader.image,
    command: zoneCommand(),
    env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    resources: reader.resources,
    volumeMounts: [
      { name: "config", mountPath: NODE_PATHS.config, readOnly: true },
      { name: "rendered", mountPath: NODE_PATHS.rendered },
      { name: TOKEN, mountPath: ZONE_ACCESS, readOnly: true },
    ],
  };
}

/** Mounted by {@link zoneContainer} alone. */
export const zoneVolume: types.input.core.v1.Volume = {
  name: TOKEN,
  projected: {
    sources: [
      { serviceAccountToken: { path: "token", expirationSeconds: TOKEN_SECONDS } },
      { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
    ],
  },
};

/**
 * Lets one ServiceAccount read nodes, and nothing else: nodes belong to no namespace, so this takes rights of the cluster.
 * @param namespace part of the names of both objects, which every namespace of the cluster shares
 */
export function zoneAccess(namespace: string, serviceAccount: string, labels: Labels): PlatformObject[] {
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
        subjects: [{ kind: "ServiceAccount", name: serviceAccount, namespace: learned(NAMESPACE) }],
      },
      after: ["zone-role"],
    },
  ];
}
