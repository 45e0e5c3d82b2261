/** The parts that the recipes of all images share. */
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { cacheKey, type ProgressCallback } from "../../cache.ts";
import { runHostCommand } from "../../run.ts";
import type { ImageLayerFolder } from "../archive.ts";

/** The surroundings of one call of `buildContainerImages`, in which several images are built at the same time. */
export interface ImageBuildContext {
  readonly cache: string;
  readonly progress: ProgressCallback;
  /** Installs mmdebstrap and Maven if they are missing. Only a layer that is not cached calls this. */
  readonly installTools: () => Promise<void>;
  /** The root layers that have been started, so that images with the same root share one build. */
  readonly roots: Map<ImageLayerFolder, Promise<ImageLayerFolder>>;
}

export const SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** Returns a layer's folder in the cache, which changes whenever the recipe changes. */
export const layerFolder = (cache: string, name: string, version: string, recipe: unknown): ImageLayerFolder =>
  join(cache, "images", cacheKey(name, version, recipe));

/** Returns a layer's own log file. In a shared file, the end of the log could belong to another build. */
export const layerLogFile = (layer: ImageLayerFolder): string => `${layer}.log`;

/** Adds a user and a group with id 1000, as in the official images. */
export function addImageUser(root: string, name: string): void {
  mkdirSync(join(root, "etc"));
  mkdirSync(join(root, "home", name), { recursive: true });
  const system = ["root:x:0:0:root:/root:/bin/bash", "nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin"];
  writeFileSync(join(root, "etc/passwd"), [...system, `${name}:x:1000:1000::/home/${name}:/bin/bash`, ""].join("\n"));
  writeFileSync(join(root, "etc/group"), ["root:x:0:", "nogroup:x:65534:", `${name}:x:1000:`, ""].join("\n"));
}

/** Creates folders below a layer's root if they are missing, and gives them and their content to the image's user. */
export async function giveFoldersToImageUser(root: string, folders: readonly string[]): Promise<void> {
  for (const folder of folders) mkdirSync(join(root, folder), { recursive: true });
  await runHostCommand("chown", ["-R", "1000:1000", ...folders], { cwd: root });
}

/** Writes files below a folder, and makes the files in `bin` executable. */
export function writeInstallation(home: string, files: Readonly<Record<string, string>>): void {
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), content);
    if (file.startsWith("bin/")) chmodSync(join(home, file), 0o755);
  }
}
