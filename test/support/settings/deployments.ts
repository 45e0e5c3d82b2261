/** Builds the state that a series of deployments leaves, without an engine. */
import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoizeByValue } from "../../../components/shared/memoize.ts";
import { planLosses } from "../../../stacks/approvals/plannedLosses.ts";
import { flattenAppliedSettings, settingsDigest } from "../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../stacks/state/read.ts";
import { podTemplateDigests } from "../../../stacks/state/restartPlan.ts";
import { findUsedIdentities, nextUsedIdentities } from "../../../stacks/state/usedIdentities/stored.ts";
import { loadTestSettings } from "./load.ts";

export const settings = memoizeByValue((input: SettingsInput): Settings => loadTestSettings(input).settings);

/** The state after a deployment that was interrupted. */
export function begun(last: PreviousUpdate, input: SettingsInput): PreviousUpdate {
  const next = settings(input);
  const { approvals } = planLosses(last, next, false);
  return {
    ...last,
    record: {
      ...createRolloutRecord(next, last),
      ...nextUsedIdentities(findUsedIdentities(last, next), next),
      ...(approvals && { approvals }),
      settings: settingsDigest(next),
    },
  };
}

export function finished(last: PreviousUpdate, input: SettingsInput): PreviousUpdate {
  const [{ record }, next] = [begun(last, input), settings(input)];
  return {
    record,
    usedApprovals: record?.approvals?.id,
    stepsFinished: record?.number,
    applied: flattenAppliedSettings(next),
    podTemplates: podTemplateDigests(next),
  };
}

export const deployed = (...inputs: readonly SettingsInput[]): PreviousUpdate => inputs.reduce(finished, {});
