/**
 * Handles the first preview of a platform whose Kubernetes cluster the same deployment creates. That deployment chooses
 * some settings from the cluster, and `pulumi up --plan` fails if it differs from its preview. The preview therefore marks
 * the values that depend on these choices as unknown. It marks no others, because a caller's transforms read them.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { DeferredValue } from "../../components/shared/deferred.ts";
import type { ResourceScope } from "../../components/shared/scope.ts";
import type { DeploymentSettings } from "../deploymentSettings.ts";
import { applyAutomaticSettings, chooseAutomaticSettings } from "../state/automaticSettings.ts";
import type { ClusterTraits } from "../state/clusterTraits.ts";
import { unknownValue } from "../state/engineCalls.ts";

export interface UnknownCluster {
  /** The other settings that the deployment may choose. */
  readonly alternatives: readonly Settings[];
}

/** Each automatic setting has opposite values in these two clusters. */
const OPPOSITE_CLUSTERS: readonly ClusterTraits[] = [
  { isOpenShift: true, zones: [] },
  { isOpenShift: false, zones: ["a", "b", "c"] },
];

/** Returns the other settings that the deployment may choose. There are none for a platform that is already deployed. */
export const listAlternativeSettings = ({ settings, beforeChoices }: DeploymentSettings): Settings[] =>
  OPPOSITE_CLUSTERS.flatMap((traits) =>
    beforeChoices ? [applyAutomaticSettings(settings, chooseAutomaticSettings(beforeChoices, traits))] : [],
  ).filter((alternative) => !isDeepStrictEqual(alternative, settings));

export const UNKNOWN = new DeferredValue([], () => unknownValue() as string);

export const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !(value instanceof DeferredValue) && !pulumi.Output.isInstance(value);

/** Returns a copy of `value` that has an unknown deferred value wherever one of the alternatives differs. */
export function markDifferences<T>(value: T, alternatives: readonly unknown[]): T {
  const others = alternatives.filter((other) => JSON.stringify(other) !== JSON.stringify(value));
  if (others.length === 0) return value;
  if (!isContainer(value) || !others.every(isContainer)) return UNKNOWN as T;
  const mark = (key: string | number): unknown =>
    markDifferences(
      value[key],
      others.map((other) => other[key]),
    );
  if (Array.isArray(value))
    return (
      others.every((other) => other["length"] === value.length) ? value.map((_, index) => mark(index)) : UNKNOWN
    ) as T;
  const keys = new Set([value, ...others].flatMap((each) => Object.keys(each)));
  return Object.fromEntries([...keys].map((key) => [key, mark(key)])) as T;
}

const hideInput: pulumi.ResourceTransformation = ({ props, opts }) => ({
  props: { ...props, input: unknownValue() },
  opts,
});

/** Returns the scope for the records of the deployment, which contain its settings. */
export const withUnknownRecords = (scope: ResourceScope): ResourceScope => ({
  ...scope,
  options: { ...scope.options, transformations: [hideInput] },
});
