/**
 * Parses the strings in Pulumi's configuration. This is separate from stacks/settings/files/source.ts because CLI
 * commands read stack files without an engine.
 */
import * as z from "zod";
import { SettingsSchema } from "../../../components/schema.ts";

/**
 * Parses a top-level configuration value. The engine passes strings unchanged and everything else as JSON, so the
 * setting's type in the schema decides whether the text is parsed as JSON. Parsing also converts the quoted values that
 * `pulumi config set` writes, such as `deletionProtection: "false"`.
 * @param name the top-level key, without the project's name
 */
export function parsePulumiConfigValue(name: string, text: string): unknown {
  const schema = Object.hasOwn(SettingsSchema.shape, name)
    ? SettingsSchema.shape[name as keyof typeof SettingsSchema.shape]
    : undefined;
  if (schema instanceof z.ZodEnum || schema instanceof z.ZodString) return text;
  try {
    return parsePulumiJson(text);
  } catch {
    return text;
  }
}

/** Parses JSON from the engine, and restores dates to the form in which they were written. */
export const parsePulumiJson = (text: string): unknown =>
  // A reviver makes parsing several times slower, and few values contain a date.
  text.includes("00:00:00")
    ? JSON.parse(text, (_, value: unknown) => (typeof value === "string" ? restoreDate(value) : value))
    : JSON.parse(text);

/** Turns a timestamp at midnight UTC back into a date, because the engine converts unquoted dates to timestamps. */
const restoreDate = (text: string): string =>
  text.replace(/^(\d{4}-\d\d-\d\d)(?: 00:00:00 \+0000 UTC|T00:00:00Z)$/, "$1");
