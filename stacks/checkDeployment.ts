/** Runs every check that can refuse a deployment, before anything in the cluster is changed. */

import * as pulumi from "@pulumi/pulumi";
import { certManager } from "../components/certificates/index.ts";
import type { CertManagerRelease } from "../components/certificates/release.ts";
import type { PodWork } from "../components/context.ts";
import { deploymentMarker } from "../components/repair/index.ts";
import type { Settings } from "../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../components/shared/settings/problem.ts";
import { isUnitTest } from "../components/shared/testing/pulumiMocks.ts";
import { awaitLater } from "../kafka/values/awaitLater.ts";
import { planLosses } from "./approvals/plannedLosses.ts";
import { findClusterProblems } from "./clusterCheck/index.ts";
import { loadDeploymentSettings } from "./deploymentSettings.ts";
import { type PlatformInput, resolveSettingInputs } from "./embedding/inputs.ts";
import { type CheckOverrides, createClusterLookups, isClusterUnknown, writesFiles } from "./embedding/lookups.ts";
import { assertPlatformNotMoved } from "./embedding/moved.ts";
import { assertOptionsMatchSettings, type ResolvedOptions } from "./embedding/options.ts";
import { toPlainSettings } from "./embedding/plainSettings.ts";
import { assertNoPlatformCollision, awaitAllPlatformChecks } from "./embedding/siblingPlatforms.ts";
import { listAlternativeSettings, type UnknownCluster } from "./embedding/unknownCluster.ts";
import { createFieldManagerLookup, type FieldManagerLookup } from "./fieldManagers.ts";
import { holdRestarts } from "./maintenance/hold.ts";
import { findPauseProblems } from "./maintenance/paused.ts";
import { findExpiringOverrides } from "./maintenance/problems.ts";
import { assertOwnCluster, doubtsCluster } from "./ownership/deployment.ts";
import { findContextWarnings } from "./ownership/fixedContext.ts";
import { createPlan, publishPlan } from "./plan/create.ts";
import { readPlanRequest } from "./plan/handover.ts";
import { refusePlatform } from "./plan/refusal.ts";
import type { PlatformPlan } from "./plan/types.ts";
import { mayOverwriteFields } from "./provider.ts";
import { errorInStackFile, inStackFile, type StackFileLocation } from "./settings/files/problemFile.ts";
import { readPulumiConfig } from "./settings/files/source.ts";
import { assertNoForeignObjects } from "./state/foreignObjects.ts";
import type { RolloutRecord } from "./state/formats.ts";
import { chooseInitialVoters, type PlatformIdentity } from "./state/identity.ts";
import { createRolloutRecord, markAsUnfinished } from "./state/interrupted.ts";
import { type FixedObject, listObjectsWithFixedField } from "./state/livePods/fixedFields.ts";
import { readOversizedOrphans } from "./state/livePods/orphans.ts";
import { readRolledOutTemplates } from "./state/livePods/sets.ts";
import { findOutdatedPodWarnings } from "./state/livePods/warnings.ts";
import { findManualChanges } from "./state/manualChanges.ts";
import { type LiveKubernetesObject, readStoredObjects } from "./state/manualEdits/objects.ts";
import { listStoppedNodeSets, planPodWork } from "./state/podWork.ts";
import {
  listStoredPlatforms,
  type PreviousUpdate,
  readAllResources,
  readCertManagerRelease,
  readPreviousUpdate,
  readStackState,
} from "./state/read.ts";
import { selectUnchangedObjects } from "./state/rewrittenFields.ts";
import { findRepeatedChange } from "./state/rollback/repeatedChange.ts";
import { assertSafeChange } from "./state/rules/check.ts";
import { inspectCertificateSecrets } from "./state/usedIdentities/certificateSecrets.ts";
import { NO_USED_IDENTITIES } from "./state/usedIdentities/record.ts";
import { findUsedIdentities, nextUsedIdentities } from "./state/usedIdentities/stored.ts";

