import { basename, join } from "node:path";
import { finishAll } from "../../concurrency.ts";
import { LocalSetupError, messageFromThrownValue } from "../../errors.ts";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../versions.ts";
import { buildImageLayer, type ContainerImage } from "../archive.ts";
import { addJvmClassArchive, CLASS_ARCHIVE_SCRIPT } from "../classArchive.ts";
import { kafkaInstallationFiles } from "../launchers.ts";
import { downloadMavenJars, type MavenArtifact } from "../maven.ts";
import {
  addImageUser,
  giveFoldersToImageUser,
  type ImageBuildContext,
  layerFolder,
  layerLogFile,
  SYSTEM_PATH,
  writeInstallation,
} from "./layers.ts";
import { buildRootLayer, JAVA_HOME, JAVA_IMAGE_ENV, KAFKA_ROOT, rootLayerFolder } from "./roots.ts";

/** As in the official image, /opt/kafka/bin is not on PATH. */
const ENV = [`PATH=${JAVA_HOME}/bin:${SYSTEM_PATH}`, ...JAVA_IMAGE_ENV];

/** The folders that belong to `appuser` in the official image. */
const USER_FOLDERS = [
  ...["opt/kafka", "home/appuser", "usr/logs", "mnt/shared/config"],
  ...["var/lib/kafka", "var/lib/kafka/data", "etc/kafka", "etc/kafka/secrets", "etc/kafka/docker"],
];

/** Returns the logging libraries that a Kafka release needs but its Maven dependencies omit. */
const loggingJars = (version: string): MavenArtifact[] =>
  version.startsWith("3.")
    ? [["org.slf4j", "slf4j-reload4j", "1.7.36"]]
    : [
        ["org.apache.logging.log4j", "log4j-slf4j-impl", "2.25.4"],
        ["org.apache.logging.log4j", "log4j-core", "2.25.4"],
      ];

function kafkaArtifacts(version: string): MavenArtifact[] {
  // A mirror may lack the newest releases of a rarely requested jar, and an earlier one of the same major version works too.
  // Such jars come last, so that their dependencies do not decide the versions of the other jars.
  const newestAvailable = `[${version.startsWith("3.") ? "3.9.0" : "4.0.0"},${version}]`;
  return [
    ["org.apache.kafka", "kafka_2.13", version],
    ["org.apache.kafka", "kafka-tools", version],
    ["org.apache.kafka", "connect-runtime", version],
    // The tests of MirrorMaker 2 need the exact release.
    ["org.apache.kafka", "connect-mirror", EMBEDDED_VERSIONS.kafka.includes(version) ? version : newestAvailable],
    ...loggingJars(version),
    ["org.apache.kafka", "connect-basic-auth-extension", newestAvailable],
  ];
}

/** Builds the counterpart of `apache/kafka`. Maven downloads the jars while the root is being built. */
export async function buildKafkaImage(context: ImageBuildContext, version: string): Promise<ContainerImage> {
  const files = kafkaInstallationFiles(version);
  const artifacts = kafkaArtifacts(version);
  const recipe = [files, artifacts, USER_FOLDERS, CLASS_ARCHIVE_SCRIPT];
  const layer = layerFolder(context.cache, "kafka", version, [
    ...recipe,
    basename(rootLayerFolder(context.cache, KAFKA_ROOT)),
  ]);
  const log = layerLogFile(layer);
  const explainFailure = (error: unknown): never => {
    throw imageBuildError(version, error);
  };
  const base = buildRootLayer(context, KAFKA_ROOT);
  const kafka = buildImageLayer(layer, async (root) => {
    context.progress(`building the image of Kafka ${version} (Maven)`);
    await context.installTools();
    addImageUser(root, "appuser");
    writeInstallation(join(root, "opt/kafka"), files);
    await downloadMavenJars(artifacts, join(root, "opt/kafka/libs"), log).catch(explainFailure);
    await giveFoldersToImageUser(root, USER_FOLDERS);
    await addJvmClassArchive(root, await base, ENV, log).catch(explainFailure);
  });
  return {
    name: EMBEDDED_IMAGE_NAMES.kafka(version),
    layers: await finishAll([base, kafka]),
    config: { Env: ENV, User: "appuser", WorkingDir: "/", Cmd: ["/opt/kafka/bin/kafka-server-start.sh"] },
  };
}

function imageBuildError(version: string, error: unknown): unknown {
  if (EMBEDDED_VERSIONS.kafka.includes(version)) return error;
  return new LocalSetupError(
    `${messageFromThrownValue(error)}\nkafka.version: found ${version}, expected a release whose jars Maven can download. The image could not be built because of the error above. The local cluster is tested with ${EMBEDDED_VERSIONS.kafka.join(" and ")}.`,
  );
}
