/** Imports files that a test describes. */
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { cluster, inFolder, specs, type Tree } from "./strimziFixtures.ts";

export type Files = Readonly<Record<string, string | object>>;

const toTexts = (files: Files): Record<string, string> =>
  Object.fromEntries(
    Object.entries(files).map(([name, file]) => [name, typeof file === "string" ? file : JSON.stringify(file)]),
  );

/** @param paths the arguments of --strimzi, relative to the folder with the files */
export const fromStrimzi = (files: Files | string, paths: readonly string[] = [""]): ImportedFile =>
  inFolder(toTexts(typeof files === "string" ? { "all.yaml": files } : files), (folder) =>
    importedFile(readClusterFromStrimzi(paths.map((path) => join(folder, path)))),
  );

/** @param others further files, of which those named values-* are imported after the values */
export function fromBitnami(values: string | object, others: Files = {}): ImportedFile {
  const files = toTexts({ "values-0.yaml": values, ...others });
  const names = Object.keys(files).filter((name) => name.startsWith("values-"));
  return inFolder(files, (folder) => importedFile(readClusterFromBitnami(names.map((name) => join(folder, name)))));
}

/** Returns the usual cluster with these fields in `spec.kafka`. */
export const clusterWithKafka = (kafka: Tree): string =>
  cluster({ Kafka: { kafka: { ...specs().Kafka.kafka, ...kafka } } });

/** Returns the usual cluster with these fields in its pool `main`, and with further pools that start as copies of it. */
export const clusterWithPools = (main: Tree, others: Readonly<Record<string, Tree>> = {}): string =>
  cluster(
    { KafkaNodePool: { ...specs().KafkaNodePool, ...main } },
    Object.fromEntries(Object.entries(others).map(([name, pool]) => [name, { ...specs().KafkaNodePool, ...pool }])),
  );
