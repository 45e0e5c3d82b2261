/**
 * The data model of a proposed change. It contains no secrets, because the pages, the API and the history show all of
 * it.
 */
import type { Progress, Review } from "kafka-platform/deploy";

export const PROPOSAL_STATES = [
  "planning",
  "refused",
  "unchanged",
  "waiting",
  "approved",
  "applying",
  "applied",
  "failed",
  "closed",
] as const;
export type ProposalState = (typeof PROPOSAL_STATES)[number];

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

/** How the proposed files differ from the reviewed branch or, if they are merged, from the last applied commit. */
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
  /** The commit that was previewed, and the e-mail addresses of its authors. */
  source?: { readonly commit: string; readonly authors: readonly string[] };
  files?: ProposedFiles | undefined;
  /** The proposer of an earlier proposal that passed its approval on to this proposal. */
  owner?: string;
  review?: Review | undefined;
  approval?: PlanApproval | undefined;
  progress?: Progress | undefined;
  error?: string | undefined;
  /** The time at which the last attempt found the stack locked. */
  lockedAt?: number | undefined;
  readonly history: { readonly at: number; readonly who: string; readonly what: string }[];
}

export const isProposalBusy = ({ state }: DeployProposal): boolean => state === "planning" || state === "applying";
export const isProposalOpen = (proposal: DeployProposal): boolean =>
  isProposalBusy(proposal) || ["waiting", "approved", "failed"].includes(proposal.state);

export const lastChangedAt = ({ history }: DeployProposal): number => history.at(-1)?.at ?? 0;

/**
 * The engine releases whichever lock exists. After this time, the lock may belong to a running update instead of the
 * holder that the page shows.
 */
export const UNLOCK_WINDOW_MINUTES = 5;
export const canReleaseLock = ({ lockedAt = 0 }: DeployProposal): boolean =>
  Date.now() - lockedAt < UNLOCK_WINDOW_MINUTES * 60_000;

/** Returns the proposal whose update finished most recently. */
export const findLastAppliedProposal = (proposals: readonly DeployProposal[]): DeployProposal | undefined =>
  proposals.filter(({ state }) => state === "applied").sort((a, b) => lastChangedAt(b) - lastChangedAt(a))[0];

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

/** Rejects a request with an HTTP status and a message for the sender. */
export class HttpRequestError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}
