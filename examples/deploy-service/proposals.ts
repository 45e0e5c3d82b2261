/** What becomes of proposals: preview, approval, update. Operations of one stack follow each other; stacks work side by side. */
import { join } from "node:path";
import type * as deploy from "kafka-platform/deploy";
import type { Person } from "./callers.ts";
import type { Config } from "./config.ts";
import {
  type Change,
  isOpen,
  isOwn,
  lastApplied,
  mayUnlock,
  type Proposal,
  Refusal,
  type State,
  UNLOCK_MINUTES,
} from "./proposal.ts";
import { Store } from "./store.ts";
import { Workspaces } from "./workspaces.ts";

export type Library = typeof deploy;

/** Who acts in the history where no person does. */
const SERVICE = "service";
const MOST_OPEN = 50;
const LOG_LINES = 500;
const INTERRUPTED =
  "The service ended in the middle of this update. What was done stays. Preview it again to see what is left, and have that approved.";

export class Proposals {
  readonly #config: Config;
  readonly #library: Library;
  readonly #store: Store;
  readonly #workspaces: Workspaces;
  /** The last operation in each stack's queue. */
  readonly #queues = new Map<string, Promise<void>>();
  readonly #stops = new Map<number, AbortController>();
  readonly #ending = new AbortController();

  constructor(config: Config, library: Library) {
    this.#config = config;
    this.#library = library;
    this.#store = new Store(join(config.data, "proposals"));
    this.#workspaces = new Workspaces(config, library.checkProposed);
  }

