/**
 * The data model of a proposed change. It contains no secrets, because the pages, the API and the history show all of
 * it.
 */
import type { Progress, Review } from "kafka-platform/deploy";

/** A `waiting` proposal waits for an approval, and a `held` proposal waits for a maintenance window. */
export const PROPOSAL_STATES = [
  "planning",
  "refused",
  "unchanged",
  "waiting",
  "approved",
  "applying",
  "held",
  "applied",
  "failed",
  "closed",
] as const;
export type ProposalState = (typeof PROPOSAL_STATES)[number];

/** The actor that the history shows for automatic actions. */
export const SERVICE_ACTOR = "service";

/** A requested change. Without a commit, branch or pull request, it uses the settings of the reviewed branch. */
export interface ChangeRequest {
  readonly stack: string;
  readonly title: string;
  /** A full or abbreviated hash. */
  readonly commit?: string | undefined;
  readonly branch?: string | undefined;
  readonly pullRequest?: number | undefined;
  /**
   * A stack file that replaces the branch's file. It is stored separately from the proposal, because it may contain a
   * secret that a rule will refuse.
   */
  readonly text?: string | undefined;
  /** Whether the change is applied as soon as it is approved. */
  readonly apply: boolean;
}

export interface AuthenticatedUser {
  readonly name: string;
  readonly mayApprove: boolean;
}

export interface PlanApproval {
  readonly by: string;
  readonly until: number;
  /** Identifies the approved plan. The approval is valid for that plan, whichever commit produces it. */
  readonly fingerprint: string;
}

/** The part of an approved change that waits for a maintenance window. */
export interface WaitingChange {
  /** The description for people. The first line says until when the change waits. */
  readonly lines: readonly string[];
  /** When the window opens, as an ISO timestamp. */
  readonly opensAt: string;
}

/**
 * How the proposed files differ from the reviewed branch. If they are merged, or if a change waits for a maintenance window,
 * they are compared with the last applied commit.
 */
export interface ProposedFiles {
  readonly comparedWith: string;
  /** The lines of a unified diff of the settings, with a line for the name of each file. */
  readonly diff: readonly string[];
  /** The changed files that the preview did not use, such as the program and package.json. */
  readonly leftOut: readonly string[];
}

export interface DeployProposal extends Omit<ChangeRequest, "text"> {
  readonly id: number;
  readonly by: string;
  /** Whether the stack file was typed into the form instead of coming from the repository. */
  readonly isTyped: boolean;
  state: ProposalState;
  /** The commit that was previewed, and the e-mail addresses of the authors of everything that its plan deploys. */
  source?: { readonly commit: string; readonly authors: readonly string[] };
  files?: ProposedFiles | undefined;
  /** The proposer of an earlier proposal that passed its approval on to this proposal. */
  owner?: string;
  review?: Review | undefined;
  approval?: PlanApproval | undefined;
  /** Is set while the proposal is held, and during its update in the window. */
  held?: WaitingChange | undefined;
  /** The last time at which an update of this proposal left a change for a window. */
  heldAt?: number;
  progress?: Progress | undefined;
  error?: string | undefined;
  /** The time at which the last attempt found the stack locked. */
  lockedAt?: number | undefined;
  readonly history: { readonly at: number; readonly who: string; readonly what: string }[];
}

export const isProposalBusy = ({ state }: DeployProposal): boolean => state === "planning" || state === "applying";
export const isProposalOpen = (proposal: DeployProposal): boolean =>
  isProposalBusy(proposal) || ["waiting", "approved", "held", "failed"].includes(proposal.state);

export const hasUpdateBegun = ({ progress }: DeployProposal): boolean =>
  progress !== undefined && progress.done + progress.now.length > 0;

export const lastChangedAt = ({ history }: DeployProposal): number => history.at(-1)?.at ?? 0;

/**
 * The engine releases whichever lock exists. After this time, the lock may belong to a running update instead of the
 * holder that the page shows.
 */
export const UNLOCK_WINDOW_MINUTES = 5;
export const canReleaseLock = ({ lockedAt = 0 }: DeployProposal): boolean =>
  Date.now() - lockedAt < UNLOCK_WINDOW_MINUTES * 60_000;

/** If the stack of a held proposal is locked, the next attempt follows after this time. */
export const LOCK_RETRY_MINUTES = 5;

/** Returns the proposal whose update finished most recently. */
export const findLastAppliedProposal = (proposals: readonly DeployProposal[]): DeployProposal | undefined =>
  proposals.filter(({ state }) => state === "applied").sort((a, b) => lastChangedAt(b) - lastChangedAt(a))[0];

/** Returns the held proposal that the update of this proposal would replace. */
export const findReplacedProposal = (
  proposal: DeployProposal,
  all: readonly DeployProposal[],
): DeployProposal | undefined =>
  all.find(
    ({ id, stack, state }) =>
      state === "held" && stack === proposal.stack && id !== proposal.id && isProposalOpen(proposal),
  );

/**
 * Returns the proposers and authors of the changes that were left for a window and are not deployed yet, because a later
 * proposal may deploy these changes. A closed proposal counts only if no commit was applied yet. Otherwise the history of
 * the repository shows whether a later commit contains its change.
 * @param applied the proposal whose commit the service last applied to the stack
 */
export const listWaitingAuthors = (
  stack: string,
  all: readonly DeployProposal[],
  applied: DeployProposal | undefined,
): string[] =>
  all
    .filter((proposal) => proposal.stack === stack && (proposal.heldAt ?? 0) > (applied ? lastChangedAt(applied) : 0))
    .filter((proposal) => isProposalOpen(proposal) || (proposal.state === "closed" && !proposal.isTyped && !applied))
    .flatMap(({ by, source }) => [by, ...(source?.authors ?? [])]);

/** Checks whether a person proposed the change or wrote its commits. Such a person must not approve it. */
export const isProposalAuthor = ({ by, source }: DeployProposal, name: string): boolean =>
  [by, ...(source?.authors ?? [])].some((author) => author.toLowerCase() === name.toLowerCase());

/**
 * Checks whether a person may close the proposal or stop its update. Proposing an approved plan again does not give that
 * right, because anybody could otherwise discard someone else's approval.
 */
export const mayWithdrawProposal = (
  { by, owner = by }: DeployProposal,
  { name, mayApprove }: AuthenticatedUser,
): boolean => mayApprove || owner.toLowerCase() === name.toLowerCase();

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Rejects a request with an HTTP status and a message for the sender. */
export class HttpRequestError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}