/** A deployment that has passed all checks. */
export interface CheckedDeployment {
  readonly previous: PreviousUpdate;
  /** The settings to deploy. They differ from the stack file while a change waits for a maintenance window. */
  readonly settings: Settings;
  readonly plan: PlatformPlan;
  readonly identity: PlatformIdentity;
  /** The record that the next deployment reads if this one is interrupted. */
  readonly rollout: RolloutRecord;
  /** Whether the provider may overwrite fields that somebody changed by hand. */
  readonly overwrite: boolean;
  /** Undefined for a stack that has never had the repair. */
  readonly fieldManagerOf: FieldManagerLookup | undefined;
  readonly podWork: PodWork | undefined;
  /** Set in a preview that does not know the cluster. */
  readonly unknownCluster: UnknownCluster | undefined;
  /** Set in the preview of a new platform, which does not know the ID of its Kafka cluster. */
  readonly isFirstPreview: boolean;
  /** The objects with a field that this preview cannot remove. The list is empty in a deployment. */
  readonly fixedObjects: readonly FixedObject[];
  /** The unchanged objects in Pulumi's state. The list is empty unless the deploy library has found them reliable. */
  readonly storedObjects: readonly LiveKubernetesObject[];
  /** How many deployments had found an unfinished predecessor before this one. */
  readonly lastResumed: number | undefined;
  /** The release of cert-manager that an earlier deployment installed, if the stack still installs cert-manager. */
  readonly certManager: CertManagerRelease | undefined;
}

/**
 * Checks one platform, and waits until the other platforms of the program have passed their checks too.
 * @throws RunError that lists the problems, if a check refuses the deployment
 */
export async function checkDeployment(
  input: PlatformInput,
  options: ResolvedOptions,
  overrides: CheckOverrides = {},
): Promise<CheckedDeployment> {
  const pendingInput = Promise.resolve(typeof input === "function" ? input : resolveSettingInputs(input));
  // Wait for the settings before calling `awaitAllPlatformChecks`, which makes the other platforms wait for this one.
  // If a setting is an output of another platform, the two platforms would otherwise wait for each other.
  await Promise.allSettled([pendingInput]);
  const pendingChecks = pendingInput
    .then((plainInput) => runChecks(plainInput, options, overrides))
    .catch((error: unknown) => {
      throw input === readPulumiConfig ? errorInStackFile(error, currentStackFile()) : error;
    })
    .catch(rethrowAsRunError(options.location.name));
  return awaitAllPlatformChecks(pendingChecks);
}

const currentStackFile = (): StackFileLocation => ({
  stack: pulumi.getStack(),
  file: `Pulumi.${pulumi.getStack()}.yaml`,
  project: pulumi.getProject(),
});

