/** How long each step of a stack took the last time, for whoever waits for it again. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { cacheFolder } from "../../local/cache.ts";
import type { Step } from "./results.ts";

export interface StepTimes {
  /** Seconds; undefined for a step that was none yet, or a short one. */
  readonly of: (step: Step) => number | undefined;
  readonly keep: (step: Step, seconds: number) => void;
}

/** Seconds from which on somebody waits. */
const LONG = 5;

/** @param file where they are kept; where nobody may write there, they are forgotten */
export function stepTimes(
  stack: string,
  file = join(cacheFolder(), "times", `${encodeURIComponent(stack)}.json`),
): StepTimes {
  const known = read(file);
  const keyOf = ({ op, type, name }: Step): string => `${op} ${type} ${name}`;
  return {
    of: (step) => known[keyOf(step)],
    keep: (step, seconds) => {
      if (seconds < LONG) return;
      known[keyOf(step)] = Math.round(seconds);
      try {
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, JSON.stringify(known));
      } catch {
        // A home that is read-only, as in a container.
      }
    },
  };
}

function read(file: string): Record<string, number> {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as Record<string, number>;
  } catch {
    return {};
  }
}
