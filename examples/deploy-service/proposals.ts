/**
 * Moves proposals through preview and approval, and checks who may do what. Approved proposals are handed to updates.ts.
 * Operations on one stack run in sequence, and different stacks run concurrently.
 */
import { join } from "node:path";
import type * as deploy from "kafka-platform/deploy";
import type { DeployServiceConfig } from "./config.ts";
import {
  type AuthenticatedUser,
  type ChangeRequest,
  canReleaseLock,
  type DeployProposal,
  findLastAppliedProposal,
  HttpRequestError,
  isProposalAuthor,
  isProposalOpen,
  listWaitingAuthors,
  mayWithdrawProposal,
  messageOf,
  type ProposalState,
  SERVICE_ACTOR,
  UNLOCK_WINDOW_MINUTES,
} from "./proposal.ts";
import { ProposalStates } from "./states.ts";
import { ProposalStore } from "./store.ts";
import { ProposalUpdates } from "./updates.ts";
import { ProposalWorkspaces } from "./workspaces.ts";

export type DeployLibrary = typeof deploy;

const MAX_OPEN_PROPOSALS = 50;

export class ProposalManager {
  readonly #config: DeployServiceConfig;
  readonly #library: DeployLibrary;
  readonly #workspaces: ProposalWorkspaces;
  readonly #states: ProposalStates;
  readonly #updates: ProposalUpdates;

