/**
 * Detects a platform that was renamed or given a new parent. Name and parent are part of all its URNs, so the engine
 * would create a new platform and delete the StatefulSets, Secrets and namespace of the old one.
 */
import { SettingsError } from "../../components/shared/settings/problem.ts";
import { listStoredPlatforms, type PlatformLocation, type StackState } from "../state/read.ts";
import { isSameCluster } from "./lookups.ts";
import { describePlatform, type SiblingPlatform } from "./siblingPlatforms.ts";

/**
 * @throws SettingsError if the platform is not in Pulumi's state, but the state has a platform with the same name under
 * another parent, or a platform with another name in the same namespace and cluster
 */
export async function assertPlatformNotMoved(
  state: StackState,
  place: PlatformLocation,
  { settings, cluster }: SiblingPlatform,
): Promise<void> {
  const storedPlatforms = listStoredPlatforms(state);
  if (storedPlatforms.some(({ name, urnStart }) => name === place.name && urnStart === place.urnStart)) return;
  const namespace = settings.namespace.name;
  for (const other of storedPlatforms) {
    const hasSameName = other.name === place.name;
    if (!hasSameName && !(other.namespaces.includes(namespace) && (await isSameCluster(cluster, other.cluster))))
      continue;
    const restoreAdvice =
      other.name === undefined
        ? "call kafkaPlatform() with no option but providers"
        : "give it the name and the parent that it had";
    const problem = hasSameName
      ? {
          path: "parent",
          found: `another parent than the state has for ${describePlatform(other.name)}`,
          remedy: "give it the parent that it had",
        }
      : {
          path: "name",
          found: `a new platform in namespace ${namespace}, where the state has ${describePlatform(other.name)}`,
          remedy: `${restoreAdvice}; for a second platform, choose another namespace.name`,
        };
    const expected = "the same name and parent as before";
    const message =
      "The platform has a new name or parent, so Pulumi would delete the running platform and create another.";
    throw new SettingsError(
      [{ rule: "platform-moved", severity: "error", message, expected, ...problem }],
      "with the change",
    );
  }
}
