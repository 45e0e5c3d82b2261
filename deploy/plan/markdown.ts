/** A review as the comment of a pull request. */
import { basename } from "node:path";
import type { PlanPart } from "./reading.ts";
import type { Review } from "./review.ts";

const OUTCOMES = { refused: "refused", unchanged: "no changes", changes: "changes" } as const;
/** GitHub takes 65,536 characters; the rest is for titles and for what a workflow adds. */
const ROOM = 55_000;

/**
 * Parts of the kind `danger` are always complete, and the other parts share the room that is left. If the dangerous parts alone need
 * more room than a comment has, the text is too long for GitHub: .github/scripts/comment.sh then refers to the run's log.
 */
export function reviewMarkdown({ stack, outcome, parts, fingerprint, losesData }: Review): string {
  const title = `### ${basename(stack)}: ${OUTCOMES[outcome]}${losesData ? ", with data loss" : ""}`;
  const approval = outcome === "changes" && fingerprint ? [`Fingerprint: \`${fingerprint}\``] : [];
  const dangers = parts.filter(({ kind }) => kind === "danger");
  const taken = dangers.reduce((sum, part) => sum + block(part, Infinity).length, 0);
  const share = (ROOM - taken) / (parts.length - dangers.length);
  const blocks = parts.map((part) => block(part, part.kind === "danger" ? Infinity : share));
  return `${[title, ...approval, ...blocks].join("\n\n")}\n`;
}

function block({ title, lines, kind }: PlanPart, room: number): string {
  let used = 0;
  const shown = lines.filter((line) => (used += line.length + 1) <= room);
  const left = lines.length - shown.length;
  const text = [...shown, ...(left > 0 ? [`… and ${left} more lines`] : [])].join("\n");
  // Lines quote settings, which must not be able to end the block and pass for a part of the comment.
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  const code = `${fence}text\n${text}\n${fence}`;
  if (kind === "detail") return `<details><summary>${title} (${lines.length})</summary>\n\n${code}\n\n</details>`;
  return `${kind === "danger" ? "⚠️ " : ""}**${title}**\n${code}`;
}
