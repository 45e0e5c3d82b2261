/**
 * Adds the settings that a stack can run without, such as pod annotations and tolerations. The stack's own rules decide
 * which of them are accepted, so the import has no second copy of those rules.
 */
import {
  formatSettingPath,
  isJsonObject,
  type JsonObject,
  type SettingPathSegment,
} from "../../components/shared/settings/path.ts";
import { mayBeSecret } from "../../kafka/values/redaction.ts";
import type { SettingsProblem } from "../../stacks/settings/load.ts";
import { assertNoFieldProblems } from "./fields.ts";
import { describePlaceholder, findPlaceholderInSetting } from "./placeholders.ts";
import type { OptionalSetting } from "./source.ts";

/** Leaving out a volume invalidates its mounts, and leaving out a container may do the same for others. */
const MAX_ROUNDS = 10;
/** Each round validates every setting, so their number is limited. */
const MAX_SETTINGS = 2000;
const SECRET_REASON = "it may contain a password, which belongs in a Secret (valueFrom.secretKeyRef)";
/**
 * These patterns are broader than those of the rules, because a false match only costs the user a line to copy. They
 * match the names of variables and flags, and then values such as a JAAS configuration or an HTTP credential.
 */
const SECRET_NAME = /(?:pass(?:word|wd|phrase)?s?|pwd|secrets?|tokens?|credentials?|[_-](?:key|pw))$/i;
const SECRET_VARIABLE = /^(?!.*_(?:FILE|PATH|DIR|NAME)$)[A-Z\d_]{0,100}(?:PASSWORD|PASSWD|SECRET)/;
const SECRET_VALUE = /\buser_[\w.-]{1,100}=["']|^Basic \S+$/;

/**
 * Returns the settings with the optional ones that are accepted, and adds a note for each of the others.
 * @param findErrors validates settings
 * @throws Error if there are far more settings than any pod has
 */
export function withOptionalSettings(
  settings: JsonObject,
  optional: readonly OptionalSetting[],
  findErrors: (settings: JsonObject) => readonly SettingsProblem[],
  { notes, changes }: { readonly notes: string[]; readonly changes: string[] },
): JsonObject {
  if (optional.length === 0) return settings;
  if (optional.length > MAX_SETTINGS)
    throw new Error(
      `found ${optional.length} labels, annotations, variables, volumes and other entries for pods, expected at most ${MAX_SETTINGS}. Check the files.`,
    );
  const reasons = new Map(optional.filter(holdsSecret).map((setting) => [setting, SECRET_REASON]));
  const remaining = () => optional.filter((setting) => !reasons.has(setting));
  for (let round = 0, known = -1; round < MAX_ROUNDS && reasons.size > known; round++) {
    known = reasons.size;
    for (const volume of findUnmountedVolumes(remaining())) reasons.set(volume, "no imported container mounts it");
    const { merged, settingsByPath } = merge(settings, remaining());
    for (const { rule, path, found, expected } of findErrors(merged))
      for (const setting of findCauses(path, found, settingsByPath))
        if (!reasons.has(setting)) reasons.set(setting, `the rule ${rule} refuses ${path}, and expects ${expected}`);
  }
  for (const [reason, entries] of Map.groupBy(reasons, ([, why]) => why))
    notes.push(`${[...new Set(entries.map(([{ source }]) => source))].join(", ")}: ${reason}`);
  changes.push(...remaining().flatMap((setting) => setting.changes ?? []));
  return merge(settings, remaining()).merged;
}

/** @throws Error if a setting that could be imported contains a placeholder */
export function assertNoPlaceholders(optional: readonly OptionalSetting[]): void {
  assertNoFieldProblems(new Set(optional.filter((setting) => !holdsSecret(setting)).flatMap(describeTemplate)));
}

function describeTemplate({ source, path, value }: OptionalSetting): string[] {
  const placeholder = findPlaceholderInSetting(path, value);
  return placeholder === undefined ? [] : [`${source}: ${describePlaceholder(placeholder)}`];
}

const holdsSecret = ({ path, value }: OptionalSetting): boolean => containsSecret(value, path.at(-1) ?? "");

function containsSecret(value: unknown, key: string): boolean {
  if (Array.isArray(value))
    // In a command line, a flag precedes its value.
    return value.some((item, index) => containsSecret(item, /^-[\w.-]+$/.exec(asText(value[index - 1]))?.[0] ?? ""));
  // A listener's `certificate.secret` is only the name of a Secret.
  if (key === "certificate" && isJsonObject(value) && Object.keys(value).join() === "secret") return false;
  if (isJsonObject(value))
    return Object.entries(value).some(([name, child]) =>
      containsSecret(child, name === "value" ? asText(value["name"]) : name),
    );
  if (mayBeSecret(key, value) || SECRET_VALUE.test(asText(value))) return true;
  return (SECRET_NAME.test(key) || SECRET_VARIABLE.test(key)) && value !== "" && typeof value !== "boolean";
}

const asText = (value: unknown): string => (typeof value === "string" ? value : "");

/** A pod would wait for the ConfigMap or Secret of such a volume, although nothing reads it. */
function findUnmountedVolumes(settings: readonly OptionalSetting[]): OptionalSetting[] {
  const id = (app: string | undefined, entry: unknown) => `${app} ${isJsonObject(entry) ? asText(entry["name"]) : ""}`;
  const mounted = new Set(
    settings.flatMap(({ path: [, app, key], value }) => {
      const mounts: unknown = key === "volumeMounts" ? [value] : isJsonObject(value) && value["volumeMounts"];
      return Array.isArray(mounts) ? mounts.map((mount) => id(app, mount)) : [];
    }),
  );
  return settings.filter(({ path: [, app, key], value }) => key === "volumes" && !mounted.has(id(app, value)));
}

function merge(settings: JsonObject, optional: readonly OptionalSetting[]) {
  const merged = structuredClone(settings);
  const settingsByPath = new Map<string, OptionalSetting>();
  for (const setting of optional) {
    const path: SettingPathSegment[] = [...setting.path];
    const key = setting.path.at(-1) ?? "";
    let parent = merged;
    // Keys come from the user's files, and without a prototype `__proto__` is an ordinary key.
    for (const segment of setting.path.slice(0, -1)) parent = (parent[segment] ??= Object.create(null)) as JsonObject;
    if (setting.isListItem) path.push(((parent[key] ??= []) as unknown[]).push(setting.value) - 1);
    else parent[key] = setting.value;
    settingsByPath.set(formatSettingPath(path), setting);
  }
  const text = JSON.stringify(merged, (_, value: unknown) => (typeof value === "bigint" ? Number(value) : value));
  return { merged: JSON.parse(text) as JsonObject, settingsByPath };
}

/** Returns the setting that contains the path, or else the settings that are below the path or clash with it. */
function findCauses(
  path: string,
  found: string,
  settingsByPath: ReadonlyMap<string, OptionalSetting>,
): OptionalSetting[] {
  for (const { index } of path.matchAll(/[.[]|$/g)) {
    const setting = settingsByPath.get(path.slice(0, index));
    if (setting) return [setting];
  }
  return [...settingsByPath]
    .filter(([other]) => other.startsWith(`${path}.`) || other.startsWith(`${path}[`) || found.endsWith(` ${other}`))
    .map(([, setting]) => setting);
}
