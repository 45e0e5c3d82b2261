/** Reads and merges the values of Bitnami's Kafka chart, wherever a file keeps them. */
import { existsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { getAtPath, isJsonObject, type JsonObject, withValueAtPath } from "../../../components/shared/settings/path.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { createExpansionCheck, parseYamlDocuments, readYamlDocuments } from "../yamlFiles.ts";

export interface ChartValues {
  readonly values: JsonObject;
  /** Known if the values come from a HelmRelease or an Application. */
  readonly chartVersion: string | undefined;
  readonly notes: readonly string[];
  /** The changes to the release that the values do not show. */
  readonly problems: readonly string[];
}

interface ChartSigns {
  /** A Chart.yaml next to the values that is not Bitnami's. */
  readonly otherChart: string | undefined;
  /** Whether a file or its Chart.yaml mentions Bitnami, for example in an image, a repository or a comment. */
  readonly mentionsBitnami: boolean;
}

interface FileValues extends ChartValues {
  /** Why the values are only a part of the release's values, if they are. */
  readonly gap?: string | undefined;
}

/** `helm get values` prints a heading, followed by `null` if the release has no values. */
const HELM_HEADING = /^(?:USER-SUPPLIED|COMPUTED) VALUES:(?=\r?$)/m;
const EXPORT_HINT = 'Import the output of "helm get values <release>" instead';
const EMPTY_LINE = /^(?:#|(?:---|\.\.\.)?$)/;
/** Matches the paths of passwords and certificates, which are never imported. */
const CREDENTIAL_PATH = /^(?:kafka\.)?(?:sasl|auth|tls)\..*(?:password|secret)/i;
const CHART_NAME = /(?:^|\/)kafka$/;

/**
 * Merges the files in order, as Helm merges the files of `-f`.
 * @throws Error with the file and line if a file cannot be read, or if values are missing
 */
export function readChartValues(files: readonly string[]): ChartValues & ChartSigns {
  let mentionsBitnami = false;
  const assertSmallExpansion = createExpansionCheck();
  const parts = files.flatMap((file) => {
    if (!existsSync(file)) throw new Error(`${file}: found nothing there, expected a values file. Check the path.`);
    const parsed = readYamlDocuments(file, { allowsDuplicateKeys: true, ignored: HELM_HEADING });
    const { problem, template, documents } = parsed;
    if (problem !== undefined) throw new Error(`${file}, ${problem}${problem === template ? `. ${EXPORT_HINT}` : ""}`);
    assertSmallExpansion(file, parsed);
    if ((parsed.text ?? "").split("\n").every((line) => EMPTY_LINE.test(line.trim())))
      throw new Error(
        `${file}: found an empty file, as a failed "helm get values" leaves it, expected values, or null if the release has none. Export the values again, or leave the file out.`,
      );
    mentionsBitnami ||= [parsed.text, readChartText(file)].some((text) => /bitnami/i.test(text ?? ""));
    return findValues(
      file,
      documents.filter((document) => document !== null),
    );
  });
  const gap = files.length === 1 ? parts.find((part) => part.gap !== undefined)?.gap : undefined;
  if (gap !== undefined)
    throw new Error(
      `${files.join()}: found ${gap}, expected all values of the release. Add the other values with another --bitnami, in the order in which they apply, or import the output of "helm get values <release>".`,
    );
  return {
    values: mergeValues(parts.map(({ values }) => values)),
    chartVersion: parts.findLast(({ chartVersion }) => chartVersion !== undefined)?.chartVersion,
    notes: parts.flatMap(({ notes }) => notes),
    problems: parts.flatMap(({ problems }) => problems),
    otherChart: files.map((file) => join(dirname(file), "Chart.yaml")).find(isOtherChart),
    mentionsBitnami,
  };
}

function readChartText(valuesFile: string): string | undefined {
  const file = join(dirname(valuesFile), "Chart.yaml");
  return statSync(file, { throwIfNoEntry: false })?.isFile() ? readYamlDocuments(file).text : undefined;
}

/** A copy of Bitnami's chart mentions Bitnami, and an umbrella chart depends on a chart named kafka. */
function isOtherChart(file: string): boolean {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
  const { text = "", documents } = readYamlDocuments(file);
  const dependencies = [getAtPath(documents[0], ["dependencies"])].flat();
  return (
    !/bitnami/i.test(text) &&
    !dependencies.some((dependency) => getAtPath(dependency, ["name"]) === "kafka") &&
    !["requirements.yaml", "charts/kafka"].some((name) => existsSync(join(dirname(file), name)))
  );
}

/** Mappings are merged key by key. Any other value, including a list, replaces the earlier value. */
function mergeValues(layers: readonly JsonObject[]): JsonObject {
  const stacks = new Map<string, unknown[]>();
  for (const [key, value] of layers.flatMap((layer) => Object.entries(layer))) {
    const earlier = stacks.get(key);
    if (earlier && isJsonObject(value) && isJsonObject(earlier[0])) earlier.push(value);
    else stacks.set(key, [value]);
  }
  return Object.fromEntries(
    [...stacks].map(([key, values]) => [key, values.length === 1 ? values[0] : mergeValues(values as JsonObject[])]),
  );
}

function findValues(file: string, documents: readonly unknown[]): FileValues[] {
  const mappings = documents.filter(isJsonObject);
  if (mappings.length < documents.length)
    throw new Error(`${file}: found a list or plain text, expected the values of a Helm chart. ${EXPORT_HINT}.`);
  if (mappings.some((mapping) => isJsonObject(mapping["sops"])))
    throw new Error(`${file}: found values that SOPS has encrypted, expected plain values. ${EXPORT_HINT}.`);
  const objects = mappings.filter(({ apiVersion, kind }) => apiVersion !== undefined && kind !== undefined);
  if (objects.length === 0)
    return mappings.map((values) => unwrap(file, { values, chartVersion: undefined, notes: [], problems: [] }));
  const all = objects.flatMap((object) => readReleases(file, object));
  // Only the name of a chart in a repository is certain. A folder or a reference may have any name.
  const releases = all.filter(
    ({ chart, isPublished, values }) =>
      CHART_NAME.test(chart) || "kafka" in values || (all.length === 1 && !isPublished),
  );
  if (releases.length === 1) return releases.map((release) => unwrap(file, release));
  const kinds = summarizeList([...new Set(objects.map(({ kind }) => String(kind)))]);
  const remedy = objects.some(({ kind }) => kind === "Kafka") ? "Use --strimzi for Strimzi's resources" : EXPORT_HINT;
  throw new Error(
    `${file}: found ${releases.length} releases of the Kafka chart in Kubernetes objects (${kinds}), expected values, or one HelmRelease or Application. ${remedy}.`,
  );
}

/** Keys such as `image` and `replicaCount` do not count, because most charts have them. */
const countKafkaKeys = (values: JsonObject): number =>
  [
    "broker",
    "controller",
    "externalAccess",
    "extraConfig",
    "heapOpts",
    "kraft",
    "listeners",
    "provisioning",
    "sasl",
  ].filter((key) => key in values).length;

/** An umbrella chart keeps the values under `kafka`, which is not a key of the chart itself. */
function unwrap(file: string, release: FileValues): FileValues {
  const { kafka, global, ...others } = release.values;
  // A plain values file may have a stray key of that name, which the chart ignores.
  if (!isJsonObject(kafka) || countKafkaKeys(others) > Math.max(1, countKafkaKeys(kafka))) return release;
  const { enabled: _, ...own } = kafka;
  const keys = Object.keys(others);
  return {
    ...release,
    values: mergeValues([own, global === undefined ? {} : { global }]),
    // The version of a release is then that of the umbrella chart.
    chartVersion: undefined,
    notes: [
      ...release.notes,
      ...(keys.length > 0
        ? [`${keys.join(", ")} in ${file}: only the values under kafka belong to the Kafka chart`]
        : []),
    ],
  };
}

type Release = FileValues & { readonly chart: string; readonly isPublished: boolean };

/** Reads a HelmRelease of Flux, or the sources of an Application of Argo CD. */
function readReleases(file: string, { kind, spec }: JsonObject): Release[] {
  const text = (value: unknown, path: string) => {
    const found = getAtPath(value, path.split("."));
    return ["string", "number", "bigint"].includes(typeof found) ? String(found) : undefined;
  };
  const mapping = (value: unknown): JsonObject => (isJsonObject(value) ? value : {});
  const describeOtherSources = (parent: unknown, keys: readonly string[]) => {
    const entriesAt = (key: string): unknown[] => [getAtPath(parent, [key]) ?? []].flat();
    const isCredential = (entry: unknown) =>
      CREDENTIAL_PATH.test(text(entry, "targetPath") ?? text(entry, "name") ?? "");
    const needed = keys.filter((key) => !entriesAt(key).every(isCredential));
    return {
      gap: needed.length > 0 ? `${needed.join(" and ")} in the ${String(kind)}` : undefined,
      notes: keys
        .filter((key) => entriesAt(key).length > 0)
        .map((key) => `${key} of the ${String(kind)} in ${file}: only the files of --bitnami are read`),
    };
  };
  if (kind === "HelmRelease") {
    const published = text(spec, "chart.spec.chart");
    const chart = published ?? text(spec, "chartRef.name");
    const { gap, notes } = describeOtherSources(spec, ["valuesFrom"]);
    const isPatched = [getAtPath(spec, ["postRenderers"]) ?? []].flat().length > 0;
    return [
      {
        chart: chart ?? "",
        isPublished: published?.includes("/") === false,
        chartVersion: text(spec, "chart.spec.version"),
        values: mapping(getAtPath(spec, ["values"])),
        gap: gap ?? (chart === undefined ? "a HelmRelease without a chart, which is a patch" : undefined),
        notes,
        problems: isPatched
          ? [
              `postRenderers of the HelmRelease in ${file}: these patches are not imported; make the same changes in the stack file`,
            ]
          : [],
      },
    ];
  }
  if (kind !== "Application") return [];
  const sources = [getAtPath(spec, ["sources"]) ?? getAtPath(spec, ["source"])].flat().filter(isJsonObject);
  return sources
    .filter(({ chart, helm }) => chart !== undefined || helm !== undefined)
    .map((source) => {
      const helm = mapping(source["helm"]);
      const inline = helm["valuesObject"] ?? parseInlineValues(file, text(helm, "values") ?? "");
      const parameters = [helm["parameters"]]
        .flat()
        .filter(isJsonObject)
        .map((parameter) => ({ name: text(parameter, "name") ?? "", value: parameter["value"] }));
      const isPlain = ({ name }: { name: string }) => /^[\w-]+(?:\.[\w-]+){0,20}$/.test(name);
      const skipped = parameters
        .filter((parameter) => !isPlain(parameter) && !CREDENTIAL_PATH.test(parameter.name))
        .map(({ name }) => name);
      return {
        chart: text(source, "chart") ?? text(source, "path") ?? "",
        isPublished: source["chart"] !== undefined,
        chartVersion: source["chart"] === undefined ? undefined : text(source, "targetRevision"),
        values: mergeValues([
          mapping(inline),
          ...parameters.filter(isPlain).map(({ name, value }) => withValueAtPath({}, name.split("."), value)),
        ]),
        ...describeOtherSources(helm, ["valueFiles", "fileParameters"]),
        problems:
          skipped.length > 0
            ? [
                `parameters ${skipped.join(", ")} in ${file}: they are not imported; write them as values, and import again`,
              ]
            : [],
      };
    });
}

function parseInlineValues(file: string, text: string): unknown {
  const { problem, documents } = parseYamlDocuments(text, { allowsDuplicateKeys: true });
  if (problem !== undefined) throw new Error(`${file}, helm.values, ${problem}`);
  return documents[0];
}
