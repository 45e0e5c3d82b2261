/** Renders docs/settings.md, which lists every key of a stack file with its allowed values and its default. */
import * as z from "zod";
import { SettingsSchema } from "../../components/schema.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { GENERATED_PAGE_NOTICE, renderMarkdownTable } from "./table.ts";

/** The subset of JSON Schema that the settings use. */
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

/** A top-level key with at most this many rows does not get a section of its own. */
const MAX_ROWS_WITHOUT_SECTION = 6;

/**
 * Returns the alternative in `anyOf` (such as an object or null) that has this keyword, or otherwise the schema itself.
 */
const alternativeWith = (keyword: keyof Schema, schema: Schema): Schema =>
  schema.anyOf?.find((alternative) => typeof alternative[keyword] === "object") ?? schema;

/** Every pod has the same four resource keys, so the page explains them only once. */
const isResources = (schema: Schema): boolean => Object.keys(schema.properties ?? {}).join() === "requests,limits";

/**
 * Yields the keys at every depth, including those inside maps with arbitrary names (`<name>`) and inside lists (`[]`).
 */
function* walkKeys(path: string, schema: Schema): Generator<readonly [string, Schema]> {
  const merged = { ...alternativeWith("properties", schema), ...schema };
  const entrySchema = alternativeWith("additionalProperties", schema).additionalProperties;
  const inner = {
    ".<name>": typeof entrySchema === "object" ? entrySchema : {},
    "[]": alternativeWith("items", schema).items ?? {},
  };
  const nested = Object.entries(inner).flatMap(([suffix, innerSchema]) => {
    const { properties } = alternativeWith("properties", innerSchema);
    return properties ? [[`${path}${suffix}`, properties] as const] : [];
  });
  const children = isResources(merged) ? [] : merged.properties ? [[path, merged.properties] as const] : nested;
  if (merged.description !== undefined || children.length === 0) yield [path, merged];
  for (const [parent, properties] of children)
    for (const [key, value] of Object.entries(properties)) yield* walkKeys(`${parent}.${key}`, value);
}

function describeValues({ enum: choices, type, anyOf, minimum, items }: Schema): string {
  if (choices) return choices.map((choice) => `\`${choice}\``).join(", ");
  if (anyOf) return [...new Set(anyOf.map(describeValues))].filter((text) => text !== "").join(" or ");
  if (type === undefined) return "";
  if (items) return items.enum ? `list of ${describeValues(items)}` : `list of ${describeValues(items)}s`;
  const name = [type].flat().join(" or ").replace("integer", "whole number");
  return minimum !== undefined && minimum > 0 ? `${name} from ${minimum}` : name;
}

function defaultText(value: unknown, schema: Schema): string {
  if (value === undefined) return "";
  if (isResources(schema)) return `\`${JSON.stringify(value).replaceAll('"', "").replaceAll(/[:,]/g, "$& ")}\``;
  // Durations are parsed into milliseconds, but users write them as text.
  if (schema.type === "string" && typeof value === "number") return `\`${formatDuration(value)}\``;
  return value === null || typeof value !== "object" ? `\`${JSON.stringify(value).replace(/^"|"$/g, "")}\`` : "";
}

export function renderSettingsPage(): string {
  const schema = z.toJSONSchema(SettingsSchema, { io: "input", target: "draft-7" }) as Schema;
  const { settings } = loadSettings({}, { today: "2000-01-01" });
  const sections = new Map<string, string[][]>();
  for (const [key, sectionSchema] of Object.entries(schema.properties ?? {})) {
    const rows = [...walkKeys(key, sectionSchema)].map(([path, keySchema]) => [
      `\`${path}\``,
      keySchema.description ?? "",
      isResources(keySchema) ? "resources" : keySchema.properties ? "" : describeValues(keySchema),
      defaultText(getAtPath(settings, path.split(".")), keySchema),
    ]);
    const title = rows.length > MAX_ROWS_WITHOUT_SECTION ? key : "General";
    sections.set(title, [...(sections.get(title) ?? []), ...rows]);
  }
  return `# Settings\n\n${GENERATED_PAGE_NOTICE}\n
Every key of a stack file, below \`kafka-platform:\`; \`[]\` stands for an entry of a list. Defaults are those without a preset:
\`npx kafka-platform explain <stack>\` shows what a stack really gets. Sizes are written as in Kubernetes (\`500Gi\`), heaps as for the
JVM (\`8g\`), durations as a whole number with \`ms\`, \`s\`, \`m\`, \`h\`, \`d\` or \`w\`. *Resources* have the keys \`requests.cpu\`,
\`requests.memory\`, \`limits.cpu\` and \`limits.memory\`.\n
${[...sections].map(([title, rows]) => `## ${title}\n\n${renderMarkdownTable(["key", "meaning", "value", "default"], rows)}\n`).join("\n")}`;
}
