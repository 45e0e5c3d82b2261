import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { createReadStream, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildFolderOnce } from "../cache.ts";
import { runHostCommand } from "../run.ts";

/** An image layer, represented by the cache folder that contains `layer.tar` and its digest. */
export type ImageLayerFolder = string;

/** A container image with its name and tag, its layers from the bottom up, and its runtime configuration. */
export interface ContainerImage {
  name: string;
  layers: ImageLayerFolder[];
  config: { Env?: string[]; User?: string; WorkingDir?: string; Entrypoint?: string[]; Cmd?: string[] };
}

/**
 * Builds a layer from the folder that `fill` populates, unless the layer is already cached. The archive is
 * reproducible, because names are sorted and timestamps are zeroed.
 * @param exclude tar patterns for the files to leave out
 */
export async function buildImageLayer(
  layer: ImageLayerFolder,
  fill: (root: string) => Promise<void>,
  exclude: readonly string[] = [],
): Promise<ImageLayerFolder> {
  return await buildFolderOnce(layer, async (folder) => {
    const root = join(folder, "root");
    mkdirSync(root);
    await fill(root);
    const file = join(folder, "layer.tar");
    const reproducible = ["--sort=name", "--mtime=@0", "--numeric-owner"];
    await runHostCommand("tar", [
      ...exclude.map((pattern) => `--exclude=${pattern}`),
      ...reproducible,
      "-C",
      root,
      "-cf",
      file,
      ".",
    ]);
    await runHostCommand("rm", ["-rf", root]);
    writeFileSync(join(folder, "digest"), await sha256(file));
  });
}

/** Returns a hash that identifies an image's content and configuration. */
export function imageFingerprint(image: ContainerImage): string {
  return createHash("sha256").update(imageConfig(image)).update(image.name).digest("hex").slice(0, 16);
}

/**
 * Streams the images as a single docker-archive, which contains each shared layer only once.
 * @param folder an empty folder for the index, which the caller must remove afterwards
 * @returns a running `tar` process whose standard output is the archive
 */
export function streamImageArchive(images: readonly ContainerImage[], folder: string): ChildProcess {
  const index = images.map((image) => {
    const name = `${imageFingerprint(image)}.json`;
    writeFileSync(join(folder, name), imageConfig(image));
    return {
      Config: name,
      RepoTags: [image.name],
      Layers: image.layers.map((layer) => `${readLayerDigest(layer)}.tar`),
    };
  });
  writeFileSync(join(folder, "manifest.json"), JSON.stringify(index));
  for (const layer of new Set(images.flatMap((image) => image.layers))) {
    symlinkSync(join(layer, "layer.tar"), join(folder, `${readLayerDigest(layer)}.tar`));
  }
  return spawn("tar", ["--dereference", "-C", folder, "-cf", "-", "."], { stdio: ["ignore", "pipe", "inherit"] });
}

function imageConfig(image: ContainerImage): string {
  const layers = image.layers.map((layer) => `sha256:${readLayerDigest(layer)}`);
  return JSON.stringify({
    architecture: "amd64",
    os: "linux",
    config: image.config,
    rootfs: { type: "layers", diff_ids: layers },
  });
}

const readLayerDigest = (layer: ImageLayerFolder): string => readFileSync(join(layer, "digest"), "utf8");

/** Returns the SHA-256 of a file in hexadecimal. */
export async function sha256(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { highWaterMark: 1 << 20 })) hash.update(chunk as Buffer);
  return hash.digest("hex");
}
