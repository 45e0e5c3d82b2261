/** When a restore of each archived topic was last proven: drills write it into a ConfigMap, which is mounted here. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Family } from "./text.ts";

/** @param folder one file a topic, with the time as its text; those that begin with two dots are Kubernetes' own */
export function provenRestores(folder: string | undefined): Family {
  const topics = folder !== undefined && existsSync(folder) ? readdirSync(folder) : [];
  const samples = topics
    .filter((name) => !name.startsWith(".."))
    .map((topic) => [{ topic }, Date.parse(readFileSync(join(folder ?? "", topic), "utf8")) / 1000] as const);
  return {
    name: "kafka_last_proven_restore_timestamp_seconds",
    help: "When a drill last restored archived records of a topic as they are archived.",
    samples: samples.filter(([, seconds]) => Number.isFinite(seconds)),
  };
}
