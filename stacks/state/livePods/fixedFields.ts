/**
 * Lets a preview pass for an object that has the alternative to a field of the program, set by a plain request. Such a
 * request comes from kubectl, or from the provider if a release before `68ae1e10` created the object. A deployment first
 * takes those fields over and can then remove one. A preview skips the takeover, and the API server rejects a field
 * beside its alternative.
 */
import * as pulumi from "@pulumi/pulumi";
import { ROLLING_UPDATE_STRATEGY } from "../../../components/shared/pod.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { containsValue } from "../../apiServer/fieldValues.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";

type Spec = Readonly<Record<string, unknown>>;

interface FixedField {
  readonly kind: string;
  /** The path of the map that contains the field. */
  readonly parent: readonly string[];
  readonly name: string;
  /** Returns the `spec` that the preview of an update uses instead. */
  readonly previewSpec: (spec: Spec) => Spec;
}

/** The provider skips the dry run of an object with an unknown value. */
const budgetField = (name: string, alternative: string): FixedField => ({
  kind: "PodDisruptionBudget",
  parent: ["spec"],
  name,
  previewSpec: (spec) => ({ ...spec, [alternative]: pulumi.output(pulumi.unknown) }),
});

const FIXED_FIELDS: readonly FixedField[] = [
  // The update then differs from a saved plan. An unknown strategy would not help, because the provider does not
  // normalise an object with an unknown value, so fields of the pod template would differ and appear as changes.
  {
    kind: "StatefulSet",
    parent: ["spec", "updateStrategy"],
    name: "rollingUpdate",
    previewSpec: (spec) => ({ ...spec, updateStrategy: ROLLING_UPDATE_STRATEGY }),
  },
  budgetField("maxUnavailable", "minAvailable"),
  budgetField("minAvailable", "maxUnavailable"),
];

export interface FixedObject {
  readonly name: string | undefined;
  readonly field: FixedField;
  /** Undefined if Pulumi compares the program with something else, such as the refreshed object. */
  readonly stored: LiveKubernetesObject | undefined;
}

function hasFixedField({ kind, metadata }: LiveKubernetesObject, field: FixedField): boolean {
  const path = [...field.parent, field.name].map((key) => `f:${key}`);
  return (
    kind === field.kind &&
    (metadata?.managedFields ?? []).some(
      ({ operation, fieldsV1 }) => operation === "Update" && getAtPath(fieldsV1, path) !== undefined,
    )
  );
}

/**
 * Returns the objects that have a field which a dry run of server-side apply cannot remove.
 * @param stored the objects in Pulumi's state, or none if it is known that the engine does not compare with those
 */
export const listObjectsWithFixedField = (
  live: readonly LiveKubernetesObject[],
  stored: readonly LiveKubernetesObject[],
): FixedObject[] =>
  live.flatMap((object) =>
    FIXED_FIELDS.filter((field) => hasFixedField(object, field)).map((field) => {
      const name = object.metadata?.name;
      return {
        name,
        field,
        stored: stored.find(({ kind, metadata }) => kind === field.kind && metadata?.name === name),
      };
    }),
  );

/** Returns a transformation that avoids the rejected dry runs of these objects. It is meant only for previews. */
export const avoidFixedFields =
  (objects: readonly FixedObject[]): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    const name = getAtPath(props, ["metadata", "name"]);
    const object = objects.find((each) => type.endsWith(`:${each.field.kind}`) && each.name === name);
    if (object === undefined) return undefined;
    const { field, stored } = object;
    const wanted = getAtPath(props, field.parent);
    if (getAtPath(wanted, [field.name]) !== undefined) return undefined;
    // A refresh has seen the replacement if the state has the field.
    const seen = getAtPath(stored, field.parent);
    if (!containsValue(seen, wanted) || getAtPath(seen, [field.name]) !== undefined)
      return { props: { ...props, spec: field.previewSpec(props["spec"] as Spec) }, opts };
    // Another `spec` would show an update that the deployment does not make. If the object is updated for another
    // reason, the dry run sends the live values of an ignored map.
    return { props, opts: pulumi.mergeOptions(opts, { ignoreChanges: [field.parent.join(".")] }) };
  };
