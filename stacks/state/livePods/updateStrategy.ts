/**
 * Lets a preview pass for StatefulSets that releases before `68ae1e10` created. The provider created those with a plain
 * request, so its field manager for server-side apply does not own `rollingUpdate`. A deployment first takes the field
 * over and then removes it. A preview skips the takeover, and the API server rejects `OnDelete` beside that field.
 */
import type * as pulumi from "@pulumi/pulumi";
import { ROLLING_UPDATE_STRATEGY } from "../../../components/shared/pod.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";

const ROLLING_UPDATE_FIELD = ["f:spec", "f:updateStrategy", "f:rollingUpdate"];

/** Returns the names of the StatefulSets from which a dry run of server-side apply cannot remove `rollingUpdate`. */
export const listSetsWithFixedStrategy = (live: readonly LiveKubernetesObject[]): string[] =>
  live.flatMap(({ kind, metadata }) => {
    const isFixed = metadata?.managedFields?.some(
      ({ operation, fieldsV1 }) => operation === "Update" && getAtPath(fieldsV1, ROLLING_UPDATE_FIELD) !== undefined,
    );
    return kind === "StatefulSet" && isFixed === true ? (metadata?.name ?? []) : [];
  });

/**
 * Returns a transformation that keeps the update strategy of these StatefulSets. It is meant only for previews.
 *
 * The update therefore differs from a saved plan. An unknown strategy would not help, because the provider does not
 * normalise an object with an unknown value, so other fields would differ, and would appear as changes.
 */
export const keepUpdateStrategy =
  (names: readonly string[]): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    const isListed = names.some((name) => name === getAtPath(props, ["metadata", "name"]));
    if (type !== "kubernetes:apps/v1:StatefulSet" || !isListed) return undefined;
    const spec = { ...(props["spec"] as object), updateStrategy: ROLLING_UPDATE_STRATEGY };
    return { props: { ...props, spec }, opts };
  };
