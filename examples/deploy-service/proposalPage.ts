/**
 * Renders a proposal's page, which shows its status, then its plan with the dangerous parts first. The approve button
 * comes below the plan.
 */
import {
  formatRoundedDuration,
  html,
  renderPageLayout,
  renderStateBadge,
  renderTimeAgo,
  renderWindowOpening,
  type SafeHtml,
} from "./html.ts";
import {
  renderAffectedAge,
  renderPlan,
  renderPlanPart,
  renderProposedFiles,
  renderReplacedProposal,
} from "./planSections.ts";
import {
  type AuthenticatedUser,
  canReleaseLock,
  type DeployProposal,
  hasUpdateBegun,
  isProposalAuthor,
  isProposalOpen,
  LOCK_RETRY_MINUTES,
  mayWithdrawProposal,
} from "./proposal.ts";
import { pullRequestPath } from "./repository.ts";

const VISIBLE_LOG_LINES = 8;

/**
 * @param repositoryPage the repository's web address, if it is known
 * @param replaced the held proposal that this proposal would replace
 */
export function renderProposalPage(
  proposal: DeployProposal,
  person: AuthenticatedUser,
  repositoryPage: string | undefined,
  replaced: DeployProposal | undefined,
): SafeHtml {
  const { id, stack, title, review, files, held, progress, history } = proposal;
  const log = progress?.log ?? [];
  const events = history.map(
    ({ at, who, what }) => html`<li><p>${what}</p><small>${who} · ${renderTimeAgo(at)}</small></li>`,
  );
  const content = html`<h1>${title} <span class="soft">#${id}</span></h1>
<p id="about" class="soft" data-live><span class="stack">${stack}</span> proposed by ${proposal.by} from ${renderSource(proposal, repositoryPage)}</p>
<div class="columns"><div>
  <section class="card status">
    <div id="status" data-live aria-live="polite">${renderStatus(proposal, person)}</div>
    <div id="age" data-live>${isProposalOpen(proposal) && review?.affected && renderAffectedAge(review.affected)}</div>
    <div id="progress" data-live>${renderProgress(proposal)}</div>
    <div id="actions" class="actions" data-live>${renderActions(proposal, person)}</div>
  </section>
  <div id="held" data-live>${proposal.state === "held" && held && renderPlanPart({ kind: "change", title: "The change that waits", lines: held.lines })}</div>
  <div id="replaced" data-live>${replaced && renderReplacedProposal(replaced)}</div>
  <div id="plan" data-live>${review && renderPlan(review)}</div>
  <div id="files" data-live>${files && renderProposedFiles(files)}</div>
  <div id="log" data-live>${proposal.state !== "applying" && log.length > 0 && renderPlanPart({ kind: "detail", title: "Log", lines: log })}</div>
  <div id="approval" data-live>${renderApprovalForm(proposal, person)}</div>
</div><aside id="history" data-live><h2>History</h2><ol>${events}</ol></aside></div>`;
  return renderPageLayout(`${stack}: ${title}`, person, content);
}

function renderSource(
  { isTyped, pullRequest, branch, source }: DeployProposal,
  repositoryPage: string | undefined,
): SafeHtml {
  if (isTyped) return html`a stack file entered in the form`;
  const link = (path: string, text: SafeHtml): SafeHtml =>
    repositoryPage === undefined ? text : html`<a href="${repositoryPage}/${path}">${text}</a>`;
  const commit =
    source && link(`commit/${source.commit}`, html`<code title="${source.commit}">${source.commit.slice(0, 8)}</code>`);
  const origin = branch === undefined ? "the repository" : `the branch ${branch}`;
  const name =
    pullRequest === undefined ? origin : link(pullRequestPath(pullRequest), html`pull request ${pullRequest}`);
  return html`${name}${commit && html` at ${commit}`}`;
}

