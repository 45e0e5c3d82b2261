/** The stored format of the record of used identities, which stacks/state/usedIdentities/record.ts describes. */

/** Every generation up to `highest` is revoked, unless it is in `valid`. */
export interface GenerationUse {
  /** The highest generation that was ever deployed. It never decreases. */
  readonly highest: number;
  /** Newest first. */
  readonly valid: readonly number[];
}

export interface UsedIdentities {
  /** Each user that has ever had a certificate from the clients' CA, by name. */
  readonly users: Readonly<Record<string, GenerationUse>>;
  readonly clientCa: GenerationUse;
}
