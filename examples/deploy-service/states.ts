/** Records each change of a proposal's state, and queues the operations so that those on one stack run in sequence. */
import { type DeployProposal, isProposalOpen, type ProposalState, SERVICE_ACTOR } from "./proposal.ts";
import type { ProposalStore } from "./store.ts";
import type { ProposalWorkspaces } from "./workspaces.ts";

export class ProposalStates {
  readonly #store: ProposalStore;
  readonly #workspaces: ProposalWorkspaces;
  /** The last operation in each stack's queue. */
  readonly #queues = new Map<string, Promise<void>>();
  readonly #shutdown = new AbortController();
  /** Is aborted when the service begins to shut down. */
  readonly shutdownSignal: AbortSignal = this.#shutdown.signal;

  constructor(store: ProposalStore, workspaces: ProposalWorkspaces) {
    this.#store = store;
    this.#workspaces = workspaces;
  }

  /**
   * Returns all proposals, newest first. It expires old approvals first, so that an expired approval is never shown or
   * used. The approval of a held proposal does not expire, because it was used in time and the window may be days away.
   */
  all(): DeployProposal[] {
    const all = this.#store.all();
    for (const proposal of all.filter(
      ({ state, approval }) => state === "approved" && Date.now() > (approval?.until ?? 0),
    )) {
      proposal.approval = undefined;
      this.transition(proposal, "waiting", SERVICE_ACTOR, "let the approval expire");
    }
    return all;
  }

  /** Returns the proposals in the given stack and states, oldest first. */
  filter(stack: string | undefined, ...states: readonly ProposalState[]): DeployProposal[] {
    return this.all()
      .filter((proposal) => (stack ?? proposal.stack) === proposal.stack && states.includes(proposal.state))
      .reverse();
  }

  /** Stores a change that needs no entry in the history. */
  save(proposal: DeployProposal): void {
    this.#store.save(proposal);
  }

  transition(proposal: DeployProposal, state: ProposalState, who: string, what: string): void {
    // A running preview still reads the workspace, and removes it when it finishes.
    const isWorkspaceInUse = proposal.state === "planning";
    proposal.state = state;
    if (state !== "held" && state !== "applying") proposal.held = undefined;
    proposal.history.push({ at: Date.now(), who, what });
    this.#store.save(proposal);
    if (!isProposalOpen(proposal) && !isWorkspaceInUse) this.#workspaces.remove(proposal.id);
    console.log(JSON.stringify({ time: new Date(), proposal: proposal.id, stack: proposal.stack, state, who, what }));
  }

  fail(proposal: DeployProposal, error: string, what: string): void {
    Object.assign(proposal, { error, approval: undefined });
    this.transition(proposal, "failed", SERVICE_ACTOR, what);
  }

  /** @returns a promise that resolves when the work has ended, and never rejects */
  enqueue(stack: string, work: () => Promise<void>): Promise<void> {
    const ended = (this.#queues.get(stack) ?? Promise.resolve()).then(work).catch(console.error);
    this.#queues.set(stack, ended);
    return ended;
  }

  /** Aborts {@link shutdownSignal}, and waits for the queued operations. */
  async end(reason: string): Promise<void> {
    this.#shutdown.abort(reason);
    await Promise.all(this.#queues.values());
  }
}
