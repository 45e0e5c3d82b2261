/**
 * Marks settings that nodes, or clients and brokers, must have in common until all of them have changed. An `up` that changes one and
 * is cut short leaves nodes with either value: the next change has to be legal from both (lastUp/interrupted.ts).
 */
import * as z from "zod";

interface Mark {
  /** The only value that counts, as JSON text; default any. */
  readonly only?: string;
}
export const SHARED = z.registry<Mark>();

export const sharedByNodes = <S extends z.ZodType>(schema: S, mark: Mark = {}): S => {
  SHARED.add(schema, mark);
  return schema;
};
