/** Renders a proposal's plan in the order in which an approver needs it, followed by the files that it comes from. */
import type { Affected, AffectedChange, AffectedClient, PlanPart, Review } from "kafka-platform/deploy";
import { html, renderTimeAgo, type SafeHtml } from "./html.ts";
import type { DeployProposal, ProposedFiles } from "./proposal.ts";

/** The lookup's result belongs directly below the losses, because it shows whom to ask about them. */
export function renderPlan({ parts, affected }: Review): (SafeHtml | undefined)[] {
  const ofKind = (kind: PlanPart["kind"]): SafeHtml[] => parts.filter((part) => part.kind === kind).map(renderPlanPart);
  return [...ofKind("danger"), affected && renderAffected(affected), ...ofKind("change"), ...ofKind("detail")];
}

function renderLines(lines: readonly string[]): SafeHtml {
  const items = lines.map((line) => html`<li class="${line.startsWith("  ") && "below"}">${line.trim()}</li>`);
  return html`<ul class="lines">${items}</ul>`;
}

export function renderPlanPart({ title, lines, kind }: PlanPart): SafeHtml {
  const list = renderLines(lines);
  return kind === "detail"
    ? html`<details class="card"><summary>${title} <span class="soft">${lines.length}</span></summary>${list}</details>`
    : html`<section class="card ${kind}"><h3>${title}</h3>${list}</section>`;
}

/** The plan does not show a waiting change that the proposal lacks, although applying the proposal discards that change. */
export const renderReplacedProposal = ({ id, held }: DeployProposal): SafeHtml =>
  html`<section class="card caution"><h3>This proposal replaces <a href="/proposals/${id}">#${id}</a> if it is applied</h3>
<p>The following change waits for a maintenance window. If the plan below does not include the change, applying this proposal discards it.</p>
${renderLines(held?.lines ?? [])}</section>`;

function renderAffected({ changes, notes }: Affected): SafeHtml {
  const isSafe = changes.every(({ clients, isComplete }) => isComplete && clients.length === 0);
  return html`<section class="card affected ${!isSafe && "caution"}"><h3>Who is affected</h3>
${changes.map(renderAffectedChange)}${notes.map((note) => html`<small>${note}</small>`)}</section>`;
}

function renderAffectedChange({ title, clients, isComplete }: AffectedChange): SafeHtml {
  const row = ({ kind, name, effect, team, contact }: AffectedClient): SafeHtml =>
    html`<tr><td>${kind} <b><bdi>${name}</bdi></b></td><td>${effect}</td><td>${team ?? "no team"}<small>${contact ?? "no contact"}</small></td></tr>`;
  if (clients.length === 0)
    return html`<h4>${title}</h4><p>${isComplete ? "No client was found." : "The clients could not be checked."}</p>`;
  return html`<h4>${title}</h4><table><tr><th>Client</th><th>Effect</th><th>Whom to ask</th></tr>${clients.map(row)}</table>
${!isComplete && html`<p>Other clients could not be checked.</p>`}`;
}

/** This is separate from the plan, because its text changes with time, and replacing the plan would close its sections. */
export const renderAffectedAge = ({ checkedAt }: Affected): SafeHtml =>
  html`<small class="age">The affected clients were looked up ${renderTimeAgo(Date.parse(checkedAt))}. An approval remains valid if they change.</small>`;

export function renderProposedFiles({ comparedWith, diff, leftOut }: ProposedFiles): (SafeHtml | false)[] {
  const kinds: Readonly<Partial<Record<string, string>>> = { "+": "added", "-": "removed", "@": "soft" };
  const lines = diff.map(
    (line) => html`<li class="${kinds[line.charAt(0)] ?? (/^\S/.test(line) && "file")}">${line}</li>`,
  );
  return [
    diff.length > 0 &&
      html`<details class="card"><summary>Changes to the settings <span class="soft">compared with ${comparedWith}</span></summary>
<ul class="diff">${lines}</ul><small>The stack file is shown in a uniform layout, without comments and secrets.</small></details>`,
    leftOut.length > 0 &&
      html`<section class="card caution"><h3>Changed files that are not in this plan</h3>
<p>The preview did not use these files, and the service will not apply them. Review them in the repository.</p>
<ul class="lines">${leftOut.map((path) => html`<li>${path}</li>`)}</ul></section>`,
  ];
}