function renderStatus(proposal: DeployProposal, { name, mayApprove }: AuthenticatedUser): SafeHtml {
  const { state, approval, held, heldAt, error } = proposal;
  const by = `Approved by ${approval?.by ?? ""}`;
  const approvalHint = mayApprove ? "Read the plan, and approve it below." : "Waiting for an approver.";
  const nextAttempt =
    proposal.lockedAt === undefined
      ? "The service applies the waiting change in the window."
      : `The service tries again every ${LOCK_RETRY_MINUTES} minutes.`;
  const statusText = {
    planning: "Computing the plan. This does not change the stack.",
    refused: "The stack was not changed. Correct the settings, and propose them again.",
    unchanged: "The stack already has these settings.",
    waiting: isProposalAuthor(proposal, name) ? "Somebody else has to approve your change." : approvalHint,
    approved: `${by}. The approval expires in ${formatRoundedDuration((approval?.until ?? 0) - Date.now())}.`,
    applying: hasUpdateBegun(proposal) ? `${by}.` : "Checking that this is still the plan that was approved.",
    held: html`${by}. ${held && renderWindowOpening(held)} ${nextAttempt}`,
    applied: heldAt === undefined ? `${by}.` : `${by}. The change that waited for a window is deployed too.`,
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
    const time = isRunning ? formatRoundedDuration(Date.now() - since) : "was in progress";
    return html`<li><b>${what}</b> <span class="soft">${time}</span><small>${says}</small></li>`;
  });
  if (!isRunning) return steps.length > 0 && html`<ul class="steps">${steps}</ul>`;
  // Warnings are omitted, because the plan below already shows them.
  const recentLines = progress.log.filter((line) => !line.startsWith("warning: ")).slice(-VISIBLE_LOG_LINES);
  return html`<progress value="${progress.done}" max="${Math.max(review?.steps ?? 1, progress.done + steps.length)}"></progress>
<ul class="steps">${steps}</ul><pre class="soft">${recentLines.join("\n")}</pre>`;
}

function renderActions(proposal: DeployProposal, person: AuthenticatedUser): (SafeHtml | false)[] {
  const { id, state, review } = proposal;
  const mayWithdraw = mayWithdrawProposal(proposal, person);
  const button = (verb: string, text: string, kind = "") =>
    html`<form method="post" action="/proposals/${id}/${verb}"><button class="${kind}">${text}</button></form>`;
  const isIdle = ["waiting", "approved", "held", "failed"].includes(state);
  return [
    state === "approved" && button("apply", "Apply", "primary"),
    state === "applying" && mayWithdraw && button("stop", "Stop"),
    state === "failed" && button("again", "Preview again", "primary"),
    state === "waiting" && review?.affected !== undefined && button("again", "Preview again"),
    isIdle &&
      canReleaseLock(proposal) &&
      person.mayApprove &&
      button("unlock", "Release the lock of a dead process", "risky"),
    isIdle &&
      mayWithdraw &&
      button("close", state === "held" ? "Cancel the waiting change" : "Close without applying", "quiet"),
  ];
}

function renderApprovalForm(proposal: DeployProposal, { name, mayApprove }: AuthenticatedUser): SafeHtml | false {
  const { id, stack, state, review } = proposal;
  if (state !== "waiting" || !review || !mayApprove || isProposalAuthor(proposal, name)) return false;
  return html`<form class="card approve" method="post" action="/proposals/${id}/approve">
<input type="hidden" name="fingerprint" value="${review.fingerprint}">
<p>You approve exactly this plan. If the cluster, a version, the settings, the state or the steps change, the service will not apply it.</p>
${review.pending && html`<p>Your approval includes the change that waits. The service applies it in a maintenance window, without asking again.</p>`}
${review.losesData && html`<label><span>This plan deletes data. To confirm, type <b>${stack}</b>.</span><input name="confirmed" required autocomplete="off"></label>`}
<button class="${review.losesData ? "risky" : "primary"}">${proposal.apply ? "Approve and apply" : "Approve"}</button></form>`;
}
