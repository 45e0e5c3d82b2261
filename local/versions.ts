import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { defaultVersion } from "../kafka/versions.ts";

/** Versions of everything that the embedded cluster and engine are made of. A bump rebuilds only the part that it names. */
export const versions = {
  kubernetes: "1.34.2",
  coredns: "1.12.4",
  localPathProvisioner: "0.0.30",
  /** The newest that is made with the libraries of this Kubernetes. */
  certManager: "1.19.4",
  /** For the tests alone. */
  cyclonus: "0.5.6",
  versitygw: "1.8.0",
  prometheusOperator: "0.93.0",
  prometheus: "0.313.1",
  /** CLI; the newest Go module of it that holds the whole command line. Equals `@pulumi/pulumi` in package.json. */
  pulumi: "3.230.0",
  /** The npm package that fetches the released CLI. */
  pulumiPackage: "3.265.0",
  /** The newest Go module that still holds the Node.js language host. */
  pulumiLanguageHost: "3.68.0",
  /** For the tests alone: Pulumi's host for YAML. */
  pulumiYaml: "1.36.0",
  /** The newest Go module of the Kubernetes provider: its code of January 2026. */
  pulumiKubernetes: "4.0.0-20260115033456-f47bc2d6f199",
  /** Images of Kafka: what stacks get that name no version, on ZooKeeper and on KRaft. Others are built when a stack names them. */
  kafka: [defaultVersion("zookeeper"), defaultVersion("kraft")],
  /** Images of ZooKeeper: the one that Kafka 3.9 ships, and the one that a preset states. */
  zookeeper: ["3.8.4", "3.8.3"],
  apicurio: "3.3.3",
  /** The oldest Debian with a Java that runs it. */
  debianOfApicurio: "trixie",
  node: "24.21.0",
  pause: "3.10",
  debian: "bookworm",
} as const;

/** Official names of the images, so that manifests written for them run on the embedded cluster unchanged. */
export const imageNames = {
  pause: `registry.k8s.io/pause:${versions.pause}`,
  kafka: (version: string): string => `docker.io/apache/kafka:${version}`,
  zookeeper: (version: string): string => `docker.io/library/zookeeper:${version}`,
  apicurio: `docker.io/apicurio/apicurio-registry:${versions.apicurio}`,
  node: `docker.io/library/node:${versions.node}-bookworm-slim`,
};

/** Oldest Go that builds the tools. */
export const oldestGo = "1.25";

/** Version of an installed `@pulumi/<name>` SDK, which is that of the provider plugin it asks for. */
export function sdkVersion(name: string): string {
  const manifest = createRequire(import.meta.url).resolve(`@pulumi/${name}/package.json`);
  return String((JSON.parse(readFileSync(manifest, "utf8")) as { version: unknown }).version);
}

/** What brings a released provider plugin, where Pulumi's download site is reached. */
export const installCommand = (name: string): string => `pulumi plugin install resource ${name} ${sdkVersion(name)}`;
