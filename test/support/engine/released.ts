/** Checks out a released commit into a temporary folder, where it uses the currently installed packages. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as deploy from "../../../deploy/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../paths.ts";

/** The released commits, oldest first. Their stacks must keep working with every later version of the program. */
export const RELEASES = ["dfaa90f", "740816e", "12e4443", "7152b08", "68ae1e10", "b945fad7"] as const;

export interface ReleasedProgram {
  readonly folder: string;
  readonly deploy: typeof deploy;
  remove(): void;
}

/** @throws Error that explains how to fetch the commit, if the clone does not contain it */
export async function checkOutRelease(commit: string): Promise<ReleasedProgram> {
  const folder = mkdtempSync(join(tmpdir(), `kafka-platform-${commit}-`));
  try {
    const archive = execFileSync("git", ["-C", PROJECT_ROOT, "archive", commit], { maxBuffer: 2 ** 28 });
    execFileSync("tar", ["-x", "-C", folder], { input: archive });
  } catch (error) {
    rmSync(folder, { recursive: true });
    throw new Error(`the released commit ${commit} is not in this clone; \`git fetch --unshallow\` brings it`, {
      cause: error,
    });
  }
  // The bundle cache is not shared, because otherwise each version could run the other version's agent.
  mkdirSync(join(folder, "node_modules"));
  for (const name of readdirSync(projectPath("node_modules")).filter((one) => one !== ".cache"))
    symlinkSync(projectPath("node_modules", name), join(folder, "node_modules", name));
  const url = pathToFileURL(join(folder, "deploy/index.ts")).href;
  return {
    folder,
    deploy: (await import(url)) as typeof deploy,
    remove: () => {
      rmSync(folder, { recursive: true });
    },
  };
}
