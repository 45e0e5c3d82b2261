/** The arguments of `kafkaPlatform` after the settings. */

import type { OccupantLookup } from "../ownership/deployment.ts";
import type { VolumeLookup } from "../state/existingVolumes.ts";
import type { OwnerLookup } from "../state/foreignObjects.ts";
import type { RunningBrokersLookup } from "../state/runningPlatform.ts";
import type { LookupOverrides } from "./lookups.ts";
import type { PlatformOptions } from "./options.ts";

/**
 * Functions that tests pass to `kafkaPlatform` instead of options, to replace the queries to the Kubernetes cluster. If
 * `findVolumes` is passed, each omitted function defaults to returning an empty list.
 */
export type LookupArguments = [
  findVolumes?: VolumeLookup | undefined,
  findOwners?: OwnerLookup | undefined,
  findBrokers?: RunningBrokersLookup | undefined,
];

export type PlatformArguments = [options?: PlatformOptions | undefined] | LookupArguments;

/** A list of brokers has no cluster ids, so it can only answer for a first deployment. */
const toOccupantLookup =
  (findBrokers: RunningBrokersLookup): OccupantLookup =>
  async (settings, { isEstablished, objects }) =>
    isEstablished || objects.length > 0
      ? undefined
      : { statefulSets: (await findBrokers(settings)).map((set) => ({ ...set, isNodeSet: true })) };

export function parsePlatformOptions([first = {}, findOwners, findBrokers]: PlatformArguments): {
  readonly options: PlatformOptions;
  readonly lookups: LookupOverrides;
} {
  if (typeof first !== "function")
    return {
      options: first,
      lookups: { findOwners, findBrokers, findOccupants: findBrokers && toOccupantLookup(findBrokers) },
    };
  const findNothing = () => Promise.resolve([]);
  const lookups = {
    findVolumes: first,
    findOwners: findOwners ?? findNothing,
    findBrokers: findBrokers ?? findNothing,
    findOccupants: toOccupantLookup(findBrokers ?? findNothing),
    listLiveObjects: findNothing,
    findTraits: () => Promise.resolve({}),
  };
  return { options: {}, lookups };
}
