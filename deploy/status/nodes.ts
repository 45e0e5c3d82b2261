/** Lists the brokers, controllers and ZooKeeper members as Kubernetes sees them, including pods that are missing. */
import { ApiException, type V1Node, type V1Pod } from "@kubernetes/client-node";
import { listStatefulNodeSets } from "../../components/nodeCounts.ts";
import type { Settings } from "../../components/settings.ts";
import { ZONE_LABEL } from "../../components/shared/pod.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { listenerPortName } from "../../kafka/listeners.ts";
import { sum } from "../../kafka/values/lists.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { isPodReadyOrDone } from "../cluster/cluster.ts";
import { describeExit, lastExitOf } from "../cluster/logs/containerExit.ts";
import type { StatusContext } from "./context.ts";
import type { ContainerExit, NodeRole, NodeStatus } from "./report.ts";
import { diagnoseUnreadyPod } from "./unreadyPods.ts";
import { nodeRoleOf, type Workloads } from "./workloads.ts";

export const ZONES = "zones";
const ROLE_BY_SECTION = { kafka: "broker", controllers: "controller", zookeeper: "zookeeper" } as const;

export async function readNodes(context: StatusContext, pods: readonly V1Pod[]): Promise<NodeStatus[]> {
  const hosts = new Map<string, Promise<V1Node | undefined>>();
  // An account that is limited to the namespace may not read Kubernetes nodes.
  const skipZones = (error: unknown): undefined => {
    const isForbidden = error instanceof ApiException && error.code === 403;
    if (isForbidden && !context.unseen.some(({ what }) => what === ZONES))
      context.skip(ZONES)(new Error("Your Kubernetes account needs the permission to get nodes."));
  };
  const readHost = (name: string): Promise<V1Node | undefined> => {
    const host = hosts.get(name) ?? context.kubernetes.core.readNode({ name }).catch(skipZones);
    hosts.set(name, host);
    return host;
  };
  const readNode = async (pod: V1Pod, role: NodeRole): Promise<NodeStatus> => {
    const { metadata, spec, status } = pod;
    const host = spec?.nodeName ? await readHost(spec.nodeName) : undefined;
    const ready = isPodReadyOrDone(pod) && status?.phase === "Running" && !metadata?.deletionTimestamp;
    return {
      pod: metadata?.name ?? "",
      role,
      combined: role === "broker" ? hasControllerPort(pod) : undefined,
      ready,
      ...(ready ? { state: "ready" } : await diagnoseUnreadyPod(context, pod, host)),
      zone: host?.metadata?.labels?.[ZONE_LABEL] ?? metadata?.labels?.[ZONE_LABEL],
      restarts: sum((status?.containerStatuses ?? []).map(({ restartCount }) => restartCount)),
      lastExit: findLastExit(pod),
      createdAt: metadata?.creationTimestamp?.toISOString(),
    };
  };
  return Promise.all(
    pods.flatMap((pod) => {
      const role = nodeRoleOf(pod);
      return role ? [readNode(pod, role)] : [];
    }),
  );
}

const hasControllerPort = ({ spec }: V1Pod): boolean =>
  (spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports)
    .some(({ name }) => name === listenerPortName({ purpose: "CONTROLLER", used: true }));

function findLastExit({ status }: V1Pod): ContainerExit | undefined {
  const exits = (status?.containerStatuses ?? []).flatMap((container) => {
    const exit = lastExitOf(container);
    if (!exit?.finishedAt) return [];
    return [{ container: container.name, at: exit.finishedAt.toISOString(), reason: describeExit(exit) }];
  });
  return exits.sort((a, b) => b.at.localeCompare(a.at))[0];
}

/** Returns a node for each pod that a StatefulSet or the last deployment expects, but that does not exist. */
export function listMissingNodes(
  { settings, kubectl, command }: StatusContext,
  { pods, statefulSets }: Workloads,
  applied: AppliedSettings | undefined,
): NodeStatus[] {
  const missing = new Map<string, NodeStatus>();
  const expect = (set: string, role: NodeRole, replicas: number, reason: NodeStatus["reason"]): void => {
    for (let ordinal = 0; ordinal < replicas; ordinal += 1) {
      const pod = `${set}-${ordinal}`;
      if (!missing.has(pod) && !pods.some(({ metadata }) => metadata?.name === pod))
        missing.set(pod, { pod, role, ready: false, state: "missing", reason });
    }
  };
  for (const set of statefulSets) {
    const [name, role] = [set.metadata?.name ?? "", nodeRoleOf(set)];
    const reason = { message: "the pod does not exist", command: kubectl(`describe statefulset ${name}`) };
    if (role) expect(name, role, set.spec?.replicas ?? 0, reason);
  }
  for (const { name, role, replicas } of applied ? deployedSets(applied, settings) : []) {
    const scale = statefulSets.find(({ metadata }) => metadata?.name === name)?.spec?.replicas;
    const message =
      scale === undefined ? "the pod does not exist" : `StatefulSet ${name} is scaled to ${pluralize(scale, "pod")}`;
    expect(name, role, replicas, { message, command: command("up", "--refresh") });
  }
  return [...missing.values()];
}

/** Counts only the pods that the stack file keeps, because a running deployment may have removed the others. */
function deployedSets(applied: AppliedSettings, settings: Settings) {
  const kept = listStatefulNodeSets(settings);
  const areControllersStopped = [applied, settings].some(
    ({ coordination }) => migrationPhaseLayout(coordination).controllers === "stopped",
  );
  return listStatefulNodeSets(applied)
    .filter(({ section }) => section !== "controllers" || !areControllersStopped)
    .map(({ name, section, replicas }) => ({
      name,
      role: ROLE_BY_SECTION[section],
      replicas: Math.min(replicas, kept.find((set) => set.name === name)?.replicas ?? 0),
    }));
}
