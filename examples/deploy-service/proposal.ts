/** What the service knows of one change. It holds no secret: pages, the API and the history show all of it. */
import type { Progress, Review } from "kafka-platform/deploy";

export const STATES = [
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
export type State = (typeof STATES)[number];

/** What somebody asks for. Without a commit or a pull request, the settings are those of the reviewed branch. */
export interface Change {
  readonly stack: string;
  readonly title: string;
  readonly commit?: string | undefined;
  readonly pullRequest?: number | undefined;
  /** A stack file in place of the branch's. It is kept apart from the proposal: it may hold what a rule refuses as a secret. */
  readonly text?: string | undefined;
  /** Whether it is applied as soon as it is approved. */
  readonly apply: boolean;
}

export interface Approval {
  readonly by: string;
  readonly until: number;
  /** An approval is of this plan, whichever commit it comes from. */
  readonly fingerprint: string;
}

export interface Proposal extends Omit<Change, "text"> {
  readonly id: number;
  readonly by: string;
  readonly isTyped: boolean;
  state: State;
  /** The commit that was previewed, and the e-mail addresses of who wrote it. */
  source?: { readonly commit: string; readonly authors: readonly string[] };
  review?: Review | undefined;
  approval?: Approval | undefined;
  progress?: Progress | undefined;
  error?: string | undefined;
  /** When the last attempt found the stack locked. */
  lockedAt?: number | undefined;
  readonly history: { readonly at: number; readonly who: string; readonly what: string }[];
}

export const isBusy = ({ state }: Proposal): boolean => state === "planning" || state === "applying";
export const isOpen = (one: Proposal): boolean => isBusy(one) || ["waiting", "approved", "failed"].includes(one.state);

export const changedAt = ({ history }: Proposal): number => history.at(-1)?.at ?? 0;

/** The engine releases whichever lock is there. Later than this, it may be another one than the page shows, of a running update. */
export const UNLOCK_MINUTES = 5;
export const mayUnlock = ({ lockedAt = 0 }: Proposal): boolean => Date.now() - lockedAt < UNLOCK_MINUTES * 60_000;

/** Of these, the one whose update ended last. */
export const lastApplied = (proposals: readonly Proposal[]): Proposal | undefined =>
  proposals.filter(({ state }) => state === "applied").sort((a, b) => changedAt(b) - changedAt(a))[0];

/** Neither who proposed a change nor who wrote it may approve it. */
export const isOwn = ({ by, source }: Proposal, name: string): boolean =>
  [by, ...(source?.authors ?? [])].some((author) => author.toLowerCase() === name.toLowerCase());

/** Why a request is not carried out, in words for whoever sent it. */
export class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}
