/** Decides which Kubernetes nodes the pods of a StatefulSet can use. */
import type { V1Taint, V1Toleration } from "@kubernetes/client-node";
import { ZONE_LABEL } from "../../../components/brokers/start/zone.ts";
import type { ApiJson } from "../../../components/shared/runtime/apiObjects.ts";
import type { NodeFacts } from "../facts.ts";
import type { Placement } from "../placements.ts";

/** The taints that Kubernetes and autoscalers put on a node while it starts, is unwell or is being drained. */
const TEMPORARY_TAINT = /^node\.(?:cloudprovider\.)?kubernetes\.io\/|ClusterAutoscaler$|^karpenter\.sh\/|not-ready$/;

export const zonesOfNodes = (nodes: readonly NodeFacts[]): string[] =>
  [...new Set(nodes.flatMap(({ labels }) => labels[ZONE_LABEL] ?? []))].sort();

const tolerates = ({ key, operator, value = "", effect }: ApiJson<V1Toleration>, taint: ApiJson<V1Taint>): boolean =>
  (!effect || effect === taint.effect) &&
  (!key || key === taint.key) &&
  (operator === "Exists" || value === (taint.value ?? ""));

const blockingTaints = ({ taints }: NodeFacts, { tolerations }: Placement): ApiJson<V1Taint>[] =>
  taints.filter(
    (taint) => taint.effect !== "PreferNoSchedule" && !tolerations.some((toleration) => tolerates(toleration, taint)),
  );

export const selectedNodes = (nodes: readonly NodeFacts[], { nodeSelector }: Placement): NodeFacts[] =>
  nodes.filter(({ labels }) => Object.entries(nodeSelector).every(([label, value]) => labels[label] === value));

/** Returns the nodes that are meant for the pods, even if they accept none at the moment. */
export const eligibleNodes = (nodes: readonly NodeFacts[], placement: Placement): NodeFacts[] =>
  selectedNodes(nodes, placement).filter((node) =>
    blockingTaints(node, placement).every(({ key = "" }) => TEMPORARY_TAINT.test(key)),
  );

export const hasRoom = (node: NodeFacts, placement: Placement): boolean =>
  blockingTaints(node, placement).length === 0 &&
  node.free.cpu >= placement.requests.cpu &&
  node.free.memory >= placement.requests.memory;
