/**
 * Lets a preview pass for objects that releases before `68ae1e10` created. The provider created those with a plain
 * request, so its field manager for server-side apply does not own their fields. A deployment first takes the fields
 * over and can then remove one. A preview skips the takeover, and the API server rejects a field beside its alternative.
 */
import * as pulumi from "@pulumi/pulumi";
import { ROLLING_UPDATE_STRATEGY } from "../../../components/shared/pod.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";

type Spec = Readonly<Record<string, unknown>>;

interface FixedField {
  /** The path in `managedFields`. */
  readonly path: readonly string[];
  /** Returns the `spec` that a preview uses instead. */
  readonly previewSpec: (spec: Spec) => Spec;
}

const FIXED_FIELDS: Readonly<Record<string, FixedField>> = {
  // The update then differs from a saved plan. An unknown strategy would not help, because the provider does not
  // normalise an object with an unknown value, so fields of the pod template would differ and appear as changes.
  StatefulSet: {
    path: ["f:spec", "f:updateStrategy", "f:rollingUpdate"],
    previewSpec: (spec) => ({ ...spec, updateStrategy: ROLLING_UPDATE_STRATEGY }),
  },
  // A stack with pools has `minAvailable` instead. The provider skips the dry run of an object with an unknown value.
  PodDisruptionBudget: {
    path: ["f:spec", "f:maxUnavailable"],
    previewSpec: (spec) =>
      spec["minAvailable"] === undefined ? spec : { ...spec, minAvailable: pulumi.output(pulumi.unknown) },
  },
};

/** Returns the objects that have a field which a dry run of server-side apply cannot remove. */
export const listObjectsWithFixedField = (live: readonly LiveKubernetesObject[]): LiveKubernetesObject[] =>
  live.filter(({ kind, metadata }) => {
    const path = FIXED_FIELDS[kind]?.path;
    return (metadata?.managedFields ?? []).some(
      ({ operation, fieldsV1 }) =>
        operation === "Update" && path !== undefined && getAtPath(fieldsV1, path) !== undefined,
    );
  });

/** Returns a transformation that avoids the rejected dry runs of these objects. It is meant only for previews. */
export const avoidFixedFields =
  (objects: readonly LiveKubernetesObject[]): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    const name = getAtPath(props, ["metadata", "name"]);
    const object = objects.find(({ kind, metadata }) => type.endsWith(`:${kind}`) && metadata?.name === name);
    const field = object && FIXED_FIELDS[object.kind];
    return field && { props: { ...props, spec: field.previewSpec(props["spec"] as Spec) }, opts };
  };
