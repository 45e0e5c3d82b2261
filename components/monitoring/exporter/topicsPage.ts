/** The list of topics as a page without scripts: whatever teams have typed is text in it. */
import { humanBytes } from "../../../kafka/values/units.ts";
import type { ListedTopic } from "./topicList.ts";

const ESCAPES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};
const escaped = (text: string): string => text.replaceAll(/[&<>"']/g, (letter) => ESCAPES[letter] ?? "");

/** Nothing runs and nothing is loaded, whatever the text is. */
export const PAGE_HEADERS = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'",
  "x-content-type-options": "nosniff",
} as const;

const STYLE =
  "body{font:14px/1.5 system-ui,sans-serif;margin:2em}table{border-collapse:collapse}th,td{text-align:left;vertical-align:top;padding:.4em .8em;border-bottom:1px solid #ccc}th{position:sticky;top:0;background:#fff}.n{text-align:right;white-space:nowrap}code{background:#f3f3f3;padding:0 .2em;white-space:nowrap}";

/** What to type for access: the reader's own line, and whom to ask for the owner's. */
function access({ name, team, readers = [], contact }: ListedTopic): string {
  if (team === null) return contact === "" ? "" : `ask ${escaped(contact)}`;
  const line = `<code>reads: [${escaped(name)}]</code>`;
  if (readers.includes("all")) return line;
  const who = contact === "" ? `team ${escaped(team)}` : escaped(contact);
  return `${line}, and ask ${who} to add your team to <code>readers</code>`;
}

export function topicsPage(topics: readonly ListedTopic[]): string {
  const rows = topics.map((topic) => {
    const { name, purpose = "", team, contact, schemas = [], readers = [], partitions, bytes } = topic;
    const texts = [purpose, team ?? "the platform", contact, schemas.join(", "), readers.join(", ")];
    const cells = texts.map((text) => `<td>${escaped(text)}</td>`).join("");
    const numbers = [String(partitions), humanBytes(bytes)].map((text) => `<td class="n">${text}</td>`).join("");
    return `<tr id="${escaped(name)}"><td><b>${escaped(name)}</b></td>${cells}${numbers}<td>${access(topic)}</td></tr>`;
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
