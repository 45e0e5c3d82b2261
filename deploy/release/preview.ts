/**
 * `deploy preview --release`: what another release of kafka-platform would do to a stack, before it is installed. That release makes the
 * preview itself, with its own rules; all that this one relies on is its command line and its CHANGELOG.md.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { refusedProblems } from "../engine/classify.ts";
import { type Entry, upgradeNotes } from "./changelog.ts";
import { type Ended, type Place, run, withoutLogins } from "./run.ts";
import { updatedCopy } from "./updatedCopy.ts";

export interface ReleasePreview extends Ended {
  readonly release: {
    readonly installed: string;
    readonly next: string;
    /** Null where the release's changelog doesn't know the installed one. */
    readonly notes: readonly Entry[] | null;
  };
}

/** @param args of `deploy preview` */
export async function previewRelease(
  project: Place,
  release: string,
  args: readonly string[],
  say: (line: string) => void,
): Promise<ReleasePreview> {
  const scratch = await mkdtemp(join(tmpdir(), "kafka-platform-release-"));
  // The copy has the project's ignored files, which may be secret, and `process.exit` runs no `finally`.
  const remove = () => {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  };
  process.once("exit", remove);
  try {
    say(`Installing ${withoutLogins(release)} in a temporary copy of this project …`);
    const { project: cwd, platform, installed, next } = await updatedCopy(project, release, scratch);
    const changelog = join(platform, "CHANGELOG.md");
    const notes = existsSync(changelog) ? upgradeNotes(readFileSync(changelog, "utf8"), installed) : undefined;
    say("Previewing with it …");
    const command = [join(platform, "deploy", "command.mjs"), "deploy", "preview", ...args];
    const ended = await run({ ...project, cwd }, process.execPath, command);
    return { ...ended, release: { installed, next, notes: notes ?? null } };
  } finally {
    process.off("exit", remove);
    remove();
  }
}

/** The upgrade notes, then the plan. */
export function releaseText({ release: { installed, next, notes }, stdout }: ReleasePreview): string {
  const told = notes?.map(({ version, text }) => `## Upgrade notes: ${version}\n\n${text}`) ?? [
    `The changelog of ${next} doesn't know ${installed}: is it an older release? Going back is not supported.`,
  ];
  const parts = told.length > 0 ? told : ["There are no upgrade notes."];
  return [`# kafka-platform ${installed} → ${next}`, ...parts, "## Preview of this stack", stdout]
    .join("\n\n")
    .trimEnd();
}

/** The JSON of the preview, or the problems of its refusal, with the release beside them. */
export function releaseJson(stack: string, { release, code, stdout, stderr }: ReleasePreview): object {
  return {
    ...(code === 0 ? (JSON.parse(stdout) as object) : { stack }),
    problems: code === 0 ? [] : refusedProblems(stderr),
    release,
  };
}
