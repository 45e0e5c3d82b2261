/** The arguments of `kafkaPlatform` after the settings. */

import type { Settings } from "../../components/settings.ts";
import type { OccupantLookup } from "../ownership/deployment.ts";
import type { VolumeLookup } from "../state/existingVolumes.ts";
import type { OwnerLookup } from "../state/foreignObjects.ts";
import type { CheckOverrides } from "./lookups.ts";
import type { PlatformOptions } from "./options.ts";

/** Lists the StatefulSets of brokers in the namespace. */
type RunningBrokersLookup = (settings: Settings) => Promise<readonly { readonly name: string; readonly uid: string }[]>;

/**
 * Functions that tests pass to `kafkaPlatform` instead of options, to replace the queries to the Kubernetes cluster. If
 * `findVolumes` is passed, each omitted function defaults to returning an empty list, and the checks that need a real
 * cluster are skipped, as in earlier releases.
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
  readonly overrides: CheckOverrides;
} {
  if (typeof first !== "function")
    return {
      options: first,
      overrides: { lookups: { findOwners, findOccupants: findBrokers && toOccupantLookup(findBrokers) } },
    };
  const findNothing = () => Promise.resolve([]);
  const lookups = {
    findVolumes: first,
    findOwners: findOwners ?? findNothing,
    findOccupants: toOccupantLookup(findBrokers ?? findNothing),
    listLiveObjects: findNothing,
    findTraits: () => Promise.resolve({}),
  };
  return { options: {}, overrides: { lookups, skipClusterChecks: true } };
}
