/** Assembles a platform's plan from the results of the checks, and publishes it. */
import * as pulumi from "@pulumi/pulumi";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { DeploymentSettings } from "../deploymentSettings.ts";
import type { WindowDecision } from "../maintenance/hold.ts";
import { doubtsCluster } from "../ownership/deployment.ts";
import type { RolloutRecord } from "../state/formats.ts";
import type { RolledOutTemplates } from "../state/livePods/sets.ts";
import { formatDownPodWarnings } from "../state/livePods/warnings.ts";
import type { ManualChanges } from "../state/manualChanges.ts";
import type { LiveObjects } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate, StoredPlatform } from "../state/read.ts";
import { digestChange, digestPlanBasis, planChanges } from "./changes.ts";
import { assertKeepsToPlan } from "./confirmed.ts";
import { hasPlanReader, type PlanRequest, writePlanReport } from "./handover.ts";
import { formatPlanWarnings, formatRestarts, SHARED_PART_TITLES } from "./text.ts";
import type { PlatformPlan, Removals } from "./types.ts";

interface PlanSources {
  readonly previous: PreviousUpdate;
  readonly loaded: DeploymentSettings;
  readonly decision: WindowDecision;
  readonly removals: Removals;
  readonly rollout: RolloutRecord;
  readonly live: LiveObjects;
  readonly rolledOut: RolledOutTemplates;
  readonly manualChanges: ManualChanges;
  readonly warnings: readonly SettingsProblem[];
  /** The platforms in the state, if the program is known to have no platform but this one. */
  readonly storedPlatforms: readonly StoredPlatform[];
}

export function createPlan(sources: PlanSources): PlatformPlan {
  const { previous, loaded, decision, removals, rollout, live, rolledOut, manualChanges, warnings } = sources;
  const { settings, waiting } = decision;
  const basisSettings = waiting ? [settings, loaded.settings] : [loaded.beforeChoices ?? settings];
  const lostData = removals.losses.map(({ line }) => line);
  const deletedPlatforms = sources.storedPlatforms.flatMap(({ name }) => name ?? []).sort();
  // Only an explicit refresh may rebuild a platform that is gone, because it may run in another cluster or need a recovery.
  const isPlatformFound = !warnings.some(doubtsCluster) && live.some(({ kind }) => kind === "Service");
  return {
    ...(previous.name !== undefined && { name: previous.name }),
    basis: digestPlanBasis(previous, basisSettings, deletedPlatforms),
    change: digestChange(previous, settings, lostData),
    ...removals,
    ...planChanges(decision.previous, settings, { stackFile: loaded.stackFile, rolledOut, live, removed: rollout }),
    manualChanges: manualChanges.changes,
    missingObjects: isPlatformFound ? manualChanges.missingObjects : [],
    runningReplicas: manualChanges.runningReplicas,
    ...(waiting && { held: waiting.change }),
    ...(previous.held && { lastHeld: previous.held }),
    ...(decision.restartsOutsideWindow && { restartsOutsideWindow: true }),
    volumes: loaded.identity.volumePlan,
    downPods: formatDownPodWarnings(previous, settings, live),
    warnings,
  };
}

/**
 * Hands the plan to the deploy library, and logs its warnings and restarts for plain `pulumi`.
 * @throws SettingsError if the plan differs from the confirmed plan
 */
export async function publishPlan(
  plan: PlatformPlan,
  { confirmed }: PlanRequest,
  parent: pulumi.Resource | undefined,
): Promise<void> {
  if (confirmed)
    assertKeepsToPlan(
      confirmed.find(({ name }) => name === plan.name),
      plan,
    );
  writePlanReport(plan.name, { plan });
  for (const warning of new Set(formatPlanWarnings(plan))) await pulumi.log.warn(warning, parent);
  if (hasPlanReader()) return;
  // The outputs are not enough, because with `--refresh`, a race in Pulumi's display can hide all of them.
  const sections = {
    [SHARED_PART_TITLES.pods]: formatRestarts(plan.restarts),
    [SHARED_PART_TITLES.pending]: plan.held?.lines ?? [],
  };
  for (const [heading, lines] of Object.entries(sections))
    if (lines.length > 0) await pulumi.log.info([`${heading}:`, ...lines].join("\n  "), parent);
}
