import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { defaultKafkaVersion } from "../kafka/versions.ts";

/** The versions of everything in the embedded cluster and engine. Changing a version rebuilds only that component. */
export const EMBEDDED_VERSIONS = {
  /** The release that is built from source, and whose libraries the add-ons use. */
  kubernetes: "1.34.2",
  /** The release that is downloaded from conda-forge. Its digests are in build/kubernetes.ts. */
  prebuiltKubernetes: "1.34.3",
  coredns: "1.12.4",
  localPathProvisioner: "0.0.30",
  /** The newest release that is built with the libraries of this Kubernetes version. */
  certManager: "1.19.4",
  /** Only the tests use this. */
  cyclonus: "0.5.6",
  versitygw: "1.8.0",
  prometheusOperator: "0.93.0",
  prometheus: "0.313.1",
  /** The version of the CLI. It must match `.pulumi.version`, and `@pulumi/pulumi` in package-lock.json. */
  pulumi: "3.280.0",
  /** The oldest supported CLI, which only the tests use. */
  oldestPulumi: "3.217.0",
  /** The npm package that downloads the released CLI. */
  pulumiPackage: "3.265.0",
  /** The newest Go module that still contains the Node.js language host. */
  pulumiLanguageHost: "3.68.0",
  /** Pulumi's language host for YAML, which only the tests use. */
  pulumiYaml: "1.36.0",
  /** The newest Go module of the Kubernetes provider, which contains its code as of January 2026. */
  pulumiKubernetes: "4.0.0-20260115033456-f47bc2d6f199",
  /**
   * The default Kafka versions for ZooKeeper and for KRaft stacks. Images of other versions are built when a stack
   * specifies them.
   */
  kafka: [defaultKafkaVersion("zookeeper"), defaultKafkaVersion("kraft")],
  /** The ZooKeeper version that Kafka 3.9 ships with, and the version that a preset specifies. */
  zookeeper: ["3.8.4", "3.8.3"],
  apicurio: "3.3.3",
  /** The oldest Debian release with Java 21, which the official images of Kafka and Apicurio have. */
  debianOfJava21: "trixie",
  node: "24.21.0",
  pause: "3.10",
  debian: "bookworm",
} as const;

/** The images have their official names, so that manifests that refer to them run unchanged on the embedded cluster. */
export const EMBEDDED_IMAGE_NAMES = {
  pause: `registry.k8s.io/pause:${EMBEDDED_VERSIONS.pause}`,
  kafka: (version: string): string => `docker.io/apache/kafka:${version}`,
  zookeeper: (version: string): string => `docker.io/library/zookeeper:${version}`,
  apicurio: `docker.io/apicurio/apicurio-registry:${EMBEDDED_VERSIONS.apicurio}`,
  node: `docker.io/library/node:${EMBEDDED_VERSIONS.node}-bookworm-slim`,
};

/**
 * The node image of kind 0.31.0 for the Kubernetes release that the tests use. Without it, each version of kind would
 * create another release. The digest covers amd64 and arm64, and is needed because kind's releases reuse tags.
 */
export const KIND_NODE_IMAGE =
  "kindest/node:v1.34.3@sha256:08497ee19eace7b4b5348db5c6a1591d7752b164530a36f855cb0f2bdcbadd48";

/** The image of the same Kubernetes release for k3d. */
export const K3S_IMAGE = "rancher/k3s:v1.34.3-k3s1";

/** The Kubernetes release line for minikube. Each version of minikube knows other patch releases. */
export const MINIKUBE_KUBERNETES_LINE = "1.34";

/** The oldest Go version with which the tools are built. */
export const MIN_GO_VERSION = "1.27.0";

/**
 * Returns the version of an installed `@pulumi/<name>` SDK, which is also the version of the provider plugin that it
 * requests.
 */
export function pulumiSdkVersion(name: string): string {
  const manifest = createRequire(import.meta.url).resolve(`@pulumi/${name}/package.json`);
  return String((JSON.parse(readFileSync(manifest, "utf8")) as { version: unknown }).version);
}

/** Returns the command that installs a released provider plugin. The command needs access to Pulumi's download site. */
export const pluginInstallCommand = (name: string): string =>
  `pulumi plugin install resource ${name} ${pulumiSdkVersion(name)}`;
