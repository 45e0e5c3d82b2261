/** Finds the kustomizations around the input of an import, because a base does not show which overlays use it. */
import { type Dirent, existsSync, readdirSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findRepository } from "../../init/writeWorkflows.ts";
import { IGNORED_FOLDERS, KUSTOMIZATION_FILES, realPath } from "../yamlFiles.ts";

/** Without a repository, nothing shows where the project ends. */
const LEVELS_WITHOUT_REPOSITORY = 2;
export const MAX_SEARCHED_FOLDERS = 5000;

export interface NearbyKustomizations {
  readonly paths: readonly string[];
  /** Whether the search ended before it reached its limit. */
  readonly isComplete: boolean;
}

/**
 * Searches the nearest folders first. It follows no links to folders, and enters no other repository.
 * @param starts the real paths of the folders with the resources
 */
export function findNearbyKustomizations(starts: readonly string[]): NearbyKustomizations {
  const paths: string[] = [];
  const visited = new Set<string>();
  for (const top of new Set(starts.flatMap(withParentFolders))) {
    const queue = [top];
    for (const folder of queue) {
      if (visited.has(folder)) continue;
      if (visited.size === MAX_SEARCHED_FOLDERS) return { paths, isComplete: false };
      visited.add(folder);
      for (const entry of listEntries(folder)) {
        const path = join(folder, entry.name);
        if (!entry.isDirectory()) {
          if (KUSTOMIZATION_FILES.includes(entry.name)) paths.push(path);
        } else if (!IGNORED_FOLDERS.includes(entry.name) && !existsSync(join(path, ".git"))) queue.push(path);
      }
    }
  }
  return { paths, isComplete: true };
}

function withParentFolders(start: string): string[] {
  const repository = findRepository(start);
  const folders = [start];
  for (let folder = start; folder !== repository && dirname(folder) !== folder; folder = dirname(folder))
    folders.push(dirname(folder));
  if (repository !== undefined) return folders;
  // These folders contain unrelated projects, and a pipe is in /dev or /proc.
  const shared = [homedir(), tmpdir(), "/dev", "/proc"].map(realPath);
  const end = folders.findIndex((folder) => shared.includes(folder) || dirname(folder) === folder);
  return folders.slice(0, Math.min(end, LEVELS_WITHOUT_REPOSITORY + 1));
}

/** A folder that is not part of the input must not stop the import, even if it cannot be read. */
function listEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
