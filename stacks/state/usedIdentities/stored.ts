/** Finds the record of used identities in the state or in the identity Secret, and returns the record to store. */
import type { Settings } from "../../../components/settings.ts";
import type { GeneratedValues } from "../../../components/shared/generatedValues.ts";
import { restoreAppliedSettings } from "../appliedSettings.ts";
import { interruptedDeploymentSettings, isInterrupted } from "../history.ts";
import type { PreviousUpdate } from "../read.ts";
import type { UsedIdentities } from "./format.ts";
import {
  NO_USED_IDENTITIES,
  needsUsedIdentities,
  reconstructUsedIdentities,
  recordDeployment,
  withoutUnfinishedRemovals,
} from "./record.ts";

/** The key of the identity Secret that contains the record as JSON. */
export const USED_IDENTITIES_KEY = "used-identities";

/** @param identitySecret the contents of the identity Secret */
function parseUsedIdentities(identitySecret: GeneratedValues): UsedIdentities | undefined {
  const text = identitySecret[USED_IDENTITIES_KEY];
  return text === undefined ? undefined : (JSON.parse(text) as UsedIdentities);
}

/**
 * Returns what earlier deployments have used, or undefined if none of them had anything to record.
 * @param identitySecret the contents of the identity Secret when the stack was created
 */
export function findUsedIdentities(
  previous: PreviousUpdate,
  next: Settings,
  identitySecret: GeneratedValues = {},
): UsedIdentities | undefined {
  const deployments = [...(previous.applied ? [previous.applied] : []), ...interruptedDeploymentSettings(previous)]
    .map((values) => restoreAppliedSettings(values, next))
    // The rule `applied-shape-unreadable` reports these.
    .flatMap((settings) => (settings instanceof Error ? [] : [settings]));
  const used =
    previous.record?.usedIdentities ??
    parseUsedIdentities(identitySecret) ??
    (deployments.some(needsUsedIdentities) ? reconstructUsedIdentities(deployments) : undefined);
  const [applied] = deployments;
  return used && applied && isInterrupted(previous) ? withoutUnfinishedRemovals(used, applied) : used;
}

/** Returns the field for the rollout record of a deployment. */
export const nextUsedIdentities = (
  used: UsedIdentities | undefined,
  next: Settings,
): { readonly usedIdentities?: UsedIdentities } =>
  used || needsUsedIdentities(next) ? { usedIdentities: recordDeployment(used ?? NO_USED_IDENTITIES, next) } : {};
