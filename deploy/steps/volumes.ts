/**
 * Implements `migrate <stack> volumes`, which moves the brokers to the smaller volumes or the
 * StorageClass in the stack file. It stores no progress. It derives the remaining work from the applied settings, the
 * StatefulSet and the claims, so running it again resumes an interrupted run.
 */

import {
  claimTemplatesMatch,
  type DesiredBrokerVolumes,
  type VolumeReplacementReport,
} from "../../components/newVolumes/job/input.ts";
import { sizeInBytes } from "../../components/rule.ts";
import type { Settings } from "../../components/settings.ts";
import { listVolumeSizes } from "../../components/shared/statefulSets.ts";
import { hasPools } from "../../kafka/brokers/ids.ts";
import { isDynamicQuorum } from "../../kafka/quorum.ts";
import { DAY_MS, formatBytes } from "../../kafka/values/units.ts";
import { formatChangedSetting, toRemovalLines } from "../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { type AppliedSettings, restoreAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../stacks/state/formats.ts";
import { createVolumeReplacementClient, type VolumeReplacementClient } from "../cluster/newVolumes.ts";
import { resolveStackAccess } from "../cluster/stackAccess.ts";
import { type EngineOptions, requireStackFile } from "../engine/engine.ts";
import { NotApprovedError, VolumeChangeRejectedError } from "../engine/errors.ts";
import * as operations from "../engine/operations.ts";
import type { OperationResult } from "../engine/results.ts";
import { type CommandPause, createCommandPause } from "../pause/commandPause.ts";
import { diffFingerprints } from "../plan/fingerprint.ts";
import { withOverriddenSettings } from "../settingsOverrides.ts";
import { findTemplateEditBlockers } from "./templateEdits.ts";

export interface UserPrompts {
  readonly say: (line: string) => void;
  /** Throws unless the user answers yes. */
  readonly confirm: (question: string) => Promise<void>;
}

export interface VolumeReplacementContext extends UserPrompts {
  readonly applied: AppliedSettings;
  readonly settings: Settings;
  readonly cluster: VolumeReplacementClient;
  readonly pause: CommandPause;
  /** Previews the stack file, overriding the rules that refuse volume changes. */
  readonly preview: () => Promise<OperationResult>;
  /** Refreshes and deploys the stack, with the same rule overrides. */
  readonly up: (plan: OperationResult) => Promise<unknown>;
}

const RUNBOOK_HINT = "docs/runbooks/volumes.md shows how to replace the volumes manually";
const POOLS_REASON =
  "the stack has kafka.pools; add a pool with the new storage and then empty the old pool, as docs/broker-pools.md describes";

/** Returns the reasons against replacing the volumes that follow from the settings alone. */
function findBlockers(applied: AppliedSettings, settings: Settings): string[] {
  if (hasPools(applied) || hasPools(settings)) return [POOLS_REASON];
  const { storage } = settings.kafka;
  const { coordination, controllers, kafka } = applied;
  const areVoters = controllers.mode === "combined";
  const before = new Map(listVolumeSizes(kafka.storage));
  const grows = listVolumeSizes(storage).some(
    ([volume, size]) => sizeInBytes(size) > sizeInBytes(before.get(volume) ?? size),
  );
  const reasons: readonly (readonly [isSo: boolean, reason: string])[] = [
    [
      kafka.replicas < 2,
      "the stack has only one broker, so there is no other replica to copy from; mirror the topics to a new stack instead",
    ],
    [coordination.mode !== "kraft", `the brokers run on ZooKeeper; ${RUNBOOK_HINT}`],
    [
      controllers.joining === true,
      "dedicated controllers are taking over; finish that first with `migrate <stack> controllers`",
    ],
    [
      coordination.mode === "kraft" && areVoters && !isDynamicQuorum(applied),
      "the brokers are voters of a static quorum, so they cannot start on empty volumes; make the quorum dynamic first with `migrate <stack> quorum`",
    ],
    [
      areVoters && coordination.emptyVoters.length > 0,
      `coordination.emptyVoters lists ${coordination.emptyVoters.join(", ")}, so an empty node may start a new metadata log; remove that setting and run \`up\` first`,
    ],
    [
      areVoters && kafka.replicas === 2,
      "a quorum of two combined nodes stops if either is down; add a third node first",
    ],
    [
      grows,
      "a size in kafka.storage is larger than the deployed size; keep the deployed size for now, and raise it with `up` afterwards",
    ],
    [
      storage.class === null && kafka.storage.class !== null,
      "kafka.storage.class is null, which matches the old claims too; set it to the name of the default StorageClass",
    ],
  ];
  return reasons.filter(([isSo]) => isSo).map(([, reason]) => reason);
}

