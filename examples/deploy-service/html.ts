/** The HTML helpers that all pages use. The `html` tag escapes every value that was not itself created by `html`. */
import type { AuthenticatedUser, DeployProposal, ProposalState, WaitingChange } from "./proposal.ts";

export class SafeHtml {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** `false` and `undefined` render as nothing, so that `condition && html` can omit a fragment. */
type TemplateValue = SafeHtml | string | number | false | undefined | readonly TemplateValue[];

function escapeValue(value: TemplateValue): string {
  if (value instanceof SafeHtml) return value.text;
  if (value === false || value === undefined) return "";
  if (typeof value === "object") return value.map(escapeValue).join("");
  return String(value).replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

export const html = (parts: TemplateStringsArray, ...values: readonly TemplateValue[]): SafeHtml =>
  new SafeHtml(parts.map((part, index) => part + escapeValue(values[index])).join(""));

export const renderPageLayout = (
  title: string,
  person: AuthenticatedUser | undefined,
  content: SafeHtml,
): SafeHtml => html`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/style.css">
<script type="module" src="/live.mjs"></script>
<header><a href="/"><img src="/icon.svg" alt="">Kafka deployments</a><span>${person?.name}</span></header>
<p class="offline" role="alert" hidden>The service does not answer, or your login has expired. Retrying …</p>
<main>${content}</main>
</html>`;

export const renderErrorPage = (message: string): SafeHtml =>
  renderPageLayout(
    "Request failed",
    undefined,
    html`<h1>Request failed</h1><p class="card">${message}</p><a href="/">All changes</a>`,
  );

const STATE_LABELS: Readonly<Record<ProposalState, string>> = {
  planning: "Previewing",
  refused: "Refused by rules",
  unchanged: "No changes",
  waiting: "Needs approval",
  approved: "Approved",
  applying: "Applying",
  held: "Waiting for the window",
  applied: "Applied",
  failed: "Not finished",
  closed: "Closed",
};
export const renderStateBadge = ({ state }: DeployProposal): SafeHtml =>
  html`<span class="badge ${state}">${STATE_LABELS[state]}</span>`;

export function formatRoundedDuration(ms: number): string {
  const [seconds, minutes, hours] = [Math.round(ms / 1_000), Math.round(ms / 60_000), Math.round(ms / 3_600_000)];
  if (seconds < 100) return `${seconds} s`;
  if (minutes < 100) return `${minutes} min`;
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`;
}

export function renderWindowOpening({ opensAt }: WaitingChange): SafeHtml {
  const ms = Date.parse(opensAt) - Date.now();
  const [verb, time] =
    ms > 0
      ? ["opens", html`<time datetime="${opensAt}" title="${opensAt}">in ${formatRoundedDuration(ms)}</time>`]
      : ["opened", renderTimeAgo(Date.parse(opensAt))];
  return html`The maintenance window ${verb} ${time}.`;
}

export function renderTimeAgo(at: number): SafeHtml {
  const [time, ms] = [new Date(at).toISOString(), Date.now() - at];
  const text = ms < 100_000 ? "just now" : `${formatRoundedDuration(ms)} ago`;
  return html`<time datetime="${time}" title="${time}">${text}</time>`;
}
