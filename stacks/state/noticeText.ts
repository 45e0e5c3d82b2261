/**
 * Formats what a deployment takes away (data, access and safeguards) as Pulumi warnings, and parses those warnings
 * back.
 *
 * Warnings suit this better than stack outputs. Plain `pulumi preview` and `pulumi up` print every warning in full,
 * before the outputs, but they show an output only if its value has changed.
 */

/** The things that a deployment takes away, one per line. These lists are never shortened. */
export interface DataAndAccessLossWarnings {
  /** Topics that are deleted or recreated, and lower retention. */
  readonly lostData: readonly string[];
  /** Users that are removed or locked, or that lose a password or permissions. They lose no records. */
  readonly revokedAccess: readonly string[];
  /** Protections that are switched off, such as the disk guard. */
  readonly disabledSafeguards: readonly string[];
}

export const DELETION_PROTECTION_OFF = "deletionProtection: switched off, so the stack can be destroyed";

/** The heading of each kind of notice, in the order in which they are printed. */
const HEADINGS: Readonly<Record<keyof DataAndAccessLossWarnings, string>> = {
  lostData: "This deployment deletes data:",
  revokedAccess: "This deployment revokes access:",
  disabledSafeguards: "This deployment switches off safeguards:",
};
const KINDS = Object.keys(HEADINGS) as (keyof DataAndAccessLossWarnings)[];

/** Returns one warning for each kind of notice that has lines. */
export function formatLossNotices(notices: Partial<DataAndAccessLossWarnings>): string[] {
  return KINDS.flatMap((kind) => {
    const lines = notices[kind] ?? [];
    return lines.length === 0 ? [] : [[HEADINGS[kind], ...lines.map((line) => `  ${line}`)].join("\n")];
  });
}

/** Whether {@link formatLossNotices} wrote this warning. */
export const isLossNotice = (warning: string): boolean => KINDS.some((kind) => warning.startsWith(HEADINGS[kind]));

/** Reads the notices back from all warnings of a run. A program with several platforms has several of each kind. */
export function parseLossNotices(warnings: readonly string[]): DataAndAccessLossWarnings {
  const readLines = (kind: keyof DataAndAccessLossWarnings): string[] =>
    warnings
      .filter((warning) => warning.startsWith(HEADINGS[kind]))
      .flatMap((warning) => warning.split("\n").slice(1))
      .map((line) => line.trim());
  return {
    lostData: readLines("lostData"),
    revokedAccess: readLines("revokedAccess"),
    disabledSafeguards: readLines("disabledSafeguards"),
  };
}
