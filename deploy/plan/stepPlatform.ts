/** Tells a platform's resources from the other resources of a user's own program. */
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import {
  FINISHED_UPDATE_STASH_NAME,
  IDENTITY_RESOURCE_NAME,
  KUBERNETES_PROVIDER_NAME,
  PLATFORM_RESOURCE_TYPE,
  REUSED_VALUES_STASH_NAME,
  ROLLOUT_STASH_NAME,
} from "../../stacks/state/formats.ts";
import type { Step } from "../engine/results.ts";

const COMPONENT_TYPE_PREFIX = "kafka:index:";

/** The names of the resources that a platform creates outside its components, by type. */
const TOP_LEVEL_NAMES: Readonly<Record<string, readonly string[]>> = {
  "pulumi:index:Stash": [ROLLOUT_STASH_NAME, FINISHED_UPDATE_STASH_NAME, REUSED_VALUES_STASH_NAME],
  "kubernetes:core/v1:SecretPatch": [IDENTITY_RESOURCE_NAME, `${IDENTITY_RESOURCE_NAME}-pools`],
  "pulumi:providers:kubernetes": [KUBERNETES_PROVIDER_NAME],
  "pulumi:providers:random": ["random"],
  "pulumi:providers:aws": ["aws"],
};

/** A URN has the types of a resource's parents but not their names, so a named platform is recognised by its prefix. */
function belongsTo({ urn, name }: Step, platform: string | undefined): boolean {
  const types = urn.split("::")[2]?.split("$") ?? [];
  const position = types.indexOf(PLATFORM_RESOURCE_TYPE);
  if ((position === -1) !== (platform === undefined)) return false;
  const topType = types[position + 1];
  if (topType === undefined) return name === platform;
  const prefix = platform === undefined ? "" : `${platform}-`;
  if (!name.startsWith(prefix)) return false;
  return (
    topType.startsWith(COMPONENT_TYPE_PREFIX) ||
    (TOP_LEVEL_NAMES[topType]?.includes(name.slice(prefix.length)) ?? false)
  );
}

/** The longest name wins, because the resources of the platform `eu-west` also have the prefix of the platform `eu`. */
export const findPlatformOfStep = (step: Step, platforms: readonly PlatformPlan[]): PlatformPlan | undefined =>
  platforms.toSorted((a, b) => (b.name?.length ?? 0) - (a.name?.length ?? 0)).find(({ name }) => belongsTo(step, name));
