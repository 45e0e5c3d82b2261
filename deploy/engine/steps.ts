/** Turns the engine's description of a step into a {@link Step}, which contains no values that may be secret. */
import type { StepEventMetadata } from "@pulumi/pulumi/automation/events.js";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { NAMESPACE_RESOURCE_TYPE } from "../plan/dataLoss.ts";
import type { Step, StepPods } from "./results.ts";

/** The engine sends this text in place of a value that only the deployment can know. */
const UNKNOWN_VALUE = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
const WORKLOAD_TYPES: readonly string[] = ["kubernetes:apps/v1:Deployment", "kubernetes:apps/v1:StatefulSet"];
const DELETIONS: readonly string[] = ["delete", "delete-replaced", "discard"];

interface ResourceState {
  readonly inputs?: unknown;
  readonly outputs?: unknown;
  /** The engine includes this in each state, although its types omit it. */
  readonly retainOnDelete?: boolean;
}

/** Reads the outputs too, because a resource that the program only reads has no inputs. */
function readMetadata(state: ResourceState | undefined, key: "name" | "namespace"): string | undefined {
  return [state?.inputs, state?.outputs]
    .map((values) => getAtPath(values, ["metadata", key]))
    .find((value): value is string => typeof value === "string" && value !== UNKNOWN_VALUE);
}

function readReplicas(state: ResourceState | undefined): number {
  if (!state) return 0;
  const counts = [state.inputs, state.outputs].map((values) => getAtPath(values, ["spec", "replicas"]));
  return counts.find((count) => typeof count === "number") ?? 1;
}

const readTemplate = (state: ResourceState | undefined): string =>
  JSON.stringify(getAtPath(state?.inputs, ["spec", "template"]) ?? null);

/** The name of the agent's ConfigMap ends in the digest of its code. */
const readAgentName = (state: ResourceState | undefined): string | undefined =>
  /"kafka-agent-[0-9a-f]{8}"/.exec(readTemplate(state))?.[0];

function describePods(op: string, old: ResourceState | undefined, next: ResourceState | undefined): StepPods {
  const [oldAgent, newAgent] = [readAgentName(old), readAgentName(next)];
  return {
    before: op === "create" ? 0 : readReplicas(old),
    after: DELETIONS.includes(op) ? 0 : readReplicas(next),
    ...(oldAgent && newAgent && oldAgent !== newAgent ? { hasNewAgent: true } : {}),
    ...(readTemplate(next).includes(UNKNOWN_VALUE) ? { hasUnknownValues: true } : {}),
  };
}

const skipsAwait = (state: ResourceState | undefined): boolean =>
  getAtPath(state?.inputs, ["metadata", "annotations", "pulumi.com/skipAwait"]) === "true";

export function toStep(metadata: StepEventMetadata): Step {
  const { op, urn, type, diffs, keys, detailedDiff } = metadata;
  const [old, next] = [metadata.old ?? undefined, metadata.new ?? undefined] as (ResourceState | undefined)[];
  const state = next ?? old;
  const namespace = readMetadata(state, type === NAMESPACE_RESOURCE_TYPE ? "name" : "namespace");
  const objectName = type.startsWith("kubernetes:") ? readMetadata(state, "name") : undefined;
  return {
    op,
    urn,
    type,
    // A name can contain single colons, but never a double colon.
    name: urn.slice(urn.lastIndexOf("::") + 2),
    ...(objectName === undefined ? {} : { objectName }),
    ...(namespace === undefined ? {} : { namespace }),
    ...(state?.retainOnDelete ? { retained: true } : {}),
    ...(WORKLOAD_TYPES.includes(type) ? { pods: describePods(op, old, next) } : {}),
    ...(WORKLOAD_TYPES.includes(type) && skipsAwait(next) ? { skipsAwait: true } : {}),
    diff: detailedDiff ? Object.keys(detailedDiff) : (diffs ?? []),
    replaceKeys: keys ?? [],
  };
}
