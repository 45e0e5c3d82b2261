/** Formats who is affected, for a terminal and for a pull request's comment. */
import { printable } from "../../kafka/values/messageText.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import type { Affected, AffectedChange, AffectedClient, ClientOwner } from "./result.ts";

export const AFFECTED_TITLE = "Who is affected";

/** The JSON result is always complete. */
const MAX_CLIENTS_PER_CHANGE = 20;
/** Leaves most of a comment's 65,536 characters to the plan. */
const MAX_TABLE_CHARS = 8_000;

/** For example `team billing, ask #billing`. */
export const formatOwner = ({ team, contact }: ClientOwner): string =>
  `${team === null ? "no team" : `team ${team}`}${contact === null ? "" : `, ask ${contact}`}`;

const nobody = ({ isComplete }: AffectedChange): string => (isComplete ? "nobody found" : "could not be checked");
const INCOMPLETE = "others could not be checked";

function changeLines(change: AffectedChange, colors: Colors): string[] {
  const { title, clients, isComplete } = change;
  if (clients.length === 0) return [`${title}: ${isComplete ? nobody(change) : colors.warning(nobody(change))}`];
  const shown = clients.slice(0, MAX_CLIENTS_PER_CHANGE);
  const label = ({ kind, name }: AffectedClient): string => printable(`${kind} ${name}`);
  return [
    `${title}:`,
    ...shown.map(
      (client) => `  ${colors.danger(label(client))} (${printable(formatOwner(client))}): ${printable(client.effect)}`,
    ),
    ...(clients.length > shown.length ? [`  and ${clients.length - shown.length} more, which --json lists`] : []),
    ...(isComplete ? [] : [`  ${colors.warning(INCOMPLETE)}`]),
  ];
}

/** Returns the section's lines without its heading. A line that starts with two spaces belongs to the line above it. */
export const affectedLines = ({ changes, notes }: Affected, colors: Colors = NO_COLORS): string[] => [
  ...changes.flatMap((change) => changeLines(change, colors)),
  ...notes.map((note) => colors.faint(printable(note))),
];

/** Returns the section for a terminal, with its heading. It has no lines if the plan cannot affect any client. */
export const formatAffected = (affected: Affected | undefined, colors: Colors = NO_COLORS): string[] =>
  affected ? [colors.heading(`${AFFECTED_TITLE}:`), ...affectedLines(affected, colors).map((line) => `  ${line}`)] : [];

/** Inside a code span, a name cannot become a link, a mention, an image or HTML. */
function code(text: string): string {
  const fence = "`".repeat(Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  const padding = fence.length > 1 ? " " : "";
  return `${fence}${padding}${printable(text)}${padding}${fence}`;
}

const row = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replace(/\\*\|/g, "\\|")).join(" | ")} |`;

function changeRows(change: AffectedChange): string[] {
  const title = code(change.title);
  if (change.clients.length === 0) return [row([title, nobody(change), "", "", ""])];
  return [
    ...change.clients.map(({ kind, name, effect, team, contact }) =>
      row([title, `${kind} ${code(name)}`, code(effect), team ?? "none", contact === null ? "none" : code(contact)]),
    ),
    ...(change.isComplete ? [] : [row([title, INCOMPLETE, "", "", ""])]),
  ];
}

/** Returns the section for a pull request's comment, or an empty string if the plan cannot affect any client. */
export function affectedMarkdown(affected: Affected | undefined): string {
  if (affected === undefined) return "";
  const rows = affected.changes.flatMap(changeRows);
  let used = 0;
  const shown = rows.filter((line) => (used += line.length + 1) <= MAX_TABLE_CHARS);
  const isSafe = affected.changes.every(({ clients, isComplete }) => isComplete && clients.length === 0);
  const omitted = rows.length - shown.length;
  const notes = [...(omitted > 0 ? [`${omitted} more rows are in the output of --json.`] : []), ...affected.notes];
  const table = [row(["change", "who", "effect", "team", "contact"]), "|---|---|---|---|---|", ...shown];
  // A note can quote an error from the cluster. Indented lines are a code block that no text can close.
  const blocks = [table.join("\n"), notes.map((note) => `    ${printable(note)}`).join("\n")];
  return [`${isSafe ? "" : "⚠️ "}**${AFFECTED_TITLE}**`, ...blocks.filter((block) => block !== "")].join("\n\n");
}
