/** Converts what the values add to the pods, and where they place them, to `additions` and `scheduling`. */
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { importSpreading, type NodeLabels, readRequiredLabels } from "../affinity.ts";
import type { FieldReader } from "../fields.ts";
import { convertPlacement, type NodeSetPlacement } from "../placement.ts";
import {
  importEntries,
  importTerminationGrace,
  importValue,
  mergePodSettings,
  NODE_APPS,
  withContainerResources,
} from "../podSettings.ts";
import type { OptionalSetting } from "../source.ts";
import { type Chart, TEMPLATE_REASON } from "./chart.ts";
import type { Pool } from "./pools.ts";
import { describeImageVariable, PROPERTY_VARIABLE_PREFIX } from "./variables.ts";

const POD_FIELDS = ["hostAliases", "dnsPolicy", "dnsConfig", "schedulerName", "runtimeClassName"];
const ANTI_AFFINITY: Readonly<Record<string, string>> = { hard: "required", "": "none" };

export function convertBitnamiPods(chart: Chart, pools: readonly Pool[]): OptionalSetting[] {
  const sets = pools.map((pool) => {
    const isBroker = pool.roles.includes("broker");
    const additions = readAdditions(chart, pool, isBroker ? NODE_APPS.brokers : NODE_APPS.controllers);
    return { isBroker, settings: [...additions, ...readScheduling(pool.values, isBroker)] };
  });
  const parts = [mergePodSettings(sets), convertPlacement(pools.map((pool) => readPlacement(chart, pool)))];
  chart.notes.push(...parts.flatMap(({ notes }) => notes));
  chart.changes.push(...parts.flatMap(({ changes }) => changes));
  return parts.flatMap(({ settings }) => settings);
}

function readAdditions(chart: Chart, { values, sections, roles }: Pool, app: string): OptionalSetting[] {
  const list = (key: string, setting: string) =>
    sections.flatMap((section) => importEntries(section.field(key), "list", ["additions", app, setting]));
  // The converters of properties and of the heap have read these variables.
  const isConverted = (variable: OptionalSetting) =>
    nameOf(variable) === "KAFKA_HEAP_OPTS" ||
    (nameOf(variable).startsWith(PROPERTY_VARIABLE_PREFIX) &&
      (roles.includes("broker") || !variable.source.startsWith(`${values.path}.`)));
  return [
    ...importEntries(values.field("podLabels"), "mapping", ["additions", app, "labels"]),
    ...importEntries(values.field("podAnnotations"), "mapping", ["additions", app, "annotations"]),
    ...list("extraEnvVars", "env").filter((variable) => !isConverted(variable)),
    ...list("extraVolumes", "volumes"),
    ...list("extraVolumeMounts", "volumeMounts"),
    ...list("initContainers", "initContainers").map((container) =>
      getAtPath(container.value, ["resources"]) === undefined
        ? container
        : withContainerResources(container, chart.changes),
    ),
    ...list("sidecars", "containers").map((container) => withContainerResources(container, chart.changes)),
    ...POD_FIELDS.flatMap((key) =>
      sections.flatMap((section) => importValue(section.field(key), ["additions", app, key])),
    ),
  ];
}

function readScheduling(values: FieldReader, isBroker: boolean): OptionalSetting[] {
  const antiAffinity = values.field("podAntiAffinityPreset");
  // The chart ignores its presets if `affinity` is set.
  const usesPresets = values.field("affinity").isEmpty;
  const mode = Object.entries(ANTI_AFFINITY).find(([preset]) => usesPresets && preset === antiAffinity.value)?.[1];
  if (mode !== undefined) antiAffinity.markAsRead();
  return [
    ...importValue(values.field("priorityClassName"), ["scheduling", "priorityClass"]),
    ...(mode === undefined ? [] : [{ source: antiAffinity.path, path: ["scheduling", "antiAffinity"], value: mode }]),
    ...importSpreading(values),
    ...(isBroker ? importTerminationGrace(values.field("terminationGracePeriodSeconds")) : []),
  ];
}

function readPlacement({ notes }: Chart, { name, values, roles }: Pool): NodeSetPlacement {
  const droppedConditions: string[] = [];
  const affinity = values.field("affinity");
  const selector = importEntries(values.field("nodeSelector"), "mapping", []);
  const labels = {
    // The chart ignores its presets if `affinity` is set.
    ...(affinity.isEmpty
      ? readRequiredNodeLabel(values.field("nodeAffinityPreset"), droppedConditions)
      : readRequiredLabels(affinity, droppedConditions)),
    ...Object.fromEntries(withoutChartDependencies(selector, notes).map(({ path, value }) => [path[0], value])),
  } as NodeLabels;
  const tolerations = (path: readonly string[]) => importEntries(values.field("tolerations"), "list", path);
  return { name: `the ${name}`, isBroker: roles.includes("broker"), labels, droppedConditions, tolerations };
}

/** A required affinity for one value of a label is the same as a node selector. */
function readRequiredNodeLabel(preset: FieldReader, dropped: string[]): NodeLabels {
  const key = preset.peek("type") === "hard" ? preset.peek("key") : undefined;
  if (!key || !preset.field("values").isList) return {};
  const [value, ...others] = preset.texts("values");
  preset.markAsRead();
  if (others.length > 0) dropped.push(`${key} In (${[value, ...others].join(", ")})`);
  return value === undefined || others.length > 0 ? {} : { [key]: value };
}

const nameOf = ({ value }: OptionalSetting): string => {
  const name = getAtPath(value, ["name"]);
  return typeof name === "string" ? name : "";
};

/** Removes the settings that work only with Helm or with Bitnami's images, and adds a note for each reason. */
export function withoutChartDependencies(settings: readonly OptionalSetting[], notes: string[]): OptionalSetting[] {
  const byReason = Map.groupBy(settings, describeChartDependency);
  for (const [reason, skipped] of byReason)
    if (reason !== undefined) notes.push(`${[...new Set(skipped.map(({ source }) => source))].join(", ")}: ${reason}`);
  return byReason.get(undefined) ?? [];
}

function describeChartDependency(setting: OptionalSetting): string | undefined {
  const text = JSON.stringify([setting.path, setting.value], (_, value: unknown) =>
    typeof value === "bigint" ? 0 : value,
  );
  const variableReason = setting.path[2] === "env" ? describeImageVariable(nameOf(setting)) : undefined;
  if (variableReason !== undefined) return variableReason;
  if (text.includes("{{")) return TEMPLATE_REASON;
  if (/"image":"(?:[^"]*\/)?bitnami(?:legacy)?\//.test(text))
    return "it uses an image from Bitnami, which is no longer updated; add it to additions with another image";
  return /\/bitnami\b/.test(text)
    ? "it refers to a path of Bitnami's image, which the stack's image does not have"
    : undefined;
}
