/** What all pages are made of. `html` escapes every value that is not itself made by `html`. */
import type { Person } from "./callers.ts";
import type { Proposal, State } from "./proposal.ts";

export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** `false` and `undefined` stand for nothing, so that `condition && html` leaves a part out. */
type Value = Html | string | number | false | undefined | readonly Value[];

function escaped(value: Value): string {
  if (value instanceof Html) return value.text;
  if (value === false || value === undefined) return "";
  if (typeof value === "object") return value.map(escaped).join("");
  return String(value).replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

export const html = (parts: TemplateStringsArray, ...values: readonly Value[]): Html =>
  new Html(parts.map((part, index) => part + escaped(values[index])).join(""));

export const layout = (title: string, person: Person | undefined, content: Html): Html => html`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/style.css">
<script type="module" src="/live.mjs"></script>
<header><a href="/"><img src="/icon.svg" alt="">Kafka deployments</a><span>${person?.name}</span></header>
<p class="offline" role="alert" hidden>The service does not answer, or your login has expired. This page keeps trying.</p>
<main>${content}</main>
</html>`;

export const errorPage = (message: string): Html =>
  layout("Not done", undefined, html`<h1>Not done</h1><p class="card">${message}</p><a href="/">All changes</a>`);

const LABELS: Readonly<Record<State, string>> = {
  planning: "Previewing",
  refused: "Refused by rules",
  unchanged: "No changes",
  waiting: "Needs approval",
  approved: "Approved",
  applying: "Applying",
  applied: "Applied",
  failed: "Not finished",
  closed: "Closed",
};
export const badge = ({ state }: Proposal): Html => html`<span class="badge ${state}">${LABELS[state]}</span>`;

export function duration(ms: number): string {
  const [seconds, minutes, hours] = [Math.round(ms / 1_000), Math.round(ms / 60_000), Math.round(ms / 3_600_000)];
  if (seconds < 100) return `${seconds} s`;
  if (minutes < 100) return `${minutes} min`;
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`;
}

export function ago(at: number): Html {
  const [time, ms] = [new Date(at).toISOString(), Date.now() - at];
  const text = ms < 100_000 ? "just now" : `${duration(ms)} ago`;
  return html`<time datetime="${time}" title="${time}">${text}</time>`;
}
