/** What the restart of pods and the restart of a connector have in common. */

export interface RestartDialogue {
  /** Prints a line of the plan or of the progress. */
  readonly say: (line: string) => void;
  /** Returns false in a dry run, and if the user does not confirm. */
  readonly confirm: (question: string) => Promise<boolean>;
}

export interface RestartOutcome {
  /** The document that `--json` prints. */
  readonly report: { readonly outcome: string } & Readonly<Record<string, unknown>>;
  /** Why the restart has failed, and how to continue. */
  readonly failure?: string;
}
