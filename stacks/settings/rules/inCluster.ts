/**
 * Rules that are checked against the cluster before a change. They can be listed in `allowUnsafe` like any
 * other rule.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { ProblemSeverity } from "../../../components/shared/settings/problem.ts";
import type { OverridableRule } from "./allowUnsafe.ts";

export const PREFLIGHT_RULE: OverridableRule & Pick<SettingsRule, "summary"> = {
  id: "preflight",
  overridable: true,
  expires: true,
  summary:
    "A healthy Kafka node must restart only while its partitions and the quorum can spare it, and brokers must be drained only from a healthy cluster. Otherwise the deployment could stop writes or lose records.",
};

export const ROLLED_BACK_RULE: typeof PREFLIGHT_RULE = {
  id: "change-rolled-back",
  overridable: true,
  expires: true,
  summary:
    "An `unattended` stack must not deploy a pod template again that has failed and was rolled back, because each attempt stops a healthy pod. For other stacks, this is a warning.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT_RULE, ROLLED_BACK_RULE] as const;

/** The warnings of stacks/state/manualChanges.ts. They only report what a deployment does, so they cannot be overridden. */
export const MANUAL_CHANGE_RULES = [
  {
    id: "changed-by-hand",
    severity: "warning",
    summary:
      "You should not manually change an object of the stack, for example with `kubectl patch`, because the next update of that object undoes your change.",
  },
  {
    id: "manual-changes-not-checked",
    severity: "warning",
    summary:
      "The preview should be able to list the running objects. Otherwise it cannot show manual changes, and a deployment that updates a manually changed field fails with a conflict.",
  },
  {
    id: "pods-outdated",
    severity: "warning",
    summary:
      "Each broker, controller and ZooKeeper pod should have the pod template of its StatefulSet. A deployment restarts pods only if its plan announces that, so use `restart --outdated` for the others.",
  },
  {
    id: "objects-missing",
    severity: "warning",
    summary:
      "The cluster should have every object that Pulumi's state contains. `up` recreates a deleted object, but plain `pulumi up` does so only with `--refresh`.",
  },
] as const;

