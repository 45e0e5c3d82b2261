/** Formats a review as a pull request comment. */
import { basename } from "node:path";
import { affectedMarkdown } from "../affected/format.ts";
import { PART_TITLES, type PlanPart } from "./planParts.ts";
import type { Review } from "./review.ts";

const OUTCOMES = { refused: "refused", unchanged: "no changes", changes: "changes" } as const;
/** GitHub allows 65,536 characters. The remainder is reserved for titles and for text that a workflow adds. */
const MAX_CONTENT_CHARS = 55_000;

const isNeverCut = ({ kind, title }: PlanPart): boolean => kind === "danger" || title === PART_TITLES.deleted;
const comesLast = ({ kind, title }: PlanPart): boolean =>
  kind === "detail" || title === PART_TITLES.warnings || title === PART_TITLES.standingWarnings;

/**
 * Losses and deletions are always complete, and the other parts share the room that is left. If the complete parts alone need
 * more room than a comment has, the text is too long for GitHub: .github/scripts/comment.sh then refers to the run's log.
 */
export function reviewMarkdown({ stack, outcome, parts, affected, fingerprint, losesData, pending }: Review): string {
  const waits = parts.some((part) => part.title === PART_TITLES.pending) ? "; a restart waits for its window" : "";
  // Users have copies of the released plan.sh, which finds a loss only at the end of the title, and the fingerprint in line 3.
  const title = `### ${basename(stack)}: ${OUTCOMES[outcome]}${losesData ? ", with data loss" : waits}`;
  const approval = (outcome === "changes" || pending) && fingerprint ? [`Fingerprint: \`${fingerprint}\``] : [];
  const clients = affectedMarkdown(affected);
  const complete = parts.filter(isNeverCut);
  const completeChars = complete.reduce((sum, part) => sum + formatPart(part, Infinity).length, clients.length);
  const share = (MAX_CONTENT_CHARS - completeChars) / (parts.length - complete.length);
  const format = (part: PlanPart): string => formatPart(part, isNeverCut(part) ? Infinity : share);
  const blocks = [
    ...parts.filter((part) => !comesLast(part)).map(format),
    ...(clients === "" ? [] : [clients]),
    ...parts.filter(comesLast).map(format),
  ];
  return `${[title, ...approval, ...blocks].join("\n\n")}\n`;
}

function formatPart({ title, lines, kind }: PlanPart, maxChars: number): string {
  let used = 0;
  const shown = lines.filter((line) => (used += line.length + 1) <= maxChars);
  const omitted = lines.length - shown.length;
  const text = [...shown, ...(omitted > 0 ? [`… and ${omitted} more lines`] : [])].join("\n");
  // The fence is longer than any run of backticks, so that a quoted setting cannot close the block and forge part of
  // the comment.
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  const code = `${fence}text\n${text}\n${fence}`;
  if (kind === "detail") return `<details><summary>${title} (${lines.length})</summary>\n\n${code}\n\n</details>`;
  return `${kind === "danger" ? "⚠️ " : ""}**${title}**\n${code}`;
}
