/**
 * A property value as the engine and a provider exchange it. It is JSON with two special cases: a secret is wrapped in
 * an envelope, and a value that is unknown until the update is a fixed string. See sdk/go/common/resource/properties.go
 * in pulumi/pulumi.
 */
export type PropertyValue = null | boolean | number | string | PropertyValue[] | { [key: string]: PropertyValue };
export type PropertyMap = Record<string, PropertyValue>;

const SIGNATURE = "4dabf18193072939515e22adb298388d";
const SECRET = "1b47061264138c4ac30d75fd1eb44270";
/** The string that represents a value that is unknown until the update. */
export const UNKNOWN_VALUE_SENTINEL = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

const isMap = (value: PropertyValue): value is PropertyMap =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export const isSecretEnvelope = (value: PropertyValue | undefined): value is PropertyMap =>
  value !== undefined && isMap(value) && value[SIGNATURE] === SECRET;

/** Marks a value as secret. */
export const wrapInSecretEnvelope = (value: PropertyValue): PropertyValue => ({ [SIGNATURE]: SECRET, value });

export const containsUnknownValue = (value: PropertyValue): boolean =>
  value === UNKNOWN_VALUE_SENTINEL ||
  (typeof value === "object" && value !== null && Object.values(value).some(containsUnknownValue));

/** Returns the value without secret envelopes, and without the nulls that represent absent properties. */
export function unwrapSecretValue(value: PropertyValue): PropertyValue {
  if (isSecretEnvelope(value)) return unwrapSecretValue(value["value"] ?? null);
  if (Array.isArray(value)) return value.map(unwrapSecretValue);
  return isMap(value) ? unwrapSecretProperties(value) : value;
}

export const unwrapSecretProperties = (value: PropertyMap): PropertyMap =>
  Object.fromEntries(
    Object.entries(value)
      .filter(([, item]) => item !== null)
      .map(([key, item]) => [key, unwrapSecretValue(item)]),
  );
