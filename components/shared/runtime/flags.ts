/** Parsers for the flags of roles. */
import { InvalidArgumentError } from "commander";
import { durationMs, quantityBytes } from "../../../kafka/values/units.ts";

export function duration(text: string): number {
  const ms = durationMs(text);
  if (ms === undefined) throw new InvalidArgumentError("expected a duration such as 300s or 5m");
  return ms;
}

export function size(text: string): number {
  const bytes = quantityBytes(text);
  if (bytes === undefined || bytes < 1) throw new InvalidArgumentError("expected a size such as 8Mi");
  return bytes;
}

export function positiveInteger(text: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < 1) throw new InvalidArgumentError("expected an integer from 1");
  return value;
}

/** For a flag that may be given several times. */
export const repeated = (text: string, others: string[] = []): string[] => [...others, text];
