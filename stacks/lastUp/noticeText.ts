/**
 * The most important lines of a plan, and their form as warnings of the Pulumi program. They are warnings because plain `pulumi preview`
 * and `pulumi up` print those in full and before the outputs, and because an output only shows up if it differs from its previous value.
 */

/** A line for each thing that a deployment takes away. These lists are never shortened. */
export interface Notices {
  /** Topics that are deleted or recreated, and lower retention. */
  readonly lostData: readonly string[];
  /** Users that are removed or locked, or that lose a password or permissions. They lose no records. */
  readonly revokedAccess: readonly string[];
  /** Protections that are switched off, such as the disk guard. */
  readonly disabledSafeguards: readonly string[];
}

/** In the order in which they are printed. */
const HEADINGS: Readonly<Record<keyof Notices, string>> = {
  lostData: "This deployment deletes data:",
  revokedAccess: "This deployment revokes access:",
  disabledSafeguards: "This deployment switches off safeguards:",
};
const KINDS = Object.keys(HEADINGS) as (keyof Notices)[];

/** One warning for each kind of notice that has lines. */
export function noticeWarnings(notices: Partial<Notices>): string[] {
  return KINDS.flatMap((kind) => {
    const lines = notices[kind] ?? [];
    return lines.length === 0 ? [] : [[HEADINGS[kind], ...lines.map((line) => `  ${line}`)].join("\n")];
  });
}

/** Whether {@link noticeWarnings} wrote this warning. */
export const isNotice = (warning: string): boolean => KINDS.some((kind) => warning.startsWith(HEADINGS[kind]));

/** Reads the notices back from all warnings of a run. A program with several platforms has several of each kind. */
export function parseNotices(warnings: readonly string[]): Notices {
  const linesOf = (kind: keyof Notices): string[] =>
    warnings
      .filter((warning) => warning.startsWith(HEADINGS[kind]))
      .flatMap((warning) => warning.split("\n").slice(1))
      .map((line) => line.trim());
  return {
    lostData: linesOf("lostData"),
    revokedAccess: linesOf("revokedAccess"),
    disabledSafeguards: linesOf("disabledSafeguards"),
  };
}
