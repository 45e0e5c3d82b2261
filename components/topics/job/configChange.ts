/** The type of a single config change, which is shared by the planner and the checks for data loss. */

/** A change to one config. `null` stands for the broker's default. */
export interface ConfigChange {
  readonly key: string;
  readonly from: string | null;
  readonly to: string | null;
}