function expectOutcome<Outcome extends VolumeReplacementReport["outcome"]>(
  report: VolumeReplacementReport,
  outcome: Outcome,
) {
  if (report.outcome === "refused") throw new VolumeChangeRejectedError(report.reasons);
  if (report.outcome !== outcome) throw new Error(`The agent answered ${report.outcome}, expected ${outcome}.`);
  return report as Extract<VolumeReplacementReport, { outcome: Outcome }>;
}

function formatVolumePlan(
  plan: Extract<VolumeReplacementReport, { outcome: "planned" }>,
  wanted: DesiredBrokerVolumes,
): string {
  const { claims, bytes: copied, fewestReplicas } = plan;
  const sizes = Object.entries(wanted.sizes).map(([volume, size]) => `${volume} ${size}`);
  return [
    `These claims will be deleted and replaced with new claims, one broker at a time (${sizes.join(", ")}, class ${wanted.class ?? "default"}):`,
    ...claims.map(({ name, size, class: of }) => `  ${name} (${size}, class ${of ?? "none"})`),
    `Kafka replicates ${formatBytes(copied)} to the new volumes, without a throttle.`,
    ...(fewestReplicas === 2
      ? ["! Partitions with replication factor 2 have only one replica during the replacement."]
      : []),
    ...(claims.some(({ name }) => name.startsWith("logs-"))
      ? ["! Log files, including the audit log, are not copied."]
      : []),
  ].join("\n");
}

const restartsPods = ({ restarts: { nodeSets, ksqldb, later } }: PlatformPlan): boolean =>
  nodeSets.some(({ restart }) => restart) || ksqldb.length + later.length > 0;

/** It asks first, because a dry run must end before anything changes. */
async function endLeftOverPause({ pause, confirm }: VolumeReplacementContext): Promise<void> {
  if (!(await pause.isLeftOver())) return;
  await confirm("The migration has finished, but an interrupted run has left the stack paused. Resume it?");
  await pause.end();
}

/**
 * Replaces the brokers' volumes.
 * @returns the claims that were due for replacement, or none if it followed an earlier command's Job
 */
