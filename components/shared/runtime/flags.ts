/** Parses the flag values of agent commands. */
import { InvalidArgumentError } from "commander";
import { parseDurationMs, parseQuantityBytes } from "../../../kafka/values/units.ts";

export function parseDurationFlag(text: string): number {
  const ms = parseDurationMs(text);
  if (ms === undefined) throw new InvalidArgumentError("expected a duration such as 300s or 5m");
  return ms;
}

export function parseSizeFlag(text: string): number {
  const bytes = parseQuantityBytes(text);
  if (bytes === undefined || bytes < 1) throw new InvalidArgumentError("expected a size such as 8Mi");
  return bytes;
}

export function parsePositiveIntegerFlag(text: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < 1) throw new InvalidArgumentError("expected an integer of at least 1");
  return value;
}

/** Collects the values of a flag that may be given several times. */
export const collectRepeatedFlag = (text: string, previous: string[] = []): string[] => [...previous, text];
