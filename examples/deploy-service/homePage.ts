/** The stacks, their changes with the open ones first, and the form for a new one. */
import type { Person } from "./callers.ts";
import { ago, badge, type Html, html, layout } from "./html.ts";
import { changedAt, isOpen, lastApplied, type Proposal } from "./proposal.ts";

const HISTORY = 100;

export function homePage(all: readonly Proposal[], stacks: readonly string[], person: Person): Html {
  const [open, past] = [all.filter(isOpen), all.filter((one) => !isOpen(one)).slice(0, HISTORY)];
  const content = html`<h1>Changes</h1>
<div id="changes" data-live>
  <div class="stacks">${stacks.map((stack) => stackCard(stack, all))}</div>
  <h2>Open</h2>${list(open, "Nothing is waiting.")}
  <h2>History</h2>${list(past, "Nothing has been applied yet.")}
</div>
<h2>Propose a change</h2>
<form class="card propose" method="post" action="/proposals">
  <label>Stack<select name="stack">${stacks.map((stack) => html`<option>${stack}</option>`)}</select></label>
  <label>What it is for<input name="title" required maxlength="200"></label>
  <p class="soft">Fill in one of the following, or none for the reviewed branch as it is.</p>
  <label>Pull request<input name="pullRequest" inputmode="numeric" pattern="[0-9]+" placeholder="Number"></label>
  <label>Commit<input name="commit" pattern="[0-9a-f]{40,64}" placeholder="Full hash"></label>
  <label class="wide">Stack file<textarea name="text" rows="5" spellcheck="false" placeholder="config: …"></textarea></label>
  <p><button class="primary">Preview</button></p>
</form>`;
  return layout("Kafka deployments", person, content);
}

function stackCard(stack: string, all: readonly Proposal[]): Html {
  const own = all.filter((one) => one.stack === stack);
  const last = lastApplied(own);
  const running = own.find(({ state }) => state === "applying");
  return html`<div class="card"><h3>${stack} ${running && badge(running)}</h3>
<p class="soft">${last ? html`<a href="/proposals/${last.id}">#${last.id}</a> applied ${ago(changedAt(last))}` : "Nothing applied from here"}</p></div>`;
}

function list(proposals: readonly Proposal[], empty: string): Html {
  const row = (one: Proposal) => html`<a href="/proposals/${one.id}"><span><b>${one.title}</b>
<small>#${one.id} · ${one.stack} · ${one.by} · ${ago(changedAt(one))}</small></span>${badge(one)}</a>`;
  return proposals.length > 0
    ? html`<div class="card rows">${proposals.map(row)}</div>`
    : html`<p class="soft">${empty}</p>`;
}
