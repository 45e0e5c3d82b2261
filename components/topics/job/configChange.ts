/** A change of one config, as plans have it and as records see it. */

/** One config of an existing topic; `null` means the default of the broker. */
export interface ConfigChange {
  readonly key: string;
  readonly from: string | null;
  readonly to: string | null;
}