  /** Goes on from where the last process ended. */
  resume(): void {
    for (const one of this.#of(undefined, "planning")) this.#plan(one, SERVICE, "resumed the preview");
    for (const one of this.#of(undefined, "applying")) {
      this.#fail(one, INTERRUPTED, "found the update interrupted");
      this.#planOthers(one);
    }
  }

  /** Stops the engines, and waits until they have released their locks. @param signal the one that this process got */
  async end(signal: string): Promise<void> {
    this.#ending.abort(signal);
    await Promise.all(this.#queues.values());
  }

  stacks(): string[] {
    return this.#workspaces.stacks();
  }

  /** The newest first. Approvals end here, so that nobody sees or uses one after its time. */
  all(): Proposal[] {
    const all = this.#store.all();
    for (const one of all.filter(
      ({ state, approval }) => state === "approved" && Date.now() > (approval?.until ?? 0),
    )) {
      one.approval = undefined;
      this.#turn(one, "waiting", SERVICE, "let the approval expire");
    }
    return all;
  }

  /** @param states those that it has to be in; default any */
  get(id: number, ...states: readonly State[]): Proposal {
    const one = this.all().find((other) => other.id === id);
    if (one === undefined) throw new Refusal(404, `There is no proposal #${id}.`);
    if (states.length === 0 || states.includes(one.state)) return one;
    throw new Refusal(409, `Proposal #${id} is ${one.state}; this needs it to be ${states.join(" or ")}.`);
  }

  propose({ text, ...change }: Change, by: string): Proposal {
    const { stack, pullRequest } = change;
    const open = this.#of(stack, "planning", "waiting", "approved");
    const replaced = open.filter(
      (one) => pullRequest !== undefined && one.pullRequest === pullRequest && one.by === by,
    );
    if (open.length - replaced.length >= MOST_OPEN)
      throw new Refusal(429, `Stack ${stack} has ${MOST_OPEN} open proposals. Close some of them first.`);
    const id = (this.all()[0]?.id ?? 0) + 1;
    if (text !== undefined) this.#workspaces.keepTyped(id, text);
    const one: Proposal = { ...change, id, by, isTyped: text !== undefined, state: "planning", history: [] };
    this.#plan(one, by, "proposed it");
    for (const former of replaced) this.#turn(former, "closed", by, `replaced it by #${id}`);
    return one;
  }

  /** @param seen fingerprint of the plan on the approver's page, and what they typed to confirm a loss of data */
  approve(id: number, person: Person, seen: { readonly fingerprint: string; readonly confirmed: string }): void {
    const one = this.get(id, "waiting");
    this.#requireApprover(person);
    if (isOwn(one, person.name)) throw new Refusal(403, "Somebody else has to approve your change.");
    const { fingerprint, confirmed } = seen;
    if (fingerprint !== one.review?.fingerprint)
      throw new Refusal(409, "The plan has changed since you opened the page. Read the new one first.");
    if (one.review.losesData && confirmed !== one.stack)
      throw new Refusal(400, `This plan loses data. Type ${one.stack} to approve it all the same.`);
    one.approval = { by: person.name, until: Date.now() + this.#config.approvalHours * 3_600_000, fingerprint };
    this.#approved(one, person.name, "approved it");
  }

  apply(id: number, { name }: Pick<Person, "name">): void {
    const one = this.get(id, "approved");
    this.#requireIdle(one.stack);
    const stop = new AbortController();
    this.#stops.set(id, stop);
    Object.assign(one, { error: undefined, lockedAt: undefined, progress: this.#library.NOT_BEGUN });
    this.#turn(one, "applying", name, "started the update");
    this.#enqueue(one.stack, () => this.#up(one, AbortSignal.any([stop.signal, this.#ending.signal])));
  }

  stop(id: number, { name }: Person): void {
    this.#turn(this.get(id, "applying"), "applying", name, "stopped the update");
    this.#stops.get(id)?.abort();
  }

  again(id: number, { name }: Person): void {
    this.#plan(this.get(id, "failed"), name, "asked for a new preview");
  }

  close(id: number, { name }: Person): void {
    this.#turn(this.get(id, "waiting", "approved", "failed"), "closed", name, "closed it");
  }

  /** Never by itself: only a person can tell the lock of a dead process from that of somebody's running `pulumi up`. */
  async unlock(id: number, person: Person): Promise<void> {
    const one = this.get(id, "waiting", "approved", "failed");
    this.#requireApprover(person);
    this.#requireIdle(one.stack);
    const since = `in the last ${UNLOCK_MINUTES} minutes. Apply it to see who holds the lock now.`;
    if (!mayUnlock(one)) throw new Refusal(409, `Proposal #${id} has not found the stack locked ${since}`);
    one.lockedAt = undefined;
    const release = async () => {
      try {
        await this.#library.cancel(one.stack, this.#workspaces.options(one));
        one.error = undefined;
        this.#turn(one, one.state, person.name, "released the stack's lock");
      } catch (error) {
        one.error = messageOf(error);
        this.#turn(one, one.state, person.name, "could not release the stack's lock");
      }
    };
    this.#enqueue(one.stack, release);
    await this.#queues.get(one.stack);
  }

  #plan(one: Proposal, who: string, what: string): void {
    Object.assign(one, { review: undefined, progress: undefined, error: undefined, lockedAt: undefined });
    this.#turn(one, "planning", who, what);
    this.#enqueue(one.stack, async () => {
      // It may have been replaced, and the next start resumes what this process leaves.
      const isWanted = () => one.state === "planning" && !this.#ending.signal.aborted;
      try {
        const review = isWanted() ? await this.#review(one) : undefined;
        if (review && isWanted()) this.#reviewed(one, review);
      } catch (error) {
        if (isWanted()) this.#fail(one, messageOf(error), "could not preview it");
      }
      if (!isOpen(one)) this.#workspaces.remove(one.id);
    });
  }

  async #review(one: Proposal): Promise<deploy.Review> {
    const { stack } = one;
    try {
      const applied = lastApplied(this.#of(stack, "applied").filter(({ isTyped }) => !isTyped));
      one.source = await this.#workspaces.write(one, applied?.source?.commit);
    } catch (error) {
      if (!(error instanceof this.#library.RefusedByRuleError)) throw error;
      const parts = this.#library.problemParts(error.problems);
      return { stack, outcome: "refused", parts, losesData: false, steps: 0 };
    }
    return this.#library.review(stack, { ...this.#workspaces.options(one), signal: this.#ending.signal });
  }

  /** A plan that is approved already, such as that of a pull request after its merge, needs no second approval. */
  #reviewed(one: Proposal, review: deploy.Review): void {
    const holds = ({ approval }: Proposal) =>
      approval !== undefined &&
      approval.fingerprint === review.fingerprint &&
      approval.until >= Date.now() &&
      !isOwn(one, approval.by);
    const same = review.outcome === "changes" ? [one, ...this.#of(one.stack, "approved")].find(holds) : undefined;
    Object.assign(one, { review, approval: same?.approval });
    this.#turn(one, review.outcome === "changes" ? "waiting" : review.outcome, SERVICE, "previewed it");
    if (same?.approval === undefined) return;
    if (same !== one) this.#turn(same, "closed", SERVICE, `passed its approval on to #${one.id}`);
    this.#approved(one, same.approval.by, `had approved the same plan in #${same.id}`);
  }

  #approved(one: Proposal, who: string, what: string): void {
    this.#turn(one, "approved", who, what);
    if (one.apply && this.#of(one.stack, "applying").length === 0) this.apply(one.id, { name: SERVICE });
  }

  async #up(one: Proposal, signal: AbortSignal): Promise<void> {
    const { up, follow, NOT_BEGUN, StackLockedError, NotApprovedError } = this.#library;
    const onEvent = (event: deploy.DeployEvent): void => {
      const next = follow(one.progress ?? NOT_BEGUN, event);
      one.progress = { ...next, log: next.log.slice(-LOG_LINES) };
      if (event.kind !== "message") this.#store.save(one);
    };
    try {
      const approved = one.approval?.fingerprint ?? "";
      const dataLoss = one.review?.losesData ? "allow" : "refuse";
      await up(one.stack, { ...this.#workspaces.options(one), approved, dataLoss, signal, onEvent });
      this.#turn(one, "applied", SERVICE, "finished the update");
    } catch (error) {
      if (error instanceof StackLockedError) {
        // Nothing was touched, so the approval holds.
        const held = ["Another operation holds the stack's lock.", ...error.holders].join("\n");
        Object.assign(one, { lockedAt: Date.now(), error: held, progress: undefined });
        this.#turn(one, "approved", SERVICE, "found the stack locked");
        return;
      }
      const isOther = error instanceof NotApprovedError;
      const what = isOther ? `refused it, as the plan differs in: ${error.differs.join(", ")}` : "did not finish it";
      this.#fail(one, messageOf(error), what);
    } finally {
      this.#stops.delete(one.id);
    }
    this.#planOthers(one);
  }

  /** Other plans of the stack started from its former state. */
  #planOthers({ id, stack }: Proposal): void {
    for (const other of this.#of(stack, "waiting", "approved"))
      this.#plan(other, SERVICE, `started a new preview after #${id}`);
  }

  #fail(one: Proposal, error: string, what: string): void {
    Object.assign(one, { error, approval: undefined });
    this.#turn(one, "failed", SERVICE, what);
  }

  #turn(one: Proposal, state: State, who: string, what: string): void {
    // A preview that is under way still reads the folder, and removes it itself.
    const isRead = one.state === "planning";
    one.state = state;
    one.history.push({ at: Date.now(), who, what });
    this.#store.save(one);
    if (!isOpen(one) && !isRead) this.#workspaces.remove(one.id);
    console.log(JSON.stringify({ time: new Date(), proposal: one.id, stack: one.stack, state, who, what }));
  }

  #enqueue(stack: string, work: () => Promise<void>): void {
    this.#queues.set(stack, (this.#queues.get(stack) ?? Promise.resolve()).then(work).catch(console.error));
  }

  /** The oldest first. */
  #of(stack: string | undefined, ...states: readonly State[]): Proposal[] {
    return this.all()
      .filter((one) => (stack ?? one.stack) === one.stack && states.includes(one.state))
      .reverse();
  }

  #requireApprover({ mayApprove }: Person): void {
    if (!mayApprove) throw new Refusal(403, `Only members of the group ${this.#config.approvers} may do this.`);
  }

  #requireIdle(stack: string): void {
    const [running] = this.#of(stack, "applying");
    if (running) throw new Refusal(409, `Proposal #${running.id} is being applied to ${stack}. Wait for its end.`);
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
