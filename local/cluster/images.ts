import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ContainerImage, imageFingerprint, streamImageArchive } from "../build/archive.ts";
import type { ProgressCallback } from "../cache.ts";
import { LocalSetupError } from "../errors.ts";
import { CONTAINERD_SOCKET, type EmbeddedClusterPaths } from "../layout.ts";
import { runHostCommand } from "../run.ts";

/** One containerd, and the folder that has a marker file for each image that was imported into it. */
export interface ImageDestination {
  readonly socket: string;
  readonly markers: string;
}

/** Lists the markers of other images with the same name, such as the image that another release has built. */
const listConflictingMarkers = (markers: string, image: ContainerImage): string[] =>
  readdirSync(markers)
    .filter((fingerprint) => fingerprint !== imageFingerprint(image))
    .map((fingerprint) => join(markers, fingerprint))
    .filter((marker) => readFileSync(marker, "utf8") === image.name);

/** Returns whether the image has been imported with its current content, and no other image can have replaced it. */
export const wasImageImported = (markers: string, image: ContainerImage): boolean =>
  existsSync(join(markers, imageFingerprint(image))) && listConflictingMarkers(markers, image).length === 0;

/**
 * Imports the images that containerd lacks or whose content has changed.
 * @param ctr the path of containerd's client
 * @param destination defaults to the containerd of this machine's own Kubernetes node
 */
export async function importImagesIntoContainerd(
  ctr: string,
  paths: EmbeddedClusterPaths,
  images: readonly ContainerImage[],
  progress: ProgressCallback,
  { socket, markers }: ImageDestination = { socket: CONTAINERD_SOCKET, markers: paths.imported },
): Promise<void> {
  const flags = ["--address", socket, "--namespace", "k8s.io"];
  const existingNames = new Set((await runHostCommand(ctr, [...flags, "images", "list", "-q"])).split("\n"));
  const missing = images.filter((image) => !existingNames.has(image.name) || !wasImageImported(markers, image));
  if (missing.length === 0) return;
  progress(`importing images: ${missing.map((image) => image.name).join(", ")}`);
  const folder = mkdtempSync(join(paths.root, "import-"));
  const archive = streamImageArchive(missing, folder);
  try {
    const tarExitCode = new Promise<number | null>((resolve) => archive.once("exit", resolve));
    await runHostCommand(ctr, [...flags, "images", "import", "-"], { input: archive });
    const code = await tarExitCode;
    if (code !== 0) throw new LocalSetupError(`The images could not be packed: tar exited with ${code ?? "a signal"}.`);
    for (const image of missing) {
      writeFileSync(join(markers, imageFingerprint(image)), image.name);
      for (const marker of listConflictingMarkers(markers, image)) rmSync(marker);
    }
  } finally {
    // If the import failed, tar would wait forever for a reader.
    archive.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}
