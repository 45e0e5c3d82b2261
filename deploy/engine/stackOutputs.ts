/**
 * Reads a stack's outputs from the engine's events. The CLI would read the whole state for each kind of output, three
 * times after a deployment.
 */
import type { Outputs } from "./results.ts";

/**
 * The key with which the engine marks special values when it serialises them, and the value that identifies a secret.
 */
const SIGNATURE_KEY = "4dabf18193072939515e22adb298388d";
const SECRET_SIGNATURE = "1b47061264138c4ac30d75fd1eb44270";

const isSecret = (value: unknown): boolean =>
  typeof value === "object" && value !== null && (value as Record<string, unknown>)[SIGNATURE_KEY] === SECRET_SIGNATURE;

/**
 * Replaces secrets at any depth.
 * @param placeholder replaces the value if the whole value is a secret
 */
function maskSecrets(value: unknown, placeholder: unknown): unknown {
  if (isSecret(value)) return placeholder;
  if (Array.isArray(value)) return value.map((item) => maskSecrets(item, "[secret]"));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, maskSecrets(item, "[secret]")]));
}

/**
 * Returns the outputs with their secrets masked.
 * @param outputs the stack's outputs from an engine event
 */
export const maskEventOutputs = (outputs: Readonly<Record<string, unknown>>): Outputs =>
  Object.fromEntries(Object.entries(outputs).map(([name, value]) => [name, maskSecrets(value, { secret: true })]));
