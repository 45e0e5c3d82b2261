/** A stack's outputs as the engine's events have them: the CLI would read the whole state for each kind of them, three times after an `up`. */
import type { Outputs } from "./results.ts";

/** Marks values of special kinds in what the engine serialises, and a secret among them. */
const SIGNATURE = "4dabf18193072939515e22adb298388d";
const SECRET = "1b47061264138c4ac30d75fd1eb44270";

const isSecret = (value: unknown): boolean =>
  typeof value === "object" && value !== null && (value as Record<string, unknown>)[SIGNATURE] === SECRET;

/** @param inner what stands for a secret that is a part of an output */
function masked(value: unknown, inner: unknown): unknown {
  if (isSecret(value)) return inner;
  if (Array.isArray(value)) return value.map((item) => masked(item, "[secret]"));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, masked(item, "[secret]")]));
}

/** @param outputs of the stack, out of an event */
export const readOutputs = (outputs: Readonly<Record<string, unknown>>): Outputs =>
  Object.fromEntries(Object.entries(outputs).map(([name, value]) => [name, masked(value, { secret: true })]));
