/** Keeps the compatibility levels of the declared subjects as the stack file declares them. */

import type { SchemaDeclaration } from "../schemas/declaration.ts";
import type { SchemaRegistryClient } from "./api.ts";

export type Retrying = <T>(what: string, request: () => Promise<T>) => Promise<T>;

/** An undefined level means that the subject has the level of the registry. */
export interface LevelChange {
  readonly subject: string;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

export interface LevelComparison {
  readonly changes: readonly LevelChange[];
  /** The levels that are left alone. */
  readonly undeclared: readonly LevelChange[];
}

/**
 * A level that the stack file does not declare may have been set by hand, before it could be declared. It is therefore
 * removed only if that changes nothing today, so that the subject follows later changes of the registry's level.
 * @param declarations the declared subjects that exist in the registry
 */
export async function compareLevels(
  api: SchemaRegistryClient,
  declarations: readonly (readonly [subject: string, declaration: SchemaDeclaration])[],
  retrying: Retrying,
): Promise<LevelComparison> {
  const differences: LevelChange[] = [];
  for (const [subject, { compatibility: to }] of declarations) {
    const from = await retrying(subject, () => api.subjectCompatibility(subject));
    if (from !== to) differences.push({ subject, from, to });
  }
  const global = differences.length > 0 ? await retrying("the schema registry", () => api.compatibility()) : undefined;
  const isChange = ({ from, to }: LevelChange): boolean => to !== undefined || from === global;
  return { changes: differences.filter(isChange), undeclared: differences.filter((level) => !isChange(level)) };
}

export async function setLevels(
  api: SchemaRegistryClient,
  changes: readonly LevelChange[],
  side: "from" | "to",
  retrying: Retrying,
): Promise<void> {
  for (const { subject, [side]: level } of changes)
    await retrying(`the compatibility of ${subject}`, () => api.setSubjectCompatibility(subject, level));
}

export const formatLevel = (level: string | undefined): string => level ?? "that of the registry";
