/**
 * Moves proposals through preview, approval and update. Operations on one stack run in sequence, and different stacks
 * run concurrently.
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
  mayWithdrawProposal,
  type ProposalState,
  UNLOCK_WINDOW_MINUTES,
} from "./proposal.ts";
import { ProposalStore } from "./store.ts";
import { ProposalWorkspaces } from "./workspaces.ts";

export type DeployLibrary = typeof deploy;

/** The actor that the history shows for automatic actions. */
const SERVICE_ACTOR = "service";
const MAX_OPEN_PROPOSALS = 50;
const MAX_LOG_LINES = 500;
const INTERRUPTED_MESSAGE =
  "The service exited during this update. Completed steps were not undone. Preview the proposal again to see the remaining steps, which need a new approval.";

export class ProposalManager {
  readonly #config: DeployServiceConfig;
  readonly #library: DeployLibrary;
  readonly #store: ProposalStore;
  readonly #workspaces: ProposalWorkspaces;
  /** The last operation in each stack's queue. */
  readonly #queues = new Map<string, Promise<void>>();
  readonly #abortControllers = new Map<number, AbortController>();
  readonly #shutdown = new AbortController();

  constructor(config: DeployServiceConfig, library: DeployLibrary) {
    this.#config = config;
    this.#library = library;
    this.#store = new ProposalStore(join(config.data, "proposals"));
    this.#workspaces = new ProposalWorkspaces(config, library);
  }

