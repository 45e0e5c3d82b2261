/**
 * Runs the updates of approved proposals. If an update leaves a change for a maintenance window, the proposal is held. In
 * the window its update runs again, with the same files and the same approval.
 */
import type * as deploy from "kafka-platform/deploy";
import {
  type DeployProposal,
  hasUpdateBegun,
  LOCK_RETRY_MINUTES,
  messageOf,
  SERVICE_ACTOR,
  type WaitingChange,
} from "./proposal.ts";
import type { ProposalStates } from "./states.ts";
import type { ProposalWorkspaces } from "./workspaces.ts";

type UpdateTools = Pick<typeof deploy, "up" | "follow" | "NOT_BEGUN" | "StackLockedError" | "NotApprovedError">;

const MAX_LOG_LINES = 500;
const INTERRUPTED_MESSAGE =
  "The service exited during this update. Completed steps were not undone. Preview the proposal again to see the remaining steps, which need a new approval.";
const FOUND_LOCKED = "found the stack locked";

/**
 * The service does not know when a window closes. If it has missed the window, the update changes nothing and returns the
 * time of the next window.
 */
const isDue = ({ held, lockedAt = 0 }: DeployProposal): boolean =>
  held !== undefined && Date.now() >= Math.max(Date.parse(held.opensAt), lockedAt + LOCK_RETRY_MINUTES * 60_000);

/** Whether an interrupted update was that of a held proposal, and had not changed anything yet. */
const canStayHeld = (proposal: DeployProposal): boolean => proposal.held !== undefined && !hasUpdateBegun(proposal);

/** If somebody has withdrawn the change, the stack is as it was before the approval, and the approved plan would begin again. */
function assertStillWaits({ platformPlans = [], steps }: deploy.OperationResult): void {
  const beginsToWait = platformPlans.some(
    ({ held, lastHeld }) => held !== undefined && held.change !== lastHeld?.change,
  );
  if (beginsToWait && steps.length > 0)
    throw new Error(
      "The stack no longer has this waiting change, because it was deployed with other settings. Nothing was changed.",
    );
}

/** If a stack has several platforms, the earliest window counts, and the update in that window returns the next. */
function findWaitingChange({ pending, platformPlans = [] }: deploy.UpResult): WaitingChange | undefined {
  const [opensAt = new Date().toISOString()] = platformPlans.flatMap(({ held }) => held?.opensAt ?? []).sort();
  return pending && { lines: pending, opensAt };
}

export class ProposalUpdates {
  readonly #library: UpdateTools;
  readonly #states: ProposalStates;
  readonly #workspaces: ProposalWorkspaces;
  readonly #onStackChanged: (proposal: DeployProposal) => void;
  readonly #abortControllers = new Map<number, AbortController>();

  /** @param onStackChanged is called after each update that may have changed the proposal's stack */
  constructor(
    library: UpdateTools,
    states: ProposalStates,
    workspaces: ProposalWorkspaces,
    onStackChanged: (proposal: DeployProposal) => void,
  ) {
    this.#library = library;
    this.#states = states;
    this.#workspaces = workspaces;
    this.#onStackChanged = onStackChanged;
  }

  /** Records what has become of the updates that the previous process was running. */
  resume(): void {
    for (const proposal of this.#states.filter(undefined, "applying")) {
      if (canStayHeld(proposal)) this.#postpone(proposal);
      else {
        this.#states.fail(proposal, INTERRUPTED_MESSAGE, "found the update interrupted");
        this.#onStackChanged(proposal);
      }
    }
  }

  findRunning(stack: string): DeployProposal | undefined {
    return this.#states.filter(stack, "applying")[0];
  }