export async function replaceBrokerVolumes(change: VolumeReplacementContext): Promise<readonly string[]> {
  const { applied, settings, cluster, say } = change;
  const refuse = (reasons: readonly string[]) => {
    if (reasons.length > 0) throw new VolumeChangeRejectedError(reasons);
  };
  refuse(findBlockers(applied, settings));
  const { storage } = settings.kafka;
  const wanted: DesiredBrokerVolumes = {
    set: applied.names.brokers,
    replicas: applied.kafka.replicas,
    votes: applied.controllers.mode === "combined",
    class: storage.class,
    sizes: Object.fromEntries(listVolumeSizes(storage)),
    guardFree: settings.kafka.diskGuard?.free ?? null,
  };
  const replacing = { ...wanted, action: "replace" } as const;
  if (await cluster.isRunning(replacing)) {
    say("A Job is already replacing the volumes. Following its log:");
    expectOutcome(await cluster.run(replacing), "done");
    await endLeftOverPause(change);
    return [];
  }

  // Every check that can reject the change runs before the StatefulSet is deleted.
  if (storage.class && !(await cluster.hasClass(storage.class)))
    refuse([`kafka.storage.class: found ${JSON.stringify(storage.class)}, expected a StorageClass of the cluster`]);
  const previewed = await change.preview();
  const { platformPlans = [] } = previewed;
  const changes = platformPlans
    .flatMap((platform) => platform.settings)
    .filter(({ path, isReverted }) => path !== "allowUnsafe" && !isReverted);
  const others = changes.filter(({ path }) => !path.startsWith("kafka.storage.")).map(formatChangedSetting);
  refuse(others.map((line) => `the stack file also changes ${line}; deploy that change separately with \`up\``));
  // The deployment would drain and remove such pods while the StatefulSet is missing.
  const scaledUp = platformPlans.flatMap(({ restarts }) => restarts.nodeSets).filter(({ scaledUpTo }) => scaledUpTo);
  refuse(
    scaledUp.map(
      ({ name, scaledUpTo, replicas: [deployed] }) =>
        `StatefulSet ${name} was scaled up by hand: found ${scaledUpTo} pods, expected ${deployed}; first deploy with \`up\` and the deployed kafka.storage`,
    ),
  );
  // An interrupted deployment may have raised a retention, for example, which this deployment would lower again.
  const { lostData, revokedAccess } = toRemovalLines(...platformPlans);
  refuse(
    [...lostData, ...revokedAccess].map(
      (line) =>
        `the deployment would also cause "${line}"; first confirm that with \`up\` and the deployed kafka.storage`,
    ),
  );
  const plan = expectOutcome(await cluster.run({ ...wanted, action: "check" }), "planned");
  const set = await cluster.readSet();
  const isDue = plan.claims.length > 0 || changes.length > 0 || set === undefined;
  if (!isDue) {
    await endLeftOverPause(change);
    return [];
  }

  const isOutdated = !claimTemplatesMatch(set?.spec?.volumeClaimTemplates ?? [], wanted);
  if (isOutdated && set) refuse(findTemplateEditBlockers(set, settings));
  const deploys = isOutdated || changes.length > 0;
  // A new release or an interrupted deployment restarts pods although no setting changes.
  const restarts = deploys && platformPlans.some(restartsPods);
  if (isOutdated)
    say(`StatefulSet ${wanted.set} is recreated with new claim templates.${restarts ? "" : " Its pods keep running."}`);
  if (restarts) say(["The deployment also restarts pods:", ...previewed.restartPlan].join("\n  "));
  if (plan.claims.length > 0) say(formatVolumePlan(plan, wanted));
  await change.confirm("Replace the brokers' volumes like this?");
  // The deployment would notice a change too, but only after the StatefulSet has been deleted.
  const current = await change.preview();
  const differs = diffFingerprints(previewed.fingerprint ?? "", current.fingerprint ?? "");
  if (differs.length > 0) throw new NotApprovedError(current.stack, differs, current);
  // The repair would recreate the old StatefulSet, and a commit could restart brokers while one has an empty volume.
  await change.pause.during(async () => {
    if (isOutdated) await cluster.orphanPods();
    if (deploys)
      await change.up(previewed).catch((error: unknown) => {
        say(`! No claim was deleted, but StatefulSet ${wanted.set} may be missing. Run the same command again soon.`);
        throw error;
      });
    if (plan.claims.length > 0) {
      say("If you press Ctrl-C, the Job keeps running. To follow it again, run the same command.");
      expectOutcome(await cluster.run(replacing), "done");
    }
  });
  return plan.claims.map(({ name }) => name);
}

const OVERRIDDEN_RULES = ["volume-shrunk", "storage-class-changed"];

/**
 * Runs {@link replaceBrokerVolumes} for a stack through the Pulumi engine. The rule overrides are written to a copy of
 * the stack file.
 * @param up runs the deployment, so that the caller can show progress
 */
export async function replaceStackVolumes(
  stack: string,
  engine: EngineOptions,
  dialogue: UserPrompts,
  up = (options: operations.UpOptions): Promise<unknown> => operations.up(stack, options),
): Promise<readonly string[]> {
  const { settings, access } = resolveStackAccess(stack, engine);
  const values = parseAppliedOutput((await operations.outputs(stack, engine))["appliedShape"]);
  if (values === undefined)
    throw new Error(`Stack "${stack}" has never been deployed. Its first deployment can use any volumes.`);
  const applied = restoreAppliedSettings(values, settings);
  if (applied instanceof Error) throw applied;
  const until = new Date(Date.now() + DAY_MS).toISOString().slice(0, 10);
  const allowUnsafe = [
    ...settings.allowUnsafe,
    ...OVERRIDDEN_RULES.map((rule) => ({ rule, reason: "next volumes", until })),
  ];
  const target = { stack, access, namespace: applied.namespace.name, say: dialogue.say };
  // The brokers must not be left without a StatefulSet until the next maintenance window.
  const options = { ...engine, whilePaused: true, now: true };
  return withOverriddenSettings(stack, requireStackFile(stack, engine.configFile), { allowUnsafe }, (configFile) =>
    replaceBrokerVolumes({
      ...dialogue,
      applied,
      settings,
      cluster: createVolumeReplacementClient(access, { ...applied, kubernetes: settings.kubernetes }, dialogue.say),
      pause: createCommandPause(target, "migrate volumes", engine.target),
      preview: () => operations.preview(stack, { ...options, configFile }),
      up: (plan) => up({ ...options, configFile, plan, refresh: true }),
    }),
  );
}
