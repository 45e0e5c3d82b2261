/** Stores and describes the sequences that have violated a property. */
import { readFileSync, writeFileSync } from "node:fs";
import { Document, isMap, isSeq, parse } from "yaml";
import { PROPERTIES, type Violation } from "./properties/property.ts";
import { formatStep, type Sequence } from "./steps.ts";

export interface TrialResult {
  /** The steps that were taken, which end with the first violation unless the trial kept going. */
  readonly sequence: Sequence;
  readonly violations: readonly Violation[];
  /** Set if the trial itself could not continue. */
  readonly error?: string;
}

export interface StoredCase extends Sequence {
  /** The title of the test. */
  readonly title: string;
}

export const readCase = (path: string): StoredCase => parse(readFileSync(path, "utf8")) as StoredCase;

export function writeCase(path: string, { sequence, violations: [first] }: TrialResult): void {
  const document = new Document(
    { title: first && PROPERTIES[first.property], ...sequence },
    { aliasDuplicateObjects: false },
  );
  const [steps, settings] = [document.get("steps"), document.getIn(["start", "settings"])];
  const oneLiners = [
    ...(isSeq(steps) ? steps.items : []),
    ...(isMap(settings) ? settings.items.map(({ value }) => value) : []),
  ];
  for (const node of oneLiners) if (isMap(node)) node.flow = true;
  writeFileSync(path, document.toString({ lineWidth: 0 }));
}

export function formatFailure({ sequence: { start, steps }, violations, error }: TrialResult): string {
  const window = start.window === "none" ? "" : `, with a maintenance window that is ${start.window}`;
  return [
    `# Deploy the starting stack${start.isFromRelease ? " with the previous release" : ""}${window}`,
    ...steps.map(formatStep),
    ...violations.map(({ property, message }) => `\nViolated: ${PROPERTIES[property]}\n${message}`),
    ...(error === undefined ? [] : [`\nThe trial could not continue:\n${error}`]),
  ].join("\n");
}
