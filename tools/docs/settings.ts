/** Renders docs/settings.md, which lists every key of a stack file with its allowed values and its default. */
import { stringify } from "yaml";
import * as z from "zod";
import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { SettingsSchema } from "../../components/schema.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { GENERAL_INTRODUCTION, SECTION_INTRODUCTIONS } from "./settingsIntroductions.ts";
import { GENERATED_PAGE_NOTICE, renderMarkdownTable } from "./table.ts";

/** The subset of JSON Schema that the settings use. */
interface Schema {
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema | boolean;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly minimum?: number;
}

interface Key {
  readonly path: string;
  readonly schema: Schema;
  /** Whether the enclosing mapping must have this key. */
  readonly isRequired: boolean;
}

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
function* walkKeys(path: string, schema: Schema, isRequired = false): Generator<Key> {
  const merged = { ...alternativeWith("properties", schema), ...schema };
  const entrySchema = alternativeWith("additionalProperties", schema).additionalProperties;
  const inner = {
    ".<name>": typeof entrySchema === "object" ? entrySchema : {},
    "[]": alternativeWith("items", schema).items ?? {},
  };
  const nested = Object.entries(inner).flatMap(([suffix, innerSchema]) => {
    const mapping = alternativeWith("properties", innerSchema);
    return mapping.properties ? [[`${path}${suffix}`, mapping] as const] : [];
  });
  const children = isResources(merged) ? [] : merged.properties ? [[path, merged] as const] : nested;
  if (merged.description !== undefined || children.length === 0) yield { path, schema: merged, isRequired };
  for (const [parent, { properties = {}, required = [] }] of children)
    for (const [key, value] of Object.entries(properties))
      yield* walkKeys(`${parent}.${key}`, value, required.includes(key));
}

function describeValues({ enum: choices, type, anyOf, minimum, items }: Schema): string {
  if (choices) return choices.map((choice) => `\`${choice}\``).join(", ");
  if (anyOf) return [...new Set(anyOf.map(describeValues))].filter((text) => text !== "").join(" or ");
  if (type === undefined) return "";
  if (items) return items.enum ? `list of ${describeValues(items)}` : `list of ${describeValues(items)}s`;
  const name = [type].flat().join(" or ").replace("object", "mapping");
  return minimum !== undefined && minimum > 0 ? `${name} (at least ${minimum})` : name;
}

/** Returns a value as it is written on one line of a stack file. */
const formatValue = (value: unknown): string =>
  typeof value === "string" && value !== ""
    ? value
    : stringify(value, { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 }).trim();

/**
 * Returns a key's row. A description that ends with "Default: …" explains a default that is not a fixed value, and that
 * text then fills the last column.
 */
function renderRow({ path, schema, isRequired }: Key, resolved: unknown): string[] {
  const [meaning = "", explained] = (schema.description ?? "").split(". Default: ");
  const isGroup = schema.properties !== undefined && !isResources(schema);
  const [value] = [DEFAULT_SETTINGS, resolved]
    .map((tree) => getAtPath(tree, path.split(".")))
    .filter((found) => found !== undefined);
  const defaultText = (): string => {
    if (explained !== undefined) return /^\w+$/.test(explained) ? `\`${explained}\`` : explained;
    if (value === undefined) return isRequired ? "required" : "";
    return isGroup && value !== null ? "" : `\`${formatValue(value)}\``;
  };
  const type = isResources(schema) ? "[resources](#value-formats)" : describeValues(schema);
  return [`\`${path}\``, `${meaning}.`, type, defaultText()];
}

const readJsonSchema = (): Schema => z.toJSONSchema(SettingsSchema, { io: "input", target: "draft-7" }) as Schema;

/** Returns the path of every key on the page, in the page's order. */
export const listSettingPaths = (): string[] =>
  Object.entries(readJsonSchema().properties ?? {}).flatMap(([key, schema]) =>
    [...walkKeys(key, schema)].map(({ path }) => path),
  );

const GENERAL = "General";

export function renderSettingsPage(): string {
  const schema = readJsonSchema();
  const { settings } = loadSettings({}, { today: "2000-01-01" });
  const sections = new Map<string, string[][]>();
  for (const [key, sectionSchema] of Object.entries(schema.properties ?? {})) {
    const title = key in SECTION_INTRODUCTIONS ? key : GENERAL;
    const rows = [...walkKeys(key, sectionSchema)].map((found) => renderRow(found, settings));
    sections.set(title, [...(sections.get(title) ?? []), ...rows]);
  }
  const contents = [...sections.keys()].map((title) => `[${title}](#${title.toLowerCase()})`);
  const tables = [...sections].map(([title, rows]) => {
    const table = renderMarkdownTable(["Key", "Description", "Type", "Default"], rows);
    return `## ${title}\n\n${SECTION_INTRODUCTIONS[title] ?? GENERAL_INTRODUCTION}\n\n${table}\n`;
  });
  return `# Settings\n\n${GENERATED_PAGE_NOTICE}\n
This page lists every key that you can write in a [stack file](stack-files.md), with its type and its default. Use it to look up a
setting, and follow the link at the top of a section to find examples.

The keys are written as paths. For example, \`kafka.storage.data\` is this setting:

\`\`\`yaml
config:
  kafka-platform:kafka:
    storage:
      data: 100Gi
\`\`\`

In a path, \`<name>\` stands for a name that you choose, and \`[]\` stands for an item of a list. A key that is marked as required must be present
whenever you write the mapping that contains it. If the column "Default" is empty, either the key is not set by default, or its nested keys have
their own defaults.

The defaults apply to a stack without a [preset](glossary.md#preset). To see the values that your stack uses, run
\`npx kafka-platform explain <stack>\`.

A few defaults are chosen at a stack's first deployment and then kept, so the tables distinguish a *new stack* from a *running stack*. The
command \`render\`, which [writes plain manifests](gitops.md#rendered-manifests-for-argo-cd-and-flux), cannot see that choice and uses a fixed value instead.

The descriptions mention [commands](commands.md) such as \`check\` and \`destroy\` by name. *The platform* is everything that the stack deploys.
The [glossary](glossary.md) defines the other terms.

Sections: ${contents.join(", ")}.

## Value formats

| Value | Format | Example |
|---|---|---|
| Size | A Kubernetes quantity | \`500Gi\` |
| Heap size | As for the JVM's \`-Xmx\` | \`8g\` |
| Duration | An integer followed by \`ms\`, \`s\`, \`m\` (minutes), \`h\`, \`d\` or \`w\` | \`7d\` |
| Resources | A mapping with the keys \`requests.cpu\`, \`requests.memory\`, \`limits.cpu\` and \`limits.memory\` | \`{requests: {cpu: 500m, memory: 2Gi}}\` |

${tables.join("\n")}`;
}
