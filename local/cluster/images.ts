import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ContainerImage, imageFingerprint, streamImageArchive } from "../build/archive.ts";
import type { ProgressCallback } from "../cache.ts";
import { LocalSetupError } from "../errors.ts";
import { CONTAINERD_SOCKET, type EmbeddedClusterPaths } from "../layout.ts";
import { runHostCommand } from "../run.ts";

const CTR_FLAGS = ["--address", CONTAINERD_SOCKET, "--namespace", "k8s.io"];

/**
 * Imports the images that containerd lacks or whose content has changed.
 * @param ctr the path of containerd's client
 */
export async function importImagesIntoContainerd(
  ctr: string,
  paths: EmbeddedClusterPaths,
  images: readonly ContainerImage[],
  progress: ProgressCallback,
): Promise<void> {
  const existingNames = new Set((await runHostCommand(ctr, [...CTR_FLAGS, "images", "list", "-q"])).split("\n"));
  const marker = (image: ContainerImage): string => join(paths.imported, imageFingerprint(image));
  const missing = images.filter((image) => !existingNames.has(image.name) || !existsSync(marker(image)));
  if (missing.length === 0) return;
  progress(`importing images: ${missing.map((image) => image.name).join(", ")}`);
  const folder = mkdtempSync(join(paths.root, "import-"));
  const archive = streamImageArchive(missing, folder);
  try {
    const tarExitCode = new Promise<number | null>((resolve) => archive.once("exit", resolve));
    await runHostCommand(ctr, [...CTR_FLAGS, "images", "import", "-"], { input: archive });
    const code = await tarExitCode;
    if (code !== 0) throw new LocalSetupError(`The images could not be packed: tar ended with ${code ?? "a signal"}.`);
    for (const image of missing) writeFileSync(marker(image), image.name);
  } finally {
    // If the import failed, tar would wait forever for a reader.
    archive.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}
