/**
 * Tells the values of Bitnami's Kafka chart from those of other charts. Most charts share keys such as `image` and
 * `resources`, and the import would fill in the rest with Bitnami's defaults.
 */
import { getAtPath, isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { findPlaceholder } from "../placeholders.ts";
import { BITNAMI_PATHS, CURRENT_KEYS, KAFKA_CHART_PATHS, LAYOUT_PATHS, LEGACY_KEYS, SHARED_KEYS } from "./chartKeys.ts";

/** These keys hold YAML anchors, or are for Helm itself and the tools around it. */
const HELPER_KEY = /^(?:x-|[._])|^(?:common|enabled|exports|namespace|tags)$/;
/** Other charts keep the number of nodes and the size of their volumes under these keys. */
const SIZE_KEYS = [
  { own: "replicaCount", foreign: ["replicas", "brokers", "count", "nodes", "brokerCount"] },
  { own: "persistence.size", foreign: ["storage", "storageSize", "volumeClaimTemplate", "persistence.storage"] },
];
const SECTIONS = ["", "controller.", "broker."];
/** Matches the images of other distributions, and of the tools around Kafka. A mirror may have any other name. */
const OTHER_IMAGE =
  /(?:^|\/)(?:apache|confluentinc|debezium|landoop|lensesio|redpandadata|strimzi|ubuntu|wurstmeister)\/|cp-kafka|kafka-?(?:ui|connect|exporter|manager|rest)/;
/** With this many keys that only the Kafka chart has, an image without Kafka in its name is probably a mirror. */
const CONVINCING_PATH_COUNT = 3;

const hasValue = (values: JsonObject, path: string): boolean => (getAtPath(values, path.split(".")) ?? null) !== null;

/** Returns a line for the user, unless the values have a key that other charts are unlikely to have. */
export function describeUnidentifiedChart(values: JsonObject, files: string): string[] {
  // A release without values has no keys that could belong to another chart.
  if (Object.keys(values).length === 0) return [];
  if ([...KAFKA_CHART_PATHS, ...BITNAMI_PATHS, ...LAYOUT_PATHS].some((path) => hasValue(values, path))) return [];
  return [
    `nothing in ${files} identifies Bitnami's Kafka chart, but missing values such as retention and volume sizes have that chart's defaults. If the release uses Bitnami's chart, import again with --force and --chart-version <version>, which "helm list" shows in the column CHART. For another chart, use import --brokers`,
  ];
}

/**
 * @param otherChart a Chart.yaml next to the values that is not Bitnami's
 * @throws Error if the values are probably for another chart
 */
export function assertBitnamiValues(values: JsonObject, files: string, otherChart: string | undefined): void {
  const has = (path: string): boolean => hasValue(values, path);
  const refusal = (found: string, fix: string): Error =>
    new Error(
      `${files}: found ${found}, expected values of Bitnami's Kafka chart, at the top level or under kafka. For another chart, use import --brokers. If the release does use Bitnami's chart, ${fix}.`,
    );
  const isKnown = (key: string): boolean => [SHARED_KEYS, LEGACY_KEYS, CURRENT_KEYS].some((keys) => keys.has(key));
  const removeKeys = "remove or correct these keys, which that chart ignores";
  const unknown = Object.keys(values).filter((key) => has(key) && !isKnown(key) && !HELPER_KEY.test(key));
  const ownPaths = [...KAFKA_CHART_PATHS].filter(has).length;
  if (unknown.length > ownPaths + [...BITNAMI_PATHS].filter(has).length)
    throw refusal(`the unknown keys ${summarizeList(unknown, 8)}`, removeKeys);
  const misplacedSizes = SIZE_KEYS.filter(({ own }) => !SECTIONS.some((section) => has(section + own)))
    .flatMap(({ foreign }) => SECTIONS.flatMap((section) => foreign.map((key) => section + key)))
    .filter(has);
  if (misplacedSizes.length > 0)
    throw refusal(`sizes in ${misplacedSizes.join(", ")} instead of replicaCount and persistence.size`, removeKeys);
  const image = isJsonObject(values["image"]) ? values["image"]["repository"] : values["image"];
  const isOtherImage = (name: string): boolean =>
    OTHER_IMAGE.test(name) || (ownPaths < CONVINCING_PATH_COUNT && !/kafka/i.test(name) && !findPlaceholder(name));
  if (typeof image === "string" && image !== "" && isOtherImage(image))
    throw refusal(`the image ${image}`, "remove the image, which is not imported");
  if (otherChart !== undefined) throw refusal(`another chart in ${otherChart}`, "move the values to another folder");
}
