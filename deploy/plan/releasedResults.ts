/**
 * Keeps `losses` working for a value that lacks the typed plans, such as a result that release 0.6.0 returned and that a
 * caller has stored. No deployment is ever decided from such a value.
 */
import { REMOVAL_HEADINGS, type RemovalLines } from "../../stacks/plan/text.ts";
import type { Message } from "../engine/results.ts";

export function parseRemovalWarnings(warnings: readonly Message[]): RemovalLines {
  const readLines = (kind: keyof RemovalLines): string[] =>
    warnings
      .filter(({ text }) => text.startsWith(REMOVAL_HEADINGS[kind]))
      .flatMap(({ text }) => text.split("\n").slice(1))
      .map((line) => line.trim());
  return {
    lostData: readLines("lostData"),
    revokedAccess: readLines("revokedAccess"),
    disabledSafeguards: readLines("disabledSafeguards"),
  };
}
