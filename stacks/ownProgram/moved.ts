/**
 * Name and parent of a platform are part of each of its URNs. With others the engine would create the platform anew, and delete the
 * StatefulSets, Secrets and namespace that it had.
 */
import { SettingsError } from "../../components/shared/settings/problem.ts";
import { type Place, platformsIn, type State } from "../lastUp/read.ts";
import { isSameCluster } from "./cluster.ts";
import { called, type Neighbour } from "./neighbours.ts";

/** @throws SettingsError where the state does not know the platform, but has its name or its namespace under other URNs */
export async function checkNotMoved(state: State, place: Place, { settings, cluster }: Neighbour): Promise<void> {
  const known = platformsIn(state);
  if (known.some(({ name, urnStart }) => name === place.name && urnStart === place.urnStart)) return;
  const namespace = settings.namespace.name;
  for (const other of known) {
    const isNamesake = other.name === place.name;
    if (!isNamesake && !(other.namespaces.includes(namespace) && (await isSameCluster(cluster, other.cluster))))
      continue;
    const back =
      other.name === undefined
        ? "call kafkaPlatform() with no option but providers"
        : "give it the name and the parent that it had";
    const problem = isNamesake
      ? {
          path: "parent",
          found: `another parent than the state has for ${called(other.name)}`,
          remedy: "give it the parent that it had",
        }
      : {
          path: "name",
          found: `a new platform in namespace ${namespace}, where the state has ${called(other.name)}`,
          remedy: `${back}; for a second platform choose another namespace.name`,
        };
    const expected = "the same name and parent as before, as Pulumi would delete what runs and create it anew";
    throw new SettingsError([{ rule: "platform-moved", severity: "error", expected, ...problem }], "with the change");
  }
}
