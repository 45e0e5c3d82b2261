/** Selects the images that a stack needs and builds them. Their recipes are in the folder `images`. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ProgressCallback } from "../cache.ts";
import { finishAll } from "../concurrency.ts";
import { installDebianPackages } from "../debianPackages.ts";
import { IMAGE_BUILD_PACKAGES } from "../host.ts";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../versions.ts";
import type { ContainerImage } from "./archive.ts";
import { buildApicurioImage } from "./images/apicurio.ts";
import { buildKafkaImage } from "./images/kafka.ts";
import type { ImageBuildContext } from "./images/layers.ts";
import { buildNodeImage } from "./images/node.ts";
import { buildPauseImage } from "./images/pause.ts";
import { buildZooKeeperImage } from "./images/zookeeper.ts";

/** Returns the Apache Kafka versions among a stack's image names, or the default versions if no names are given. */
export const kafkaVersionsInImages = (wanted: readonly string[] | undefined): readonly string[] =>
  wanted?.flatMap((name) => /^(?:docker\.io\/)?apache\/kafka:(\d+\.\d+\.\d+)$/.exec(name)?.[1] ?? []) ??
  EMBEDDED_VERSIONS.kafka;

/**
 * Builds the images that are not cached yet, all at the same time, so that their downloads overlap. This requires
 * root, mmdebstrap, Maven and Go. The cluster itself needs the pause and Node.js images, so they are always built.
 * @param wanted the names of the images to build, as they appear in manifests; defaults to all images
 */
export async function buildContainerImages(
  cache: string,
  progress: ProgressCallback,
  wanted?: readonly string[],
): Promise<ContainerImage[]> {
  const isWanted = (name: string): boolean => wanted?.some((image) => `/${name}`.endsWith(`/${image}`)) ?? true;
  mkdirSync(join(cache, "images"), { recursive: true });
  let installed: Promise<void> | undefined;
  const context: ImageBuildContext = {
    cache,
    progress,
    installTools: () =>
      (installed ??= installDebianPackages(IMAGE_BUILD_PACKAGES, join(cache, "images.log"), progress)),
    roots: new Map(),
  };
  return await finishAll([
    buildPauseImage(context),
    ...[...new Set(kafkaVersionsInImages(wanted))].map((version) => buildKafkaImage(context, version)),
    ...EMBEDDED_VERSIONS.zookeeper
      .filter((version) => isWanted(EMBEDDED_IMAGE_NAMES.zookeeper(version)))
      .map((version) => buildZooKeeperImage(context, version)),
    buildNodeImage(context),
    ...(isWanted(EMBEDDED_IMAGE_NAMES.apicurio) ? [buildApicurioImage(context)] : []),
  ]);
}
