/** One change: where it stands, what it does with the dangerous parts first, and only below that the button that approves it. */
import type { PlanPart } from "kafka-platform/deploy";
import type { Person } from "./callers.ts";
import { ago, badge, duration, type Html, html, layout } from "./html.ts";
import { isOwn, mayUnlock, type Proposal } from "./proposal.ts";

const LAST_LINES = 8;

export function proposalPage(one: Proposal, person: Person): Html {
  const { id, stack, title, review, progress, history } = one;
  const log = progress?.log ?? [];
  const events = history.map(({ at, who, what }) => html`<li><p>${what}</p><small>${who} · ${ago(at)}</small></li>`);
  const content = html`<h1>${title} <span class="soft">#${id}</span></h1>
<p id="about" class="soft" data-live><span class="stack">${stack}</span> proposed by ${one.by} from ${source(one)}</p>
<div class="columns"><div>
  <section class="card status">
    <div id="status" data-live aria-live="polite">${status(one, person)}</div>
    <div id="progress" data-live>${running(one)}</div>
    <div id="actions" class="actions" data-live>${actions(one, person)}</div>
  </section>
  <div id="plan" data-live>${review?.parts.map(part)}</div>
  <div id="log" data-live>${one.state !== "applying" && log.length > 0 && part({ kind: "detail", title: "Log", lines: log })}</div>
  <div id="approval" data-live>${approval(one, person)}</div>
</div><aside id="history" data-live><h2>History</h2><ol>${events}</ol></aside></div>`;
  return layout(`${stack}: ${title}`, person, content);
}

function source({ isTyped, pullRequest, source }: Proposal): Html {
  if (isTyped) return html`a stack file typed by hand`;
  const commit = source && html` at <code title="${source.commit}">${source.commit.slice(0, 8)}</code>`;
  return html`${pullRequest === undefined ? "the repository" : `pull request ${pullRequest}`}${commit}`;
}

function status(one: Proposal, { name, mayApprove }: Person): Html {
  const { state, approval, progress, error } = one;
  const isBegun = progress !== undefined && progress.done + progress.now.length > 0;
  const by = `Approved by ${approval?.by ?? ""}`;
  const others = mayApprove ? "Read the plan, and approve it below." : "An approver has to read the plan.";
  const says = {
    planning: "Working out what this would do. Nothing is touched.",
    refused: "Nothing was touched. Correct the settings, and propose them again.",
    unchanged: "The stack has these settings already.",
    waiting: isOwn(one, name) ? "Somebody else has to approve your change." : others,
    approved: `The approval of ${approval?.by ?? ""} holds for ${duration((approval?.until ?? 0) - Date.now())}.`,
    applying: isBegun ? `${by}.` : "Checking that this is still the plan that was approved.",
    applied: `${by}.`,
    failed: "",
    closed: "",
  }[state];
  return html`<p>${badge(one)} ${says}</p>${error !== undefined && html`<pre class="error">${error}</pre>`}`;
}

/** The whole of it each time, so that who comes late sees what all others see. */
function running({ state, progress, review }: Proposal): Html | false {
  if (progress === undefined || state === "applied" || state === "closed") return false;
  const isRunning = state === "applying";
  const steps = progress.now.map(({ what, since, says }) => {
    const time = isRunning ? duration(Date.now() - since) : "was under way";
    return html`<li><b>${what}</b> <span class="soft">${time}</span><small>${says}</small></li>`;
  });
  if (!isRunning) return steps.length > 0 && html`<ul class="steps">${steps}</ul>`;
  // The plan below has the warnings.
  const last = progress.log.filter((line) => !line.startsWith("warning: ")).slice(-LAST_LINES);
  return html`<progress value="${progress.done}" max="${Math.max(review?.steps ?? 1, progress.done + steps.length)}"></progress>
<ul class="steps">${steps}</ul><pre class="soft">${last.join("\n")}</pre>`;
}

function actions(one: Proposal, { mayApprove }: Person): (Html | false)[] {
  const { id, state } = one;
  const button = (verb: string, text: string, kind = "") =>
    html`<form method="post" action="/proposals/${id}/${verb}"><button class="${kind}">${text}</button></form>`;
  const isIdle = ["waiting", "approved", "failed"].includes(state);
  return [
    state === "approved" && button("apply", "Apply", "primary"),
    state === "applying" && button("stop", "Stop"),
    state === "failed" && button("again", "Preview again", "primary"),
    isIdle && mayUnlock(one) && mayApprove && button("unlock", "That process is dead: release its lock", "risky"),
    isIdle && button("close", "Close without applying", "quiet"),
  ];
}

function approval(one: Proposal, { name, mayApprove }: Person): Html | false {
  const { id, stack, state, review } = one;
  if (state !== "waiting" || !review || !mayApprove || isOwn(one, name)) return false;
  return html`<form class="card approve" method="post" action="/proposals/${id}/approve">
<input type="hidden" name="fingerprint" value="${review.fingerprint}">
<p>You approve exactly this plan. It is refused if the cluster, a version, the settings, the state or the steps change first.</p>
${review.losesData && html`<label>It loses data. Type ${stack} to confirm<input name="confirmed" required autocomplete="off"></label>`}
<button class="${review.losesData ? "risky" : "primary"}">${one.apply ? "Approve and apply" : "Approve"}</button></form>`;
}

function part({ title, lines, kind }: PlanPart): Html {
  const items = lines.map((line) => html`<li class="${line.startsWith("  ") && "below"}">${line.trim()}</li>`);
  const list = html`<ul class="lines">${items}</ul>`;
  return kind === "detail"
    ? html`<details class="card"><summary>${title} <span class="soft">${lines.length}</span></summary>${list}</details>`
    : html`<section class="card ${kind}"><h3>${title}</h3>${list}</section>`;
}