  /** The caller must check that no other update of the stack is running. */
  start(proposal: DeployProposal, who: string, what: string): void {
    const stop = new AbortController();
    this.#abortControllers.set(proposal.id, stop);
    Object.assign(proposal, { error: undefined, lockedAt: undefined, progress: this.#library.NOT_BEGUN });
    this.#states.transition(proposal, "applying", who, what);
    const signal = AbortSignal.any([stop.signal, this.#states.shutdownSignal]);
    void this.#states.enqueue(proposal.stack, () => this.#deploy(proposal, signal));
  }

  /** Starts the update of each held proposal whose window has opened, unless another update of its stack is running. */
  startDue(): void {
    if (this.#states.shutdownSignal.aborted) return;
    for (const proposal of this.#states.filter(undefined, "held").filter(isDue)) {
      if (!this.findRunning(proposal.stack)) this.start(proposal, SERVICE_ACTOR, "started the update that had waited");
    }
  }

  stop(proposal: DeployProposal, who: string): void {
    // The service must not start this update again by itself, even if it exits before the update has ended.
    proposal.held = undefined;
    this.#states.transition(proposal, "applying", who, "stopped the update");
    this.#abortControllers.get(proposal.id)?.abort();
  }

  async #deploy(proposal: DeployProposal, signal: AbortSignal): Promise<void> {
    const { up, follow, NOT_BEGUN, StackLockedError, NotApprovedError } = this.#library;
    const onEvent = (event: deploy.DeployEvent): void => {
      const next = follow(proposal.progress ?? NOT_BEGUN, event);
      proposal.progress = { ...next, log: next.log.slice(-MAX_LOG_LINES) };
      if (event.kind !== "message") this.#states.save(proposal);
    };
    try {
      const approved = proposal.approval?.fingerprint ?? "";
      const dataLoss = proposal.review?.losesData ? "allow" : "refuse";
      const options = this.#workspaces.options(proposal);
      this.#recordResult(
        proposal,
        await up(proposal.stack, {
          ...options,
          approved,
          dataLoss,
          signal,
          onEvent,
          ...(proposal.held && { checkPlan: assertStillWaits }),
        }),
      );
    } catch (error) {
      if (error instanceof StackLockedError) {
        this.#recordLock(proposal, error.holders);
        return;
      }
      if (this.#states.shutdownSignal.aborted && canStayHeld(proposal)) {
        this.#postpone(proposal);
        return;
      }
      const isPlanChanged = error instanceof NotApprovedError;
      const what = isPlanChanged
        ? `rejected the update, because the plan differs in: ${error.differs.join(", ")}`
        : "did not finish the update";
      this.#states.fail(proposal, messageOf(error), what);
    } finally {
      this.#abortControllers.delete(proposal.id);
    }
    this.#onStackChanged(proposal);
  }

  #recordResult(proposal: DeployProposal, result: deploy.UpResult): void {
    // The earlier proposal is closed first, so that a crash cannot leave a stack with two held proposals.
    for (const earlier of this.#states.filter(proposal.stack, "held"))
      this.#states.transition(earlier, "closed", SERVICE_ACTOR, `replaced it with #${proposal.id}`);
    const held = findWaitingChange(result);
    if (held === undefined) {
      this.#states.transition(proposal, "applied", SERVICE_ACTOR, "finished the update");
      return;
    }
    const what = `left a change for the ${proposal.held ? "next " : ""}maintenance window`;
    Object.assign(proposal, { held, heldAt: Date.now() });
    this.#states.transition(proposal, "held", SERVICE_ACTOR, what);
  }

  /** Nothing was changed, so the approval remains valid. */
  #recordLock(proposal: DeployProposal, holders: readonly string[]): void {
    const { held, history } = proposal;
    // A dead process keeps its lock until somebody releases it, so the history keeps only the last automatic attempt.
    if (held && history.at(-2)?.what === FOUND_LOCKED && history.at(-3)?.who === SERVICE_ACTOR) history.splice(-3, 2);
    const error = ["Another operation holds the stack's lock.", ...holders].join("\n");
    Object.assign(proposal, { lockedAt: Date.now(), error, progress: undefined });
    this.#states.transition(proposal, held ? "held" : "approved", SERVICE_ACTOR, FOUND_LOCKED);
  }

  #postpone(proposal: DeployProposal): void {
    this.#states.transition(proposal, "held", SERVICE_ACTOR, "was interrupted before the first step of the update");
  }
}
