/**
 * What a machine's own cluster leaves out of a stack: parts whose images the embedded one cannot make, and on a small machine those
 * that take gigabytes. A part that the stack file itself switches on stays.
 */
import { totalmem } from "node:os";
import { type Tree, valueAt } from "../../components/shared/settings/path.ts";
import { parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { layersOf } from "../../stacks/settings/layers.ts";
import { mergeLayers } from "../../stacks/settings/merge.ts";

const WITHOUT_IMAGE = ["ksqldb", "ui"];
const LARGE = ["schemaRegistry", "connect"];
/** 8 GiB beside Kubernetes and the brokers. Not what is free: that changes with what runs already. */
const ROOM = 12 * 2 ** 30;

/** Parts that a preset brings and the stack file does not ask for, of those. @param memory bytes of the machine */
export function leftOutHere(stackFile: Tree, embedded: boolean, memory = totalmem()): string[] {
  return [...(embedded ? WITHOUT_IMAGE : []), ...(memory < ROOM ? LARGE : [])].filter((part) =>
    comesByPreset(stackFile, part),
  );
}

/** The large parts that a stack has. */
export const largeParts = (stackFile: Tree): string[] =>
  LARGE.filter((part) => valueAt(mergeLayers(layersOf(stackFile)), [part, "enabled"]) === true);

function comesByPreset(stackFile: Tree, part: string): boolean {
  const path = [part, "enabled"];
  return valueAt(mergeLayers(layersOf(stackFile)), path) === true && valueAt(stackFile, path) !== true;
}

/** The stack file's text without these parts. */
export function withoutParts(text: string, parts: readonly string[]): string {
  if (parts.length === 0) return text;
  const copy = parseYaml(text);
  for (const part of parts) {
    const key = copy.hasIn(["config", part]) ? part : `kafka-platform:${part}`;
    if (copy.hasIn(["config", key])) copy.setIn(["config", key, "enabled"], false);
    else copy.setIn(["config", key], copy.createNode({ enabled: false }));
  }
  return copy.toString();
}

/** Says so in one line, with what brings them; nothing where all are there. */
export const leftOutText = (stack: string, parts: readonly string[]): string | undefined =>
  parts.length === 0
    ? undefined
    : `Left out on this machine: ${parts.join(", ")}. \`kafka-platform:${parts[0]}: { enabled: true }\` in Pulumi.${stack}.yaml brings it.`;