  constructor(config: DeployServiceConfig, library: DeployLibrary) {
    this.#config = config;
    this.#library = library;
    this.#workspaces = new ProposalWorkspaces(config, library);
    this.#states = new ProposalStates(new ProposalStore(join(config.data, "proposals")), this.#workspaces);
    this.#updates = new ProposalUpdates(library, this.#states, this.#workspaces, (proposal) => {
      this.#replanOthers(proposal);
    });
  }

  /** Restarts the previews that the previous process left unfinished, and reports its interrupted updates. */
  resume(): void {
    for (const proposal of this.#states.filter(undefined, "planning"))
      this.#plan(proposal, SERVICE_ACTOR, "resumed the preview");
    this.#updates.resume();
  }

  /** Applies the held proposals whose maintenance window has opened. Call it regularly after {@link resume}. */
  applyDue(): void {
    this.#updates.startDue();
  }

  /**
   * Stops the engines, and waits until they have released their locks.
   * @param signal the name of the signal that this process received
   */
  end(signal: string): Promise<void> {
    return this.#states.end(signal);
  }

  stacks(): string[] {
    return this.#workspaces.stacks();
  }

  /** Returns all proposals, newest first. */
  all(): DeployProposal[] {
    return this.#states.all();
  }

  /**
   * Returns a proposal by its ID.
   * @param states the states that the proposal must be in. By default any state is accepted.
   */
  get(id: number, ...states: readonly ProposalState[]): DeployProposal {
    const proposal = this.all().find((other) => other.id === id);
    if (proposal === undefined) throw new HttpRequestError(404, `There is no proposal #${id}.`);
    if (states.length === 0 || states.includes(proposal.state)) return proposal;
    throw new HttpRequestError(
      409,
      `Proposal #${id} is ${proposal.state}, but for this action it must be ${states.join(" or ")}.`,
    );
  }

  propose({ text, ...change }: ChangeRequest, by: string): DeployProposal {
    const { stack, pullRequest } = change;
    const open = this.#states.filter(stack, "planning", "waiting", "approved");
    // Replacing a proposal closes it, so a proposal that has taken over somebody else's approval is not replaced.
    const isOwn = (candidate: DeployProposal): boolean => candidate.by === by && (candidate.owner ?? by) === by;
    const replaced = open.filter(
      (candidate) => pullRequest !== undefined && candidate.pullRequest === pullRequest && isOwn(candidate),
    );
    if (open.length - replaced.length >= MAX_OPEN_PROPOSALS)
      throw new HttpRequestError(
        429,
        `Stack ${stack} has ${MAX_OPEN_PROPOSALS} open proposals. Close some of them first.`,
      );
    const id = (this.all()[0]?.id ?? 0) + 1;
    if (text !== undefined) this.#workspaces.keepTyped(id, text);
    const proposal: DeployProposal = { ...change, id, by, isTyped: text !== undefined, state: "planning", history: [] };
    this.#plan(proposal, by, "proposed it");
    for (const superseded of replaced) this.#states.transition(superseded, "closed", by, `replaced it with #${id}`);
    return proposal;
  }

  /**
   * Records an approval.
   * @param submitted the fingerprint of the plan on the approver's page, and the text they typed to confirm data loss
   */
  approve(
    id: number,
    person: AuthenticatedUser,
    submitted: { readonly fingerprint: string; readonly confirmed: string },
  ): void {
    const proposal = this.get(id, "waiting");
    this.#requireApprover(person);
    if (isProposalAuthor(proposal, person.name))
      throw new HttpRequestError(403, "Somebody else has to approve your change.");
    const { fingerprint, confirmed } = submitted;
    if (fingerprint !== proposal.review?.fingerprint)
      throw new HttpRequestError(
        409,
        "The plan has changed since you opened the page. Reload the page and read the new plan.",
      );
    if (proposal.review.losesData && confirmed !== proposal.stack)
      throw new HttpRequestError(400, `This plan deletes data. Type ${proposal.stack} to approve it.`);
    proposal.approval = { by: person.name, until: Date.now() + this.#config.approvalHours * 3_600_000, fingerprint };
    this.#markApproved(proposal, person.name, "approved it");
  }

  apply(id: number, { name }: Pick<AuthenticatedUser, "name">): void {
    const proposal = this.get(id, "approved");
    this.#requireIdle(proposal.stack);
    this.#updates.start(proposal, name, "started the update");
  }

  stop(id: number, person: AuthenticatedUser): void {
    const proposal = this.get(id, "applying");
    this.#requireOwnerOrApprover(proposal, person);
    this.#updates.stop(proposal, person.name);
  }

  /** A proposal that needs approval can be previewed again too, to look up the affected clients anew. */
  again(id: number, { name }: AuthenticatedUser): void {
    this.#plan(this.get(id, "failed", "waiting"), name, "asked for a new preview");
  }

  close(id: number, person: AuthenticatedUser): void {
    const proposal = this.get(id, "waiting", "approved", "held", "failed");
    this.#requireOwnerOrApprover(proposal, person);
    this.#states.transition(proposal, "closed", person.name, "closed it");
  }

  /**
   * Releases the stack's lock. This is never automatic, because only a person can tell a dead process from a running
   * `pulumi up`.
   */
  async unlock(id: number, person: AuthenticatedUser): Promise<void> {
    const proposal = this.get(id, "waiting", "approved", "held", "failed");
    this.#requireApprover(person);
    this.#requireIdle(proposal.stack);
    const since = `in the last ${UNLOCK_WINDOW_MINUTES} minutes. Apply it to see who holds the lock now.`;
    if (!canReleaseLock(proposal))
      throw new HttpRequestError(409, `Proposal #${id} has not found the stack locked ${since}`);
    proposal.lockedAt = undefined;
    const release = async () => {
      try {
        await this.#library.cancel(proposal.stack, this.#workspaces.options(proposal));
        proposal.error = undefined;
        this.#states.transition(proposal, proposal.state, person.name, "released the stack's lock");
      } catch (error) {
        proposal.error = messageOf(error);
        this.#states.transition(proposal, proposal.state, person.name, "could not release the stack's lock");
      }
    };
    await this.#states.enqueue(proposal.stack, release);
  }

  #plan(proposal: DeployProposal, who: string, what: string): void {
    Object.assign(proposal, {
      review: undefined,
      files: undefined,
      progress: undefined,
      error: undefined,
      lockedAt: undefined,
    });
    this.#states.transition(proposal, "planning", who, what);
    void this.#states.enqueue(proposal.stack, async () => {
      // The proposal may have been replaced in the meantime. During shutdown it is left for the next start to resume.
      const isWanted = () => proposal.state === "planning" && !this.#states.shutdownSignal.aborted;
      try {
        const review = isWanted() ? await this.#review(proposal) : undefined;
        if (review && isWanted()) this.#recordReview(proposal, review);
      } catch (error) {
        if (isWanted()) this.#states.fail(proposal, messageOf(error), "could not preview it");
      }
      if (!isProposalOpen(proposal)) this.#workspaces.remove(proposal.id);
    });
  }

  async #review(proposal: DeployProposal): Promise<deploy.Review> {
    const { stack } = proposal;
    try {
      const applied = findLastAppliedProposal(this.#states.filter(stack, "applied").filter(({ isTyped }) => !isTyped));
      const waitingAuthors = listWaitingAuthors(stack, this.all(), applied);
      const isChangeWaiting = waitingAuthors.length > 0;
      const { source, files } = await this.#workspaces.write(proposal, applied?.source?.commit, isChangeWaiting);
      proposal.source = { ...source, authors: [...new Set([...source.authors, ...waitingAuthors])] };
      const options = { ...this.#workspaces.options(proposal), signal: this.#states.shutdownSignal };
      const review = await this.#library.review(stack, options);
      // The diff is kept only after the rules have accepted the settings, because a refused value may be a secret.
      proposal.files = review.outcome === "refused" ? { ...files, diff: [] } : files;
      return review;
    } catch (error) {
      if (!(error instanceof this.#library.RefusedByRuleError)) throw error;
      const parts = this.#library.problemParts(error.problems);
      return { stack, outcome: "refused", parts, losesData: false, steps: 0 };
    }
  }

  /** A plan that is approved already, such as that of a pull request after its merge, needs no second approval. */
  #recordReview(proposal: DeployProposal, review: deploy.Review): void {
    const hasValidApproval = ({ approval }: DeployProposal) =>
      approval !== undefined &&
      approval.fingerprint === review.fingerprint &&
      approval.until >= Date.now() &&
      !isProposalAuthor(proposal, approval.by);
    // Even if there is nothing to deploy now, the change that waits for a window is deployed only with an approval.
    const state = review.outcome === "changes" || review.pending ? "waiting" : review.outcome;
    const approvedMatch =
      state === "waiting"
        ? [proposal, ...this.#states.filter(proposal.stack, "approved")].find(hasValidApproval)
        : undefined;
    Object.assign(proposal, { review, approval: approvedMatch?.approval });
    this.#states.transition(proposal, state, SERVICE_ACTOR, "previewed it");
    if (approvedMatch?.approval === undefined) return;
    if (approvedMatch !== proposal) {
      proposal.owner = approvedMatch.owner ?? approvedMatch.by;
      this.#states.transition(approvedMatch, "closed", SERVICE_ACTOR, `passed its approval on to #${proposal.id}`);
    }
    this.#markApproved(proposal, approvedMatch.approval.by, `had approved the same plan in #${approvedMatch.id}`);
  }

  #markApproved(proposal: DeployProposal, who: string, what: string): void {
    this.#states.transition(proposal, "approved", who, what);
    if (proposal.apply && !this.#updates.findRunning(proposal.stack)) this.apply(proposal.id, { name: SERVICE_ACTOR });
  }

  /**
   * Previews the stack's other open proposals again, because their plans were based on the previous state. A held proposal
   * is left alone, because a new preview would replace its approved files with the latest commit.
   */
  #replanOthers({ id, stack }: DeployProposal): void {
    for (const other of this.#states.filter(stack, "waiting", "approved"))
      this.#plan(other, SERVICE_ACTOR, `started a new preview after #${id}`);
  }

  #requireApprover({ mayApprove }: AuthenticatedUser): void {
    if (!mayApprove)
      throw new HttpRequestError(403, `Only members of the group ${this.#config.approvers} may do this.`);
  }

  #requireOwnerOrApprover(proposal: DeployProposal, person: AuthenticatedUser): void {
    if (mayWithdrawProposal(proposal, person)) return;
    const allowed = `${proposal.owner ?? proposal.by} and members of the group ${this.#config.approvers}`;
    throw new HttpRequestError(403, `Only ${allowed} may do this.`);
  }

  #requireIdle(stack: string): void {
    const running = this.#updates.findRunning(stack);
    if (running)
      throw new HttpRequestError(
        409,
        `Proposal #${running.id} is being applied to ${stack}. Wait until it has finished.`,
      );
  }
}
