/** Renders the tables of docs/supported-versions.md. */
import { agentSettings } from "../../components/agent/settings.ts";
import { DEFAULT_CERT_MANAGER_VERSION } from "../../components/certificates/release.ts";
import { DEFAULT_KSQLDB_IMAGE } from "../../components/ksqldb/settings.ts";
import { REGISTRY_DISTRIBUTIONS } from "../../components/schemaRegistry/distributions.ts";
import { defaultUiImage } from "../../components/ui/config.ts";
import { zookeeperSettings } from "../../components/zookeeper/settings.ts";
import { zookeeperImage } from "../../components/zookeeper/zookeeper.ts";
import {
  defaultKafkaImage,
  defaultKafkaVersion,
  KAFKA_VERSION_LINES,
  requireKafkaVersionInfo,
} from "../../kafka/versions.ts";
import { EMBEDDED_VERSIONS, pulumiSdkVersion } from "../../local/versions.ts";
import manifest from "../../package.json" with { type: "json" };
import { MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION } from "../../stacks/state/engineCalls.ts";
import { renderMarkdownTable } from "./table.ts";

function renderOverviewTable(): string {
  const oldestNodeJs = manifest.engines.node.replace(">=", "");
  return renderMarkdownTable(
    ["Software", "Supported versions"],
    [
      ["[Kafka](#kafka)", `${KAFKA_VERSION_LINES[0]} to ${KAFKA_VERSION_LINES.at(-1)}`],
      ["[Kubernetes](#kubernetes)", "1.29 or later"],
      ["[Pulumi CLI](#pulumi)", `${MIN_PULUMI_VERSION.replace(/\.0$/, "")} or later`],
      ["[Node.js](#nodejs)", `${oldestNodeJs} or later`],
      ["[cert-manager](#cert-manager)", "1.15 or later"],
    ],
  );
}

function renderKafkaTable(): string {
  const rows = KAFKA_VERSION_LINES.map((line) => {
    const { newest, optIn, coordination, dynamicQuorum, shareGroups, metadataVersion } = requireKafkaVersionInfo(
      `${line}.0`,
    );
    const status = optIn
      ? "Supported, but not the default"
      : newest === defaultKafkaVersion("kraft")
        ? "Default"
        : newest === defaultKafkaVersion("zookeeper")
          ? "Default with ZooKeeper"
          : "Supported";
    const features = [coordination.includes("zookeeper"), dynamicQuorum, shareGroups];
    return [line, newest, status, metadataVersion, ...features.map((isSupported) => (isSupported ? "yes" : "no"))];
  });
  return renderMarkdownTable(
    ["Release line", "Newest patch", "Status", "Metadata version", "ZooKeeper", "Dynamic quorum", "Share groups"],
    rows,
  );
}

function renderPulumiTable(): string {
  const peerRow = (label: string, name: "pulumi" | "kubernetes" | "random") => [
    label,
    manifest.peerDependencies[`@pulumi/${name}`].replace("^", ""),
    pulumiSdkVersion(name),
  ];
  const aws = manifest.dependencies["@pulumi/aws"];
  return renderMarkdownTable(
    ["Software", "Oldest supported", "Newest tested"],
    [
      ["Pulumi CLI", MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION],
      peerRow("`@pulumi/pulumi`", "pulumi"),
      peerRow("`@pulumi/kubernetes` and its plugin", "kubernetes"),
      peerRow("`@pulumi/random` and its plugin", "random"),
      ["Plugin `aws`, if the stack creates a bucket or a role on AWS", aws, aws],
    ],
  );
}

const renderCertManagerTable = (): string =>
  renderMarkdownTable(
    ["Installed by", "Version"],
    [
      ["A stack with `certificates.certManager: install`", DEFAULT_CERT_MANAGER_VERSION],
      ["`start`, on kind, k3d or minikube", DEFAULT_CERT_MANAGER_VERSION],
      ["The embedded cluster", EMBEDDED_VERSIONS.certManager],
    ],
  );

function renderImagesTable(): string {
  const kafka = defaultKafkaVersion("kraft");
  const rows: readonly (readonly [pods: string, setting: string, image: string])[] = [
    ["Brokers, controllers, Connect, MirrorMaker 2", "kafka.image", defaultKafkaImage("apache", kafka)],
    ["The same pods, with `kafka.distribution: confluent`", "kafka.image", defaultKafkaImage("confluent", kafka)],
    ["Jobs, sidecars, the disk guard and the exporter", "agent.image", agentSettings.defaults.image],
    ["ZooKeeper", "zookeeper.image", zookeeperImage(zookeeperSettings.defaults.version)],
    ["Schema Registry (Apicurio)", "schemaRegistry.image", REGISTRY_DISTRIBUTIONS.apicurio.image(kafka)],
    ["Schema Registry (Confluent)", "schemaRegistry.image", REGISTRY_DISTRIBUTIONS.confluent.image(kafka)],
    ["ksqlDB", "ksqldb.image", DEFAULT_KSQLDB_IMAGE],
    ["Web UI (kafbat)", "ui.image", defaultUiImage("kafbat")],
    ["Web UI (AKHQ)", "ui.image", defaultUiImage("akhq")],
  ];
  return renderMarkdownTable(
    ["Pods", "Setting", "Default image"],
    rows.map(([pods, setting, image]) => [pods, `\`${setting}\``, `\`${image}\``]),
  );
}

/** The renderer of each table, keyed by its marker in the page. */
export const SUPPORTED_VERSIONS_TABLES = {
  overview: renderOverviewTable,
  kafka: renderKafkaTable,
  pulumi: renderPulumiTable,
  "cert-manager": renderCertManagerTable,
  images: renderImagesTable,
};
