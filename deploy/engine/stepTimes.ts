/** Remembers how long each step of a stack took last time, so that the progress display can show what to expect. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { cacheFolder } from "../../local/cache.ts";
import type { Step } from "./results.ts";

export interface StepDurationCache {
  /** Returns the step's last duration in seconds, or undefined if the step has never run or was short. */
  readonly lastSeconds: (step: Step) => number | undefined;
  /** Records a step's duration. */
  readonly record: (step: Step, seconds: number) => void;
}

/** Shorter steps are not recorded, because nobody notices the wait. */
const MIN_RECORDED_SECONDS = 5;

/**
 * Opens the cache of a stack.
 * @param file the cache file. If it is not writable, the durations are not saved.
 */
export function openStepDurationCache(
  stack: string,
  file = join(cacheFolder(), "times", `${encodeURIComponent(stack)}.json`),
): StepDurationCache {
  const durations = readDurations(file);
  const keyOf = ({ op, type, name }: Step): string => `${op} ${type} ${name}`;
  return {
    lastSeconds: (step) => durations[keyOf(step)],
    record: (step, seconds) => {
      if (seconds < MIN_RECORDED_SECONDS) return;
      durations[keyOf(step)] = Math.round(seconds);
      try {
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, JSON.stringify(durations));
      } catch {
        // The home directory may be read-only, for example in a container.
      }
    },
  };
}

function readDurations(file: string): Record<string, number> {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as Record<string, number>;
  } catch {
    return {};
  }
}