  /** Restarts the previews that the previous process left unfinished, and marks its running updates as failed. */
  resume(): void {
    for (const proposal of this.#filter(undefined, "planning"))
      this.#plan(proposal, SERVICE_ACTOR, "resumed the preview");
    for (const proposal of this.#filter(undefined, "applying")) {
      this.#fail(proposal, INTERRUPTED_MESSAGE, "found the update interrupted");
      this.#replanOthers(proposal);
    }
  }

  /**
   * Stops the engines, and waits until they have released their locks.
   * @param signal the name of the signal that this process received
   */
  async end(signal: string): Promise<void> {
    this.#shutdown.abort(signal);
    await Promise.all(this.#queues.values());
  }

  stacks(): string[] {
    return this.#workspaces.stacks();
  }

  /**
   * Returns all proposals, newest first. It expires old approvals first, so that an expired approval is never shown or
   * used.
   */
  all(): DeployProposal[] {
    const all = this.#store.all();
    for (const proposal of all.filter(
      ({ state, approval }) => state === "approved" && Date.now() > (approval?.until ?? 0),
    )) {
      proposal.approval = undefined;
      this.#transition(proposal, "waiting", SERVICE_ACTOR, "let the approval expire");
    }
    return all;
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
    const open = this.#filter(stack, "planning", "waiting", "approved");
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
    for (const superseded of replaced) this.#transition(superseded, "closed", by, `replaced it with #${id}`);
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
    const stop = new AbortController();
    this.#abortControllers.set(id, stop);
    Object.assign(proposal, { error: undefined, lockedAt: undefined, progress: this.#library.NOT_BEGUN });
    this.#transition(proposal, "applying", name, "started the update");
    this.#enqueue(proposal.stack, () => this.#deploy(proposal, AbortSignal.any([stop.signal, this.#shutdown.signal])));
  }

  stop(id: number, person: AuthenticatedUser): void {
    const proposal = this.get(id, "applying");
    this.#requireOwnerOrApprover(proposal, person);
    this.#transition(proposal, "applying", person.name, "stopped the update");
    this.#abortControllers.get(id)?.abort();
  }

  /** A waiting proposal can be previewed again too, to look up the affected clients anew. */
  again(id: number, { name }: AuthenticatedUser): void {
    this.#plan(this.get(id, "failed", "waiting"), name, "asked for a new preview");
  }

  close(id: number, person: AuthenticatedUser): void {
    const proposal = this.get(id, "waiting", "approved", "failed");
    this.#requireOwnerOrApprover(proposal, person);
    this.#transition(proposal, "closed", person.name, "closed it");
  }

  /**
   * Releases the stack's lock. This is never automatic, because only a person can tell a dead process from a running
   * `pulumi up`.
   */
  async unlock(id: number, person: AuthenticatedUser): Promise<void> {
    const proposal = this.get(id, "waiting", "approved", "failed");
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
        this.#transition(proposal, proposal.state, person.name, "released the stack's lock");
      } catch (error) {
        proposal.error = messageOf(error);
        this.#transition(proposal, proposal.state, person.name, "could not release the stack's lock");
      }
    };
    this.#enqueue(proposal.stack, release);
    await this.#queues.get(proposal.stack);
  }

  #plan(proposal: DeployProposal, who: string, what: string): void {
    Object.assign(proposal, {
      review: undefined,
      files: undefined,
      progress: undefined,
      error: undefined,
      lockedAt: undefined,
    });
    this.#transition(proposal, "planning", who, what);
    this.#enqueue(proposal.stack, async () => {
      // The proposal may have been replaced in the meantime. During shutdown it is left for the next start to resume.
      const isWanted = () => proposal.state === "planning" && !this.#shutdown.signal.aborted;
      try {
        const review = isWanted() ? await this.#review(proposal) : undefined;
        if (review && isWanted()) this.#recordReview(proposal, review);
      } catch (error) {
        if (isWanted()) this.#fail(proposal, messageOf(error), "could not preview it");
      }
      if (!isProposalOpen(proposal)) this.#workspaces.remove(proposal.id);
    });
  }

  async #review(proposal: DeployProposal): Promise<deploy.Review> {
    const { stack } = proposal;
    try {
      const applied = findLastAppliedProposal(this.#filter(stack, "applied").filter(({ isTyped }) => !isTyped));
      const { source, files } = await this.#workspaces.write(proposal, applied?.source?.commit);
      proposal.source = source;
      const options = { ...this.#workspaces.options(proposal), signal: this.#shutdown.signal };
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
    const approvedMatch =
      review.outcome === "changes"
        ? [proposal, ...this.#filter(proposal.stack, "approved")].find(hasValidApproval)
        : undefined;
    Object.assign(proposal, { review, approval: approvedMatch?.approval });
    this.#transition(
      proposal,
      review.outcome === "changes" ? "waiting" : review.outcome,
      SERVICE_ACTOR,
      "previewed it",
    );
    if (approvedMatch?.approval === undefined) return;
    if (approvedMatch !== proposal) {
      proposal.owner = approvedMatch.owner ?? approvedMatch.by;
      this.#transition(approvedMatch, "closed", SERVICE_ACTOR, `passed its approval on to #${proposal.id}`);
    }
    this.#markApproved(proposal, approvedMatch.approval.by, `had approved the same plan in #${approvedMatch.id}`);
  }

  #markApproved(proposal: DeployProposal, who: string, what: string): void {
    this.#transition(proposal, "approved", who, what);
    if (proposal.apply && this.#filter(proposal.stack, "applying").length === 0)
      this.apply(proposal.id, { name: SERVICE_ACTOR });
  }

  async #deploy(proposal: DeployProposal, signal: AbortSignal): Promise<void> {
    const { up, follow, NOT_BEGUN, StackLockedError, NotApprovedError } = this.#library;
    const onEvent = (event: deploy.DeployEvent): void => {
      const next = follow(proposal.progress ?? NOT_BEGUN, event);
      proposal.progress = { ...next, log: next.log.slice(-MAX_LOG_LINES) };
      if (event.kind !== "message") this.#store.save(proposal);
    };
    try {
      const approved = proposal.approval?.fingerprint ?? "";
      const dataLoss = proposal.review?.losesData ? "allow" : "refuse";
      await up(proposal.stack, { ...this.#workspaces.options(proposal), approved, dataLoss, signal, onEvent });
      this.#transition(proposal, "applied", SERVICE_ACTOR, "finished the update");
    } catch (error) {
      if (error instanceof StackLockedError) {
        // Nothing was changed, so the approval remains valid.
        const held = ["Another operation holds the stack's lock.", ...error.holders].join("\n");
        Object.assign(proposal, { lockedAt: Date.now(), error: held, progress: undefined });
        this.#transition(proposal, "approved", SERVICE_ACTOR, "found the stack locked");
        return;
      }
      const isPlanChanged = error instanceof NotApprovedError;
      const what = isPlanChanged
        ? `rejected the update, because the plan differs in: ${error.differs.join(", ")}`
        : "did not finish the update";
      this.#fail(proposal, messageOf(error), what);
    } finally {
      this.#abortControllers.delete(proposal.id);
    }
    this.#replanOthers(proposal);
  }

  /** Previews the stack's other open proposals again, because their plans were based on the previous state. */
  #replanOthers({ id, stack }: DeployProposal): void {
    for (const other of this.#filter(stack, "waiting", "approved"))
      this.#plan(other, SERVICE_ACTOR, `started a new preview after #${id}`);
  }

  #fail(proposal: DeployProposal, error: string, what: string): void {
    Object.assign(proposal, { error, approval: undefined });
    this.#transition(proposal, "failed", SERVICE_ACTOR, what);
  }

  #transition(proposal: DeployProposal, state: ProposalState, who: string, what: string): void {
    // A running preview still reads the workspace, and removes it when it finishes.
    const isWorkspaceInUse = proposal.state === "planning";
    proposal.state = state;
    proposal.history.push({ at: Date.now(), who, what });
    this.#store.save(proposal);
    if (!isProposalOpen(proposal) && !isWorkspaceInUse) this.#workspaces.remove(proposal.id);
    console.log(JSON.stringify({ time: new Date(), proposal: proposal.id, stack: proposal.stack, state, who, what }));
  }

  #enqueue(stack: string, work: () => Promise<void>): void {
    this.#queues.set(stack, (this.#queues.get(stack) ?? Promise.resolve()).then(work).catch(console.error));
  }

  /** Returns the proposals in the given stack and states, oldest first. */
  #filter(stack: string | undefined, ...states: readonly ProposalState[]): DeployProposal[] {
    return this.all()
      .filter((proposal) => (stack ?? proposal.stack) === proposal.stack && states.includes(proposal.state))
      .reverse();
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
    const [running] = this.#filter(stack, "applying");
    if (running)
      throw new HttpRequestError(
        409,
        `Proposal #${running.id} is being applied to ${stack}. Wait until it has finished.`,
      );
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
