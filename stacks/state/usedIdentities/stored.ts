/**
 * Finds the record of the certificate generations that a stack has used, and returns the record to store. The record is
 * in Pulumi's state. The Secret `kafka-identity` has a copy for a stack that is reinstalled with a new state.
 */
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

/** The key of the Secret `kafka-identity` that contains the record as JSON. */
export const USED_IDENTITIES_KEY = "used-identities";

function parseUsedIdentities(secretData: GeneratedValues): UsedIdentities | undefined {
  const text = secretData[USED_IDENTITIES_KEY];
  return text === undefined ? undefined : (JSON.parse(text) as UsedIdentities);
}

/**
 * Returns what earlier deployments have used, or undefined if none of them had anything to record.
 * @param secretData the contents of the Secret `kafka-identity` when the stack was created
 */
export function findUsedIdentities(
  previous: PreviousUpdate,
  next: Settings,
  secretData: GeneratedValues = {},
): UsedIdentities | undefined {
  const deployments = [...(previous.applied ? [previous.applied] : []), ...interruptedDeploymentSettings(previous)]
    .map((values) => restoreAppliedSettings(values, next))
    // The rule `applied-shape-unreadable` reports these.
    .flatMap((settings) => (settings instanceof Error ? [] : [settings]));
  const used =
    previous.record?.usedIdentities ??
    parseUsedIdentities(secretData) ??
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
