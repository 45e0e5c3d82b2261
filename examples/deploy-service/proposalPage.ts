/**
 * Renders a proposal's page, which shows its status, then its plan with the dangerous parts first. The approve button
 * comes below the plan.
 */
import type { PlanPart } from "kafka-platform/deploy";
import type { AuthenticatedUser } from "./callers.ts";
import {
  formatRoundedDuration,
  html,
  renderPageLayout,
  renderStateBadge,
  renderTimeAgo,
  type SafeHtml,
} from "./html.ts";
import { canReleaseLock, type DeployProposal, isProposalAuthor } from "./proposal.ts";

const VISIBLE_LOG_LINES = 8;

export function renderProposalPage(proposal: DeployProposal, person: AuthenticatedUser): SafeHtml {
  const { id, stack, title, review, progress, history } = proposal;
  const log = progress?.log ?? [];
  const events = history.map(
    ({ at, who, what }) => html`<li><p>${what}</p><small>${who} · ${renderTimeAgo(at)}</small></li>`,
  );
  const content = html`<h1>${title} <span class="soft">#${id}</span></h1>
<p id="about" class="soft" data-live><span class="stack">${stack}</span> proposed by ${proposal.by} from ${renderSource(proposal)}</p>
<div class="columns"><div>
  <section class="card status">
    <div id="status" data-live aria-live="polite">${renderStatus(proposal, person)}</div>
    <div id="progress" data-live>${renderProgress(proposal)}</div>
    <div id="actions" class="actions" data-live>${renderActions(proposal, person)}</div>
  </section>
  <div id="plan" data-live>${review?.parts.map(renderPlanPart)}</div>
  <div id="log" data-live>${proposal.state !== "applying" && log.length > 0 && renderPlanPart({ kind: "detail", title: "Log", lines: log })}</div>
  <div id="approval" data-live>${renderApprovalForm(proposal, person)}</div>
</div><aside id="history" data-live><h2>History</h2><ol>${events}</ol></aside></div>`;
  return renderPageLayout(`${stack}: ${title}`, person, content);
}

function renderSource({ isTyped, pullRequest, source }: DeployProposal): SafeHtml {
  if (isTyped) return html`a stack file typed by hand`;
  const commit = source && html` at <code title="${source.commit}">${source.commit.slice(0, 8)}</code>`;
  return html`${pullRequest === undefined ? "the repository" : `pull request ${pullRequest}`}${commit}`;
}

function renderStatus(proposal: DeployProposal, { name, mayApprove }: AuthenticatedUser): SafeHtml {
  const { state, approval, progress, error } = proposal;
  const isBegun = progress !== undefined && progress.done + progress.now.length > 0;
  const by = `Approved by ${approval?.by ?? ""}`;
  const approvalHint = mayApprove ? "Read the plan, and approve it below." : "An approver has to read the plan.";
  const statusText = {
    planning: "Working out what this would do. Nothing is touched.",
    refused: "Nothing was touched. Correct the settings, and propose them again.",
    unchanged: "The stack has these settings already.",
    waiting: isProposalAuthor(proposal, name) ? "Somebody else has to approve your change." : approvalHint,
    approved: `The approval of ${approval?.by ?? ""} holds for ${formatRoundedDuration((approval?.until ?? 0) - Date.now())}.`,
    applying: isBegun ? `${by}.` : "Checking that this is still the plan that was approved.",
    applied: `${by}.`,
    failed: "",
    closed: "",
  }[state];
  return html`<p>${renderStateBadge(proposal)} ${statusText}</p>${error !== undefined && html`<pre class="error">${error}</pre>`}`;
}

/** Renders the complete progress each time, so that a viewer who joins late sees the same as everyone else. */
function renderProgress({ state, progress, review }: DeployProposal): SafeHtml | false {
  if (progress === undefined || state === "applied" || state === "closed") return false;
  const isRunning = state === "applying";
  const steps = progress.now.map(({ what, since, says }) => {
    const time = isRunning ? formatRoundedDuration(Date.now() - since) : "was under way";
    return html`<li><b>${what}</b> <span class="soft">${time}</span><small>${says}</small></li>`;
  });
  if (!isRunning) return steps.length > 0 && html`<ul class="steps">${steps}</ul>`;
  // Warnings are omitted, because the plan below already shows them.
  const recentLines = progress.log.filter((line) => !line.startsWith("warning: ")).slice(-VISIBLE_LOG_LINES);
  return html`<progress value="${progress.done}" max="${Math.max(review?.steps ?? 1, progress.done + steps.length)}"></progress>
<ul class="steps">${steps}</ul><pre class="soft">${recentLines.join("\n")}</pre>`;
}

function renderActions(proposal: DeployProposal, { mayApprove }: AuthenticatedUser): (SafeHtml | false)[] {
  const { id, state } = proposal;
  const button = (verb: string, text: string, kind = "") =>
    html`<form method="post" action="/proposals/${id}/${verb}"><button class="${kind}">${text}</button></form>`;
  const isIdle = ["waiting", "approved", "failed"].includes(state);
  return [
    state === "approved" && button("apply", "Apply", "primary"),
    state === "applying" && button("stop", "Stop"),
    state === "failed" && button("again", "Preview again", "primary"),
    isIdle &&
      canReleaseLock(proposal) &&
      mayApprove &&
      button("unlock", "That process is dead: release its lock", "risky"),
    isIdle && button("close", "Close without applying", "quiet"),
  ];
}

function renderApprovalForm(proposal: DeployProposal, { name, mayApprove }: AuthenticatedUser): SafeHtml | false {
  const { id, stack, state, review } = proposal;
  if (state !== "waiting" || !review || !mayApprove || isProposalAuthor(proposal, name)) return false;
  return html`<form class="card approve" method="post" action="/proposals/${id}/approve">
<input type="hidden" name="fingerprint" value="${review.fingerprint}">
<p>You approve exactly this plan. It is refused if the cluster, a version, the settings, the state or the steps change first.</p>
${review.losesData && html`<label>It loses data. Type ${stack} to confirm<input name="confirmed" required autocomplete="off"></label>`}
<button class="${review.losesData ? "risky" : "primary"}">${proposal.apply ? "Approve and apply" : "Approve"}</button></form>`;
}

function renderPlanPart({ title, lines, kind }: PlanPart): SafeHtml {
  const items = lines.map((line) => html`<li class="${line.startsWith("  ") && "below"}">${line.trim()}</li>`);
  const list = html`<ul class="lines">${items}</ul>`;
  return kind === "detail"
    ? html`<details class="card"><summary>${title} <span class="soft">${lines.length}</span></summary>${list}</details>`
    : html`<section class="card ${kind}"><h3>${title}</h3>${list}</section>`;
}