/** The rules that a deployment checks against its Kubernetes cluster, each with the highest severity that it reports. */
export const CLUSTER_RULES = [
  {
    id: "namespace-missing",
    severity: "error",
    overridable: true,
    summary: "A namespace that the stack does not create must already exist.",
  },
  {
    id: "permission-missing",
    severity: "error",
    overridable: true,
    summary:
      "Your Kubernetes account must have permission to create the objects that the deployment adds. A read-only account can still run a preview.",
  },
  {
    id: "cert-manager-missing",
    severity: "error",
    overridable: true,
    summary:
      "cert-manager must be installed before the stack creates its first Certificate, unless the stack installs cert-manager itself.",
  },
  {
    id: "prometheus-operator-missing",
    severity: "error",
    overridable: true,
    summary:
      "The CRDs of Prometheus Operator must be installed before the stack creates a PodMonitor, PrometheusRule or AlertmanagerConfig.",
  },
  {
    id: "gateway-api-missing",
    severity: "error",
    overridable: true,
    summary: "Gateway API 1.5 or later must be installed before the stack creates its first TLSRoute.",
  },
  {
    id: "route-api-missing",
    severity: "error",
    overridable: true,
    summary: "To use `externalAccess.type: route`, the cluster must have OpenShift's Route API.",
  },
  {
    id: "route-host-claimed",
    severity: "error",
    overridable: true,
    summary:
      "The host of a new OpenShift Route must not belong to another Route, because a router admits only the oldest Route for each host.",
  },
  {
    id: "route-host-outside-domain",
    severity: "warning",
    overridable: true,
    summary:
      "The hosts of OpenShift Routes should be in the cluster's ingress domain. Otherwise they resolve only if you create DNS records for them.",
  },
  {
    id: "listener-secret-missing",
    severity: "error",
    overridable: true,
    summary: "The Secret in a listener's `certificate.secret` must exist before brokers start or restart.",
  },
  {
    id: "pod-reference-missing",
    severity: "error",
    overridable: true,
    summary:
      "A Secret or ConfigMap that the stack file specifies must exist before the deployment starts a pod that requires it. If the namespace does not exist yet, the rule reports a warning.",
  },
  {
    id: "storage-class-missing",
    severity: "error",
    overridable: true,
    summary:
      "Each new PersistentVolumeClaim must be able to get a volume, from its StorageClass, the default StorageClass or an unbound PersistentVolume. Otherwise its pod cannot start.",
  },
  {
    id: "storage-quota-exceeded",
    severity: "error",
    overridable: true,
    summary:
      "The namespace's ResourceQuotas must have room for all new and expanded PersistentVolumeClaims together. Otherwise some pods cannot be created, or some volumes cannot grow.",
  },
  {
    id: "volumes-of-others",
    severity: "error",
    overridable: true,
    summary:
      "A new pod must not mount a PersistentVolumeClaim of Strimzi or of Bitnami's chart, because a stack cannot take over their data.",
  },
  {
    id: "storage-class-zones",
    severity: "error",
    overridable: true,
    summary:
      "The `allowedTopologies` of a StorageClass must include the zones that its pods require. If the pods can start but cannot spread over zones, this is only a warning.",
  },
  {
    id: "storage-class-immediate",
    severity: "warning",
    overridable: true,
    summary:
      "In a cluster with several zones, the StorageClass should use `WaitForFirstConsumer`, so that each volume is created in the zone of its pod.",
  },
  {
    id: "storage-class-shared",
    severity: "warning",
    overridable: true,
    summary:
      "The StorageClass should provide block storage rather than a network file system such as NFS, EFS or Azure Files.",
  },
  {
    id: "local-port-taken",
    severity: "error",
    overridable: true,
    summary: "On the local cluster, a new broker's port on `localhost` must not belong to another stack or Service.",
  },
  {
    id: "hosts-too-few",
    severity: "warning",
    overridable: true,
    summary:
      "With required anti-affinity, the cluster should have a separate Kubernetes node for each pod of a StatefulSet. The brokers of all pools count as one StatefulSet.",
  },
  {
    id: "pool-without-nodes",
    severity: "warning",
    overridable: true,
    summary:
      "The cluster should have a Kubernetes node that matches a pool's zone, node selector and tolerations, and that has room for a broker.",
  },
  {
    id: "controllers-without-nodes",
    severity: "warning",
    overridable: true,
    summary:
      "If the controllers have their own node selector or tolerations, the cluster should have a Kubernetes node that matches them and has room for a controller.",
  },
  {
    id: "host-spread-ignored",
    severity: "warning",
    overridable: true,
    summary:
      "The Kubernetes nodes should have a zone label. Without it, the scheduler also ignores the preference for separate hosts, and may put all pods on one Kubernetes node.",
  },
  {
    id: "zones-too-few",
    severity: "error",
    overridable: true,
    summary:
      "For rack awareness, the cluster must have Kubernetes nodes in three zones, or in one zone per pod if there are fewer pods. This is only a warning if the stack sets `rackAwareness.strict` or already has volumes.",
  },
  {
    id: "zones-without-room",
    severity: "warning",
    overridable: true,
    summary: "With rack awareness, each zone that the stack needs should have a Kubernetes node with room for a pod.",
  },
  {
    id: "zones-not-strict",
    severity: "warning",
    overridable: true,
    summary:
      "A new stack with rack awareness should have three zones and `rackAwareness.strict: true`, so that it survives the loss of a zone. To accept the risk, set the value to false.",
  },
  {
    id: "priority-class-missing",
    severity: "error",
    overridable: true,
    summary: "The PriorityClass in `scheduling.priorityClass` must exist.",
  },
  {
    id: "admission-refused",
    severity: "error",
    overridable: true,
    summary:
      "The cluster's admission policies must accept each new or changed workload, and its pods and claims, in a dry run.",
  },
  {
    id: "job-sidecar-injected",
    severity: "error",
    overridable: true,
    summary:
      "The cluster must not add a container to the pods of Jobs, except as a native sidecar. Override this rule if the container exits by itself.",
  },
  {
    id: "admission-restarts-pods",
    severity: "error",
    overridable: true,
    summary:
      "In an update from release 0.5.0 or earlier, an admission policy must not change the pod template of a StatefulSet that Kubernetes still restarts by itself.",
  },
  {
    id: "admission-changes-resources",
    severity: "warning",
    overridable: true,
    summary: "The cluster's admission policies should not change the CPU or memory of a container.",
  },
  {
    id: "tiered-topic-requested",
    severity: "error",
    overridable: true,
    summary:
      "If a team has requested a tiered topic, you must keep the remote store and its encryption keys. Otherwise the topic's remote records would be lost.",
  },
  {
    id: "context-not-set",
    severity: "warning",
    overridable: true,
    summary:
      "A stack should set `kubernetes.context`, because plain `pulumi destroy` otherwise deletes the objects with the stack's names in whichever cluster is current.",
  },
  {
    id: "cluster-check-skipped",
    severity: "warning",
    overridable: true,
    summary:
      "Your Kubernetes account should have the permissions for every check of the cluster. Otherwise some problems appear only during the deployment.",
  },
] as const satisfies readonly (OverridableRule & { readonly severity: ProblemSeverity; readonly summary: string })[];

export type ClusterRuleId = (typeof CLUSTER_RULES)[number]["id"];
