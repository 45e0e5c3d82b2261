/**
 * Implements the random provider. A result is generated once, stored in the state, and regenerated when any input
 * changes. It is modelled on release 4.21.2 of pulumi-random.
 */
import { isDeepStrictEqual } from "node:util";
import { RANDOM_RESOURCE_TYPES, type RandomResourceType } from "./resources.ts";
import { containsUnknownValue, type PropertyMap, UNKNOWN_VALUE_SENTINEL, unwrapSecretProperties } from "./values.ts";

export interface InputCheckFailure {
  readonly property: string;
  readonly reason: string;
}

function requireResourceType(type: string): RandomResourceType {
  const kind = RANDOM_RESOURCE_TYPES[type];
  if (kind) return kind;
  const known = Object.keys(RANDOM_RESOURCE_TYPES).map((token) => token.split(":")[2]);
  throw new Error(
    `${type}: not supported by the built-in substitute for the random provider; expected one of ${known.join(", ")}. Install the real plugin to use it.`,
  );
}

/** Returns the inputs with their defaults filled in, so that omitting a default value does not count as a change. */
function withDefaults(kind: RandomResourceType, inputs: PropertyMap): PropertyMap {
  const defaults = Object.entries(kind.inputs).filter(
    (entry): entry is [string, string | number | boolean] => entry[1] !== undefined,
  );
  return { ...Object.fromEntries(defaults), ...inputs };
}

/** Returns a failure for each missing input, and for each input that this resource type does not support. */
export function checkRandomInputs(type: string, rawInputs: PropertyMap): InputCheckFailure[] {
  const [kind, inputs] = [requireResourceType(type), unwrapSecretProperties(rawInputs)];
  const known = [...Object.keys(kind.inputs), "keepers"];
  const unknown = Object.keys(inputs).filter((key) => !known.includes(key) && !key.startsWith("__"));
  return [
    ...kind.required
      .filter((key) => (inputs[key] ?? null) === null)
      .map((property) => ({ property, reason: "is required" })),
    ...unknown.map((property) => ({
      property,
      reason: `not supported by the built-in substitute for the random provider; expected one of ${known.join(", ")}`,
    })),
  ];
}

/** Returns the names of the changed inputs. Any change replaces the resource. */
export function diffRandomInputs(type: string, olds: PropertyMap, news: PropertyMap): string[] {
  const kind = requireResourceType(type);
  const [before, after] = [olds, news].map((inputs) => unwrapSecretProperties(withDefaults(kind, inputs)));
  return [...Object.keys(kind.inputs), "keepers"].filter((key) => !isDeepStrictEqual(before?.[key], after?.[key]));
}

/** Generates the resource's outputs. They are unknown during a preview, or if any input is still unknown. */
export function createRandomResource(
  type: string,
  rawInputs: PropertyMap,
  preview: boolean,
): { id: string; outputs: PropertyMap } {
  const kind = requireResourceType(type);
  const inputs = withDefaults(kind, rawInputs);
  if (preview || containsUnknownValue(inputs)) {
    return {
      id: "",
      outputs: { ...inputs, ...Object.fromEntries(kind.results.map((key) => [key, UNKNOWN_VALUE_SENTINEL])) },
    };
  }
  const { id, outputs } = kind.generate(unwrapSecretProperties(inputs));
  return { id, outputs: { ...inputs, ...outputs } };
}
