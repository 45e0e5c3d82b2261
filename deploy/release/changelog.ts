/** Reads CHANGELOG.md, the one source of a release's version, its tag's message and its upgrade notes. */

export const UNRELEASED = "Unreleased";

export interface Entry {
  /** A version, or {@link UNRELEASED}. */
  readonly version: string;
  /** Markdown, without the entry's heading. */
  readonly text: string;
}

/** The newest first. */
export function entries(changelog: string): Entry[] {
  const [, ...all] = changelog.replaceAll("\r\n", "\n").split(/^## /m);
  return all.map((entry) => {
    const [heading = "", ...lines] = entry.split("\n");
    return { version: heading.trim(), text: lines.join("\n").trim() };
  });
}

/** Sections that ask nothing of a running stack. */
const NEWS = /^### (?:Added|Fixed)$/m;

/**
 * What a running stack has to know of each release after the installed one, the oldest first.
 * @returns undefined where the changelog doesn't know the installed release, as that of an older one
 */
export function upgradeNotes(changelog: string, installed: string): Entry[] | undefined {
  const all = entries(changelog);
  const index = all.findIndex(({ version }) => version === installed);
  if (index === -1) return undefined;
  const notes = all.slice(0, index).map(({ version, text }) => {
    const sections = text.split(/^(?=### )/m).filter((section) => !NEWS.test(section));
    return { version, text: sections.join("").trim() };
  });
  return notes.filter(({ text }) => text !== "").reverse();
}
