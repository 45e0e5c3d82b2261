/** The arguments of `kafkaPlatform` after the settings. */

import type { VolumeLookup } from "../state/existingVolumes.ts";
import type { OwnerLookup } from "../state/foreignObjects.ts";
import type { RunningBrokersLookup } from "../state/runningPlatform.ts";
import type { LookupOverrides } from "./lookups.ts";
import type { PlatformOptions } from "./options.ts";

/**
 * Programs pass options. Tests pass lookups instead, which answer in place of the cluster. That form was released, so it stays.
 * If `findVolumes` is passed, the other lookups find nothing by default.
 */
export type KafkaPlatformOptions =
  | [options?: PlatformOptions | undefined]
  | [
      findVolumes?: VolumeLookup | undefined,
      findOwners?: OwnerLookup | undefined,
      findBrokers?: RunningBrokersLookup | undefined,
    ];

export function parsePlatformOptions([first = {}, findOwners, findBrokers]: KafkaPlatformOptions): {
  readonly options: PlatformOptions;
  readonly lookups: LookupOverrides;
} {
  if (typeof first !== "function") return { options: first, lookups: { findOwners, findBrokers } };
  const findNothing = () => Promise.resolve([]);
  const lookups = {
    findVolumes: first,
    findOwners: findOwners ?? findNothing,
    findBrokers: findBrokers ?? findNothing,
    listLiveObjects: findNothing,
  };
  return { options: {}, lookups };
}
