/** How text of the engine's configuration is read; apart from source.ts, as command lines read stack files without an engine. */
import * as z from "zod";
import { SettingsSchema } from "../../../components/schema.ts";

/**
 * The engine passes text as it is and everything else as JSON; only the schema knows which is which. `pulumi config set`
 * writes all that it is given as text: `deletionProtection: "false"`.
 * @param name top-level key, without the project's name
 */
export function engineValue(name: string, text: string): unknown {
  const schema = Object.hasOwn(SettingsSchema.shape, name)
    ? SettingsSchema.shape[name as keyof typeof SettingsSchema.shape]
    : undefined;
  if (schema instanceof z.ZodEnum || schema instanceof z.ZodString) return text;
  try {
    return fromJson(text);
  } catch {
    return text;
  }
}

/** JSON of the engine's, with dates as they were written. */
export const fromJson = (text: string): unknown =>
  JSON.parse(text, (_, found: unknown) => (typeof found === "string" ? date(found) : found));

/** An unquoted date in a stack file is a timestamp to the engine; it means the day that stands there. */
const date = (text: string): string => text.replace(/^(\d{4}-\d\d-\d\d)(?: 00:00:00 \+0000 UTC|T00:00:00Z)$/, "$1");