async function runChecks(
  input: Parameters<typeof loadDeploymentSettings>[1],
  options: ResolvedOptions,
  { lookups: overrides = {}, skipClusterChecks = false }: CheckOverrides,
): Promise<CheckedDeployment> {
  const { location, scope } = options;
  const lookups = createClusterLookups(options.kubernetes, overrides);
  const queriesCluster = !skipClusterChecks && !isUnitTest();
  const isWholeProgram = input === readPulumiConfig;
  const request = readPlanRequest();
  const confirmed = request.confirmed?.find(({ name }) => name === location.name);

  const state = isUnitTest() ? { outputs: {}, resources: {} } : await readStackState(isWholeProgram);
  const previous = await readPreviousUpdate(state, location);
  const plainInput = typeof input === "function" ? (isNew: boolean) => toPlainSettings(input(isNew)) : input;
  const loaded = await loadDeploymentSettings(previous, plainInput, lookups);
  const { settings: wanted, identity, warnings, chosen } = loaded;
  assertOptionsMatchSettings(wanted, options);
  const decision = await holdRestarts(previous, loaded, {
    now: new Date(),
    keepsWaiting: request.keepsWaiting === true || confirmed?.held !== undefined,
    used: findUsedIdentities(previous, wanted, identity.former),
    listLiveObjects: () => lookups.listLiveObjects(wanted),
  });
  const { settings, waiting, previous: running, needsWindow = false } = decision;

  const platform = { name: location.name, settings, cluster: options.kubernetes ?? settings.kubernetes };
  await assertPlatformNotMoved(state, location, platform);
  const used = findUsedIdentities(previous, settings, identity.former);
  // A new stack without a record cannot tell revoked certificates from those that were valid when its predecessor was destroyed.
  const leftovers =
    queriesCluster && (previous.applied ?? used) !== undefined
      ? await inspectCertificateSecrets(
          used ?? NO_USED_IDENTITIES,
          settings,
          lookups.listCertificateSecrets,
          pulumi.runtime.isDryRun(),
        )
      : { used, warnings: [] };
  const changeWarnings = [...assertSafeChange(previous, settings, identity, leftovers.used), ...leftovers.warnings];
  await assertNoPlatformCollision(platform);

  const claims = queriesCluster ? identity.claims : undefined;
  const hasVolumes = (claims?.length ?? 0) > 0;
  const listing = awaitLater(previous.applied === undefined ? Promise.resolve([]) : lookups.listLiveObjects(settings));
  // The next checks must wait for this one, because their dry runs would show the pod templates to the wrong cluster.
  const ownershipWarnings = await assertOwnCluster(state, location, settings, lookups.findOccupants, hasVolumes);
  const checkOptions = {
    readFacts: lookups.readFacts,
    chosen,
    hasVolumes,
    isWholeProgram,
    isPreview: pulumi.runtime.isDryRun(),
  };
  const lossSources = {
    corrections: location.name === undefined ? request.corrections : [],
    confirmed: confirmed?.losses,
  };
  const planned = planLosses(previous, settings, identity.claims?.length !== 0, lossSources);
  const { approvals, problems: approvalProblems, ...removals } = planned;
  const checkCluster = (next: Settings): Promise<readonly SettingsProblem[]>[] => [
    assertNoForeignObjects(previous, next, lookups.findOwners, claims !== undefined),
    ...(queriesCluster ? [findClusterProblems(previous, next, checkOptions)] : []),
  ];
  // A change that the cluster cannot run is refused now, and not in the window, when nobody may be watching.
  const pendingHeldWarnings = awaitLater(assertNoErrors(waiting ? checkCluster(wanted) : []));
  const mayBePaused = previous.applied !== undefined && (queriesCluster || overrides.findPause !== undefined);
  const pendingClusterWarnings = awaitLater(
    assertNoErrors([
      Promise.resolve(approvalProblems),
      listing.then(
        (objects) => findRepeatedChange(wanted, objects),
        () => [],
      ),
      ...(mayBePaused
        ? [
            findPauseProblems(settings, lookups.findPause, {
              stack: pulumi.getStack(),
              isPreview: checkOptions.isPreview,
            }),
          ]
        : []),
      ...checkCluster(settings),
      ...(queriesCluster && !options.kubernetes ? [findContextWarnings(settings)] : []),
    ]),
  );

  const expiring = waiting
    ? findExpiringOverrides(wanted, await pendingHeldWarnings, waiting.change.opensAt.slice(0, 10))
    : [];
  if (expiring.length > 0) throw new SettingsError(expiring, "with the change");
  const clusterWarnings = await pendingClusterWarnings;
  const stored = readStoredObjects(state, location);
  // `findManualChanges` reports a failure.
  const live = await listing.catch(() => []);
  const rolledOut = { ...readRolledOutTemplates(live, stored), ...readOversizedOrphans(previous, settings, live) };
  const waitingSets = waiting?.change.nodeSets;
  const manualChanges = await findManualChanges(running, settings, () => listing, { stored, rolledOut, waitingSets });

  const problems = [
    ...warnings,
    ...ownershipWarnings,
    ...changeWarnings,
    ...(waiting?.warnings ?? []),
    ...clusterWarnings,
    ...manualChanges.warnings,
    ...(ownershipWarnings.some(doubtsCluster) ? [] : manualChanges.missingObjectWarnings),
    ...findOutdatedPodWarnings(running, settings, live, waitingSets),
  ];

  // If somebody added or stopped nodes by hand, treat the previous deployment as unfinished. The preflight Job then
  // drains the extra nodes before they are removed, and the restart Job waits for the nodes that are created again.
  const stoppedSets = listStoppedNodeSets(previous, settings, live);
  const mustRunJobs = manualChanges.hasExtraNodes || stoppedSets.length > 0 || manualChanges.hasStaleReplicas;
  // The first deployment of an earlier release may have failed after it had created the StatefulSets.
  const listCreatedObjects = async (): Promise<readonly LiveKubernetesObject[]> =>
    previous.applied === undefined && stored.length > 0 ? lookups.listLiveObjects(settings).catch(() => []) : live;
  // A provider that writes files has no cluster in which it could overwrite a field. The preview for an unknown cluster
  // must match a deployment whose checks can read that cluster.
  const overwrite =
    mayOverwriteFields(problems) || writesFiles(options.kubernetes) || isClusterUnknown(options.kubernetes);
  const rolloutBase = mustRunJobs ? markAsUnfinished(previous) : previous;
  const rollout: RolloutRecord = {
    ...createRolloutRecord(settings, rolloutBase, chooseInitialVoters(settings, identity, previous.record)),
    ...nextUsedIdentities(used, settings),
    ...(approvals && { approvals }),
    ...(running.podTemplates && running !== previous && { manualTemplates: running.podTemplates }),
  };

  const plan = createPlan({
    previous,
    loaded,
    decision,
    removals,
    rollout,
    live,
    rolledOut,
    manualChanges,
    warnings: isWholeProgram ? problems.map(inStackFile(currentStackFile())) : problems,
    storedPlatforms: isWholeProgram ? listStoredPlatforms(state) : [],
  });
  await publishPlan(plan, request, scope.options.parent);

  return {
    previous,
    settings,
    plan,
    identity,
    rollout,
    overwrite,
    unknownCluster: isClusterUnknown(options.kubernetes)
      ? { alternatives: listAlternativeSettings(loaded) }
      : undefined,
    isFirstPreview: pulumi.runtime.isDryRun() && previous.record === undefined && stored.length === 0,
    fieldManagerOf: deploymentMarker.isEnabled(settings)
      ? createFieldManagerLookup(isUnitTest() ? {} : await readAllResources(state), location, live, overwrite)
      : undefined,
    fixedObjects: pulumi.runtime.isDryRun()
      ? listObjectsWithFixedField(await listCreatedObjects(), request.isStateReliable === false ? [] : stored)
      : [],
    storedObjects: request.isStateReliable === true ? selectUnchangedObjects(previous, settings, stored) : [],
    lastResumed: previous.record?.resumed,
    podWork: planPodWork(running, settings, { rolledOut, live, mustRunJobs, stoppedSets, needsWindow }),
    certManager:
      certManager.isEnabled(settings) && !isUnitTest() ? await readCertManagerRelease(state, location) : undefined,
  };
}

/**
 * Waits for checks that run in parallel, so that the user sees all their problems at once.
 * @returns the warnings
 * @throws SettingsError that lists all problems, if one of them is an error
 */
async function assertNoErrors(checks: readonly Promise<readonly SettingsProblem[]>[]): Promise<SettingsProblem[]> {
  const problemsOfError = (error: unknown): readonly SettingsProblem[] => {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  };
  const problems = (await Promise.all(checks.map((check) => check.catch(problemsOfError)))).flat();
  if (problems.some(({ severity }) => severity === "error")) throw new SettingsError(problems);
  return problems;
}

/** Returns an error handler that reports a SettingsError as a refusal. */
const rethrowAsRunError =
  (name: string | undefined) =>
  (error: unknown): never => {
    if (!(error instanceof SettingsError)) throw error;
    process.off("rejectionHandled", doNothing).on("rejectionHandled", doNothing);
    throw refusePlatform(error, name);
  };

/**
 * An empty listener for `rejectionHandled`. A refused deployment also rejects promises inside the Pulumi SDK, which
 * handles some of them late. Without a listener, Node.js prints a warning for each of those promises.
 */
const doNothing = (): void => undefined;
