/** Reads a cluster from the values of Bitnami's Kafka chart. A key that is absent has the chart's default. */
import { ZONE_LABEL } from "../../../components/shared/pod.ts";
import { parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import { KAFKA_3_DEFAULT_PROPERTIES, KAFKA_DEFAULT_PROPERTIES } from "../brokerProperties.ts";
import { assertNoFieldProblems, type FieldProblems } from "../fields.ts";
import { describeSkippedInternalTopics, isSourceInternalTopic } from "../internalTopics.ts";
import type { SourceCluster, SourceTopic } from "../source.ts";
import { type Chart, identifyChart, parseChartMajor } from "./chart.ts";
import { convertBitnamiLogging } from "./logging.ts";
import { convertBitnamiNodes } from "./nodes.ts";
import { assertBitnamiValues, describeUnidentifiedChart } from "./otherCharts.ts";
import { convertBitnamiPods, withoutChartDependencies } from "./pods.ts";
import { type Pool, readPools } from "./pools.ts";
import { readBitnamiProperties } from "./properties.ts";
import { convertBitnamiSecurity } from "./security.ts";
import { convertBitnamiServices } from "./services.ts";
import { describeSkippedValues } from "./skipped.ts";
import { readChartValues } from "./valuesFiles.ts";
import { chooseKafkaVersion } from "./version.ts";

/**
 * Returns the cluster that the values describe.
 * @param files the values files, of which the later ones win
 * @param chartVersion such as 31.5.0. By default it is inferred from the files.
 * @throws Error if a file cannot be read, is incomplete or is for another chart, or if a value is invalid
 */
export function readClusterFromBitnami(files: readonly string[], chartVersion?: string): SourceCluster {
  const names = files.join(", ");
  const read = readChartValues(files);
  const problems: FieldProblems = new Set();
  const major = parseChartMajor(chartVersion ?? read.chartVersion);
  if (chartVersion !== undefined && major === undefined)
    throw new Error(
      `--chart-version: found "${chartVersion}", expected the chart's version, which is 11.0.0 or newer. "helm list" shows it in the column CHART, as in kafka-31.5.0.`,
    );
  assertBitnamiValues(read.values, names, read.otherChart);
  const unidentified = major !== undefined || read.mentionsBitnami ? [] : describeUnidentifiedChart(read.values, names);
  const chart = identifyChart(read.values, major, names, problems);
  const pools = readPools(chart);
  assertNoFieldProblems(problems);
  if (!pools.kafka.some(({ roles }) => roles.includes("broker")))
    throw new Error(
      `${names}: found no brokers, expected ${chart.isLegacy ? "replicaCount" : "broker.replicaCount"} to be at least 1. Add the release's other values files with --bitnami.`,
    );
  const nodes = convertBitnamiNodes(chart, pools);
  const config = readBitnamiProperties(chart, pools.kafka);
  const { version, isBeforeKafka4 } = chooseKafkaVersion(chart, parseKafkaBoolean(config[TIERED_STORAGE_KEYS.system]));
  const { mode, users } = convertBitnamiSecurity(chart, config);
  const topics = readTopics(chart);
  const pods = convertBitnamiPods(chart, pools.kafka);
  const services = convertBitnamiServices(chart, pools.kafka);
  const optionalSettings = [
    ...withoutChartDependencies([...pods, ...services.optionalSettings], chart.notes),
    ...convertBitnamiLogging(chart, version),
  ];
  const rackAwareness = usesZones(chart) ? { rackAwareness: { enabled: true } } : {};
  assertNoFieldProblems(problems);
  return {
    from: `the values of Bitnami's Kafka chart in ${names}`,
    mode,
    brokers: nodes.brokers,
    volumeBytes: nodes.volumeBytes,
    nodes: {
      ...nodes.settings,
      kafka: { ...(version === undefined ? {} : { version }), ...nodes.settings.kafka },
      ...rackAwareness,
    },
    config: {
      ...KAFKA_DEFAULT_PROPERTIES,
      ...(isBeforeKafka4 && version === undefined ? KAFKA_3_DEFAULT_PROPERTIES : {}),
      ...config,
    },
    optionalSettings,
    listenerSections: services.listenerSections,
    topics,
    users,
    notes: [
      ...new Set([
        "topics that applications or scripts have created: import --brokers reads them from the running cluster",
        ...chart.notes,
        ...describeSkippedValues(chart),
        ...read.notes,
      ]),
    ],
    changes: [...new Set([...chart.changes, ...nodes.changes])],
    problems: [
      ...read.problems,
      ...unidentified,
      ...chart.problems,
      ...nodes.problems,
      ...describeHiddenValues(pools.kafka),
    ],
  };
}

/** Without these lines, the brokers would get default retention and volumes instead of those of the release. */
function describeHiddenValues(pools: readonly Pool[]): string[] {
  const lines = pools
    .filter(({ roles }) => roles.includes("broker"))
    .flatMap(({ sections, values }) => {
      const configMap = sections.map((section) => section.field("existingConfigmap")).find(({ isEmpty }) => !isEmpty);
      const claim = values.field("persistence.existingClaim");
      return [
        ...(configMap
          ? [
              `${configMap.path}: the values do not show the broker properties; set kafka.retention, kafka.config and the other settings as in that ConfigMap, or use import --brokers`,
            ]
          : []),
        ...(!claim.isEmpty && values.field("persistence.size").isEmpty
          ? [`${claim.path}: the values do not show the size of the claim; set kafka.storage.data to that size`]
          : []),
      ];
    });
  return [...new Set(lines)];
}

function readTopics({ values, notes, unusedSections }: Chart): SourceTopic[] {
  const provisioning = values.at("provisioning");
  if (!provisioning.flag("enabled")) {
    unusedSections.set("provisioning", "provisioning.enabled is not true, so the chart creates no topics");
    return [];
  }
  const [partitions, replicas] = [provisioning.count("numPartitions"), provisioning.count("replicationFactor")];
  const topics = new Map<string, SourceTopic>();
  for (const topic of provisioning.list("topics")) {
    const name = topic.text("name") ?? "";
    if (topic.field("name").isEmpty) topic.field("name").reportInvalid("the name of a topic");
    else if (topics.has(name)) notes.push(`${topic.path}: an earlier entry creates the topic ${name}`);
    else {
      topics.set(name, {
        name,
        partitions: topic.count("partitions") || partitions || 1,
        replicationFactor: topic.count("replicationFactor") || replicas || 1,
        config: topic.properties("config"),
      });
      const unknown = topic.unreadLeaves().filter(({ isEmpty }) => !isEmpty);
      if (unknown.length > 0)
        notes.push(`${unknown.map(({ path }) => path).join(", ")}: the chart ignores these keys of a topic`);
    }
  }
  provisioning.field("topics").markAsRead();
  notes.push(...describeSkippedInternalTopics([...topics.keys()]));
  return [...topics.values()].filter(({ name }) => !isSourceInternalTopic(name));
}

/** The racks that the chart reads from each cloud's metadata service, and what consumers must do about the new racks. */
const RACK_CHANGES: ReadonlyMap<string, string> = new Map([
  [
    "aws-az",
    "zone ids such as use1-az1; consumers that set client.rack must change it to a zone name such as us-east-1a",
  ],
  [
    "azure",
    "Azure's location and zone number; consumers that set client.rack must change it wherever the label differs",
  ],
]);

/** The chart asks the cloud for the zone, whereas a stack reads the label of the Kubernetes node. */
function usesZones({ values, changes }: Chart): boolean {
  const awareness = values.at("brokerRackAwareness");
  const isEnabled = awareness.flag("enabled") ?? false;
  const provider = isEnabled ? awareness.text("cloudProvider") : values.peek("brokerRackAssignment");
  const change = RACK_CHANGES.get(provider ?? "");
  if (change === undefined) return isEnabled;
  if (!isEnabled) values.text("brokerRackAssignment");
  changes.push(`racks are the zone names in the node label ${ZONE_LABEL} instead of ${change}`);
  return true;
}
