/** Formats a review as a pull request comment. */
import { basename } from "node:path";
import type { PlanPart } from "./planParts.ts";
import type { Review } from "./review.ts";

const OUTCOMES = { refused: "refused", unchanged: "no changes", changes: "changes" } as const;
/** GitHub allows 65,536 characters. The remainder is reserved for titles and for text that a workflow adds. */
const MAX_CONTENT_CHARS = 55_000;

/**
 * Parts of the kind `danger` are always complete, and the other parts share the room that is left. If the dangerous parts alone need
 * more room than a comment has, the text is too long for GitHub: .github/scripts/comment.sh then refers to the run's log.
 */
export function reviewMarkdown({ stack, outcome, parts, fingerprint, losesData }: Review): string {
  const title = `### ${basename(stack)}: ${OUTCOMES[outcome]}${losesData ? ", with data loss" : ""}`;
  const approval = outcome === "changes" && fingerprint ? [`Fingerprint: \`${fingerprint}\``] : [];
  const dangers = parts.filter(({ kind }) => kind === "danger");
  const dangerChars = dangers.reduce((sum, part) => sum + formatPart(part, Infinity).length, 0);
  const share = (MAX_CONTENT_CHARS - dangerChars) / (parts.length - dangers.length);
  const blocks = parts.map((part) => formatPart(part, part.kind === "danger" ? Infinity : share));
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
