/** Reads CHANGELOG.md, which is the only source of a release's version, tag message and upgrade notes. */

export const UNRELEASED_HEADING = "Unreleased";

export interface ChangelogEntry {
  /** A version number, or {@link UNRELEASED_HEADING}. */
  readonly version: string;
  /** The entry's Markdown, without its heading. */
  readonly text: string;
}

/** Returns the changelog's entries, newest first. */
export function parseChangelog(changelog: string): ChangelogEntry[] {
  const [, ...all] = changelog.replaceAll("\r\n", "\n").split(/^## /m);
  return all.map((entry) => {
    const [heading = "", ...lines] = entry.split("\n");
    return { version: heading.trim(), text: lines.join("\n").trim() };
  });
}

/** Returns the commit that the entry's first sentence specifies. Only releases without a tag have such a sentence. */
export const findReleaseCommit = ({ text }: ChangelogEntry): string | undefined =>
  /^This release is commit `([0-9a-f]{7,40})`/.exec(text)?.[1];

/** Matches the sections that require no action for a running stack. */
const INFORMATIONAL_SECTION = /^### (?:Added|Fixed)$/m;

/**
 * Returns the upgrade notes of each release after the installed release, oldest first.
 * @returns undefined if the changelog does not list the installed release, for example because it belongs to an older
 * release
 */
export function extractUpgradeNotes(changelog: string, installed: string): ChangelogEntry[] | undefined {
  const all = parseChangelog(changelog);
  const index = all.findIndex(({ version }) => version === installed);
  if (index === -1) return undefined;
  const notes = all.slice(0, index).map(({ version, text }) => {
    const sections = text.split(/^(?=### )/m).filter((section) => !INFORMATIONAL_SECTION.test(section));
    return { version, text: sections.join("").trim() };
  });
  return notes.filter(({ text }) => text !== "").reverse();
}
