/** Renders the topic list as an HTML page without scripts. All text from teams is escaped. */
import { formatBytes } from "../../../kafka/values/units.ts";
import type { TopicListEntry } from "./topicList.ts";

const ESCAPES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};
const escapeHtml = (text: string): string => text.replaceAll(/[&<>"']/g, (letter) => ESCAPES[letter] ?? "");

/** These headers prevent the page from running or loading anything, whatever text it contains. */
export const TOPICS_PAGE_HEADERS = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'",
  "x-content-type-options": "nosniff",
} as const;

const STYLE =
  "body{font:14px/1.5 system-ui,sans-serif;margin:2em}table{border-collapse:collapse}th,td{text-align:left;vertical-align:top;padding:.4em .8em;border-bottom:1px solid #ccc}th{position:sticky;top:0;background:#fff}.n{text-align:right;white-space:nowrap}code{background:#f3f3f3;padding:0 .2em;white-space:nowrap}";

/**
 * Returns the instructions for getting access: the line that the reader adds to a request, and whom to ask for the
 * owner's approval.
 */
function accessInstructions({ name, team, readers = [], contact }: TopicListEntry): string {
  if (team === null) return contact === "" ? "" : `ask ${escapeHtml(contact)}`;
  const line = `<code>reads: [${escapeHtml(name)}]</code>`;
  if (readers.includes("all")) return line;
  const who = contact === "" ? `team ${escapeHtml(team)}` : escapeHtml(contact);
  return `${line}, and ask ${who} to add your team to <code>readers</code>`;
}

export function renderTopicsPage(topics: readonly TopicListEntry[]): string {
  const rows = topics.map((topic) => {
    const { name, purpose = "", team, contact, schemas = [], readers = [], partitions, bytes } = topic;
    const texts = [purpose, team ?? "the platform", contact, schemas.join(", "), readers.join(", ")];
    const cells = texts.map((text) => `<td>${escapeHtml(text)}</td>`).join("");
    const numbers = [String(partitions), formatBytes(bytes)].map((text) => `<td class="n">${text}</td>`).join("");
    return `<tr id="${escapeHtml(name)}"><td><b>${escapeHtml(name)}</b></td>${cells}${numbers}<td>${accessInstructions(topic)}</td></tr>`;
  });
  const heads = ["Topic", "Purpose", "Owner", "Contact", "Schemas", "Readers", "Partitions", "Size", "To read it"].map(
    (head) => `<th${head === "Partitions" || head === "Size" ? ' class="n"' : ""}>${head}</th>`,
  );
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>Topics</title><style>${STYLE}</style></head><body>
<h1>Topics</h1>
<p>${topics.length} topics; the same as <a href="topics.json">JSON</a>. Size is that of all replicas together.
To read a topic, add its <code>reads</code> to a user of your team.</p>
<table><thead><tr>${heads.join("")}</tr></thead><tbody>
${rows.join("\n")}
</tbody></table></body></html>
`;
}
