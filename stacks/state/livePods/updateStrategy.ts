/**
 * Lets a preview pass for StatefulSets that releases before `68ae1e10` created. The provider created those with a plain
 * request, so its field manager for server-side apply does not own `rollingUpdate`. A deployment first takes the field
 * over and then removes it. A preview skips the takeover, and the API server rejects `OnDelete` beside that field.
 */
import * as pulumi from "@pulumi/pulumi";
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
 * Returns a transformation that makes the update strategy of these StatefulSets unknown. The provider then skips the dry
 * run, and a saved plan accepts the real value. It is meant only for previews.
 */
export const deferUpdateStrategy =
  (names: readonly string[]): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    const isListed = names.some((name) => name === getAtPath(props, ["metadata", "name"]));
    if (type !== "kubernetes:apps/v1:StatefulSet" || !isListed) return undefined;
    const spec = { ...(props["spec"] as object), updateStrategy: pulumi.output(pulumi.unknown) };
    return { props: { ...props, spec }, opts };
  };
