/** Renders the home page, which shows the stacks, their open and past changes, and the form for a new change. */
import { html, renderPageLayout, renderStateBadge, renderTimeAgo, renderWindowOpening, type SafeHtml } from "./html.ts";
import {
  type AuthenticatedUser,
  type DeployProposal,
  findLastAppliedProposal,
  isProposalOpen,
  lastChangedAt,
} from "./proposal.ts";

const MAX_HISTORY_ROWS = 100;

export function renderHomePage(
  all: readonly DeployProposal[],
  stacks: readonly string[],
  person: AuthenticatedUser,
): SafeHtml {
  const [open, past] = [
    all.filter(isProposalOpen),
    all.filter((proposal) => !isProposalOpen(proposal)).slice(0, MAX_HISTORY_ROWS),
  ];
  const content = html`<h1>Changes</h1>
<div id="changes" data-live>
  <div class="stacks">${stacks.map((stack) => stackCard(stack, all))}</div>
  <h2>Open</h2>${proposalList(open, "There are no open proposals.")}
  <h2>History</h2>${proposalList(past, "No proposal has finished yet.")}
</div>
<h2>Propose a change</h2>
<form class="card propose" method="post" action="/proposals">
  <label>Stack<select name="stack">${stacks.map((stack) => html`<option>${stack}</option>`)}</select></label>
  <label>Title<input name="title" required maxlength="200"></label>
  <p class="soft">Fill in one of the following fields. If you leave all of them empty, the reviewed branch is previewed.</p>
  <div class="wide sources">
    <label>Pull request<input name="pullRequest" inputmode="numeric" pattern="[0-9]+" placeholder="Number"></label>
    <label>Branch<input name="branch" placeholder="Name"></label>
    <label>Commit<input name="commit" pattern="[0-9a-f]{7,64}" placeholder="Hash, 7 or more characters"></label>
  </div>
  <label class="wide">Stack file<textarea name="text" rows="5" spellcheck="false" placeholder="config: …"></textarea></label>
  <p><button class="primary">Preview</button></p>
</form>`;
  return renderPageLayout("Kafka deployments", person, content);
}

function stackCard(stack: string, all: readonly DeployProposal[]): SafeHtml {
  const stackProposals = all.filter((proposal) => proposal.stack === stack);
  const last = findLastAppliedProposal(stackProposals);
  const running = stackProposals.find(({ state }) => state === "applying");
  const waiting = stackProposals.find(({ state }) => state === "held");
  return html`<div class="card"><h3>${stack} ${running && renderStateBadge(running)}</h3>
<p class="soft">${last ? html`<a href="/proposals/${last.id}">#${last.id}</a> applied ${renderTimeAgo(lastChangedAt(last))}` : "Not yet deployed by this service"}</p>
${waiting?.held && html`<p class="soft"><a href="/proposals/${waiting.id}">#${waiting.id}</a> is waiting. ${renderWindowOpening(waiting.held)}</p>`}</div>`;
}

function proposalList(proposals: readonly DeployProposal[], empty: string): SafeHtml {
  const row = (proposal: DeployProposal) => html`<a href="/proposals/${proposal.id}"><span><b>${proposal.title}</b>
<small>#${proposal.id} · ${proposal.stack} · ${proposal.by} · ${renderTimeAgo(lastChangedAt(proposal))}</small></span>${renderStateBadge(proposal)}</a>`;
  return proposals.length > 0
    ? html`<div class="card rows">${proposals.map(row)}</div>`
    : html`<p class="soft">${empty}</p>`;
}
