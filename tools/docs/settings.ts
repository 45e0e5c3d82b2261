/** docs/settings.md: every key of a stack file, with its values and its default. */
import * as z from "zod";
import { SettingsSchema } from "../../components/schema.ts";
import { valueAt } from "../../components/shared/settings/path.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { MADE, table } from "./table.ts";

/** The part of JSON Schema that the settings use. */
interface Schema {
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly minimum?: number;
}

/** So many rows are no section of their own. */
const FEW = 6;

/** The schema itself, or the one of its alternatives (such as an object or null) that has this keyword. */
const having = (keyword: keyof Schema, schema: Schema): Schema =>
  schema.anyOf?.find((one) => typeof one[keyword] === "object") ?? schema;

/** Every pod has the same four keys there, which the page explains once. */
const isResources = (schema: Schema): boolean => Object.keys(schema.properties ?? {}).join() === "requests,limits";

/** Keys at any depth: inside mappings of free names (`<name>`) and inside lists (`[]`) too. */
function* keys(path: string, schema: Schema): Generator<readonly [string, Schema]> {
  const own = { ...having("properties", schema), ...schema };
  const named = having("additionalProperties", schema).additionalProperties;
  const inner = { ".<name>": typeof named === "object" ? named : {}, "[]": having("items", schema).items ?? {} };
  const nested = Object.entries(inner).flatMap(([suffix, one]) => {
    const { properties } = having("properties", one);
    return properties ? [[`${path}${suffix}`, properties] as const] : [];
  });
  const below = isResources(own) ? [] : own.properties ? [[path, own.properties] as const] : nested;
  if (own.description !== undefined || below.length === 0) yield [path, own];
  for (const [parent, properties] of below)
    for (const [key, value] of Object.entries(properties)) yield* keys(`${parent}.${key}`, value);
}

function values({ enum: choices, type, anyOf, minimum, items }: Schema): string {
  if (choices) return choices.map((choice) => `\`${choice}\``).join(", ");
  if (anyOf) return [...new Set(anyOf.map(values))].filter((text) => text !== "").join(" or ");
  if (type === undefined) return "";
  if (items) return items.enum ? `list of ${values(items)}` : `list of ${values(items)}s`;
  const name = [type].flat().join(" or ").replace("integer", "whole number");
  return minimum !== undefined && minimum > 0 ? `${name} from ${minimum}` : name;
}

function defaultText(value: unknown, schema: Schema): string {
  if (value === undefined) return "";
  if (isResources(schema)) return `\`${JSON.stringify(value).replaceAll('"', "").replaceAll(/[:,]/g, "$& ")}\``;
  // Durations are read as milliseconds, and written as text.
  if (schema.type === "string" && typeof value === "number") return `\`${humanDuration(value)}\``;
  return value === null || typeof value !== "object" ? `\`${JSON.stringify(value).replace(/^"|"$/g, "")}\`` : "";
}

export function settingsPage(): string {
  const schema = z.toJSONSchema(SettingsSchema, { io: "input", target: "draft-7" }) as Schema;
  const { settings } = loadSettings({}, { today: "2000-01-01" });
  const sections = new Map<string, string[][]>();
  for (const [key, part] of Object.entries(schema.properties ?? {})) {
    const rows = [...keys(key, part)].map(([path, one]) => [
      `\`${path}\``,
      one.description ?? "",
      isResources(one) ? "resources" : one.properties ? "" : values(one),
      defaultText(valueAt(settings, path.split(".")), one),
    ]);
    const title = rows.length > FEW ? key : "General";
    sections.set(title, [...(sections.get(title) ?? []), ...rows]);
  }
  return `# Settings\n\n${MADE}\n
Every key of a stack file, below \`kafka-platform:\`; \`[]\` stands for an entry of a list. Defaults are those without a preset:
\`npm run config -- explain <stack>\` shows what a stack really gets. Sizes are written as in Kubernetes (\`500Gi\`), heaps as for the
JVM (\`8g\`), durations as a whole number with \`ms\`, \`s\`, \`m\`, \`h\`, \`d\` or \`w\`. *Resources* have the keys \`requests.cpu\`,
\`requests.memory\`, \`limits.cpu\` and \`limits.memory\`.\n
${[...sections].map(([title, rows]) => `## ${title}\n\n${table(["key", "meaning", "value", "default"], rows)}\n`).join("\n")}`;
}
