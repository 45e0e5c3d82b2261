/**
 * `npm run deploy -- next <stack> volumes`: moves the brokers to the smaller volumes, or the StorageClass, that the stack file names.
 * It keeps no record of its own. What is left to do follows from the applied settings, the StatefulSet and the claims, so the same
 * command goes on wherever an earlier one has ended.
 */

import { makesWanted, type VolumesReport, type WantedVolumes } from "../../components/newVolumes/order.ts";
import { bytes } from "../../components/rule.ts";
import type { Settings } from "../../components/settings.ts";
import { volumes } from "../../components/shared/statefulSets.ts";
import { isDynamic } from "../../kafka/quorum.ts";
import { DAY, humanBytes } from "../../kafka/values/units.ts";
import { type AppliedSettings, settingsBefore } from "../../stacks/lastUp/appliedSettings.ts";
import { readApplied } from "../../stacks/lastUp/read.ts";
import { type VolumesCluster, volumesCluster } from "../cluster/newVolumes.ts";
import { stackAccess } from "../cluster/stackAccess.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";
import * as operations from "../engine/operations.ts";
import type { OperationResult } from "../engine/results.ts";
import { withSettings } from "./whatIf.ts";

/** No claim was deleted for what it names. */
export class VolumesRefusedError extends Error {
  constructor(reasons: readonly string[]) {
    super(["The brokers can't get new volumes now:", ...reasons].join("\n  "));
  }
}

export interface Dialogue {
  readonly say: (line: string) => void;
  /** Throws unless the answer is yes. */
  readonly confirm: (question: string) => Promise<void>;
}

export interface VolumesChange extends Dialogue {
  readonly applied: AppliedSettings;
  readonly settings: Settings;
  readonly cluster: VolumesCluster;
  /** Of the stack file, with the rules allowed that refuse other volumes. */
  readonly preview: () => Promise<Pick<OperationResult, "settingsPlan">>;
  /** The same, after a refresh. */
  readonly up: () => Promise<unknown>;
}

const RUNBOOK = "docs/runbooks/volumes.md has the steps by hand";

/** What the settings alone say against it. */
function refusals(applied: AppliedSettings, { kafka: { storage } }: Settings): string[] {
  const { coordination, controllers, kafka } = applied;
  const votes = controllers.mode === "combined";
  const before = new Map(volumes(kafka.storage));
  const grows = volumes(storage).some(([volume, size]) => bytes(size) > bytes(before.get(volume) ?? size));
  const reasons: readonly (readonly [isSo: boolean, reason: string])[] = [
    [kafka.replicas < 2, "a single broker has no other replica to copy from; mirror it to a new stack"],
    [coordination.mode !== "kraft", `the brokers run on ZooKeeper; ${RUNBOOK}`],
    [
      controllers.joining === true,
      "dedicated controllers are taking over; finish that first: next <stack> controllers",
    ],
    [
      coordination.mode === "kraft" && votes && !isDynamic(applied),
      "the brokers are voters of a static quorum, which can't start empty; make it dynamic first: next <stack> quorum",
    ],
    [
      votes && coordination.emptyVoters.length > 0,
      `coordination.emptyVoters names ${coordination.emptyVoters.join(", ")}, so an empty node may start a new metadata log; take it out by an \`up\` first`,
    ],
    [votes && kafka.replicas === 2, "the quorum of two combined nodes needs both; add a third one first"],
    [
      grows,
      "kafka.storage has a larger size than was applied; keep the size for now, and raise it by an `up` afterwards",
    ],
    [
      storage.class === null && kafka.storage.class !== null,
      "kafka.storage.class is null, which any claim would match; name the default class",
    ],
  ];
  return reasons.filter(([isSo]) => isSo).map(([, reason]) => reason);
}

function accepted<Outcome extends VolumesReport["outcome"]>(report: VolumesReport, outcome: Outcome) {
  if (report.outcome === "refused") throw new VolumesRefusedError(report.reasons);
  if (report.outcome !== outcome) throw new Error(`The agent answered ${report.outcome}, expected ${outcome}.`);
  return report as Extract<VolumesReport, { outcome: Outcome }>;
}

function planText(plan: Extract<VolumesReport, { outcome: "planned" }>, wanted: WantedVolumes): string {
  const { claims, bytes: copied, fewestReplicas } = plan;
  const sizes = Object.entries(wanted.sizes).map(([volume, size]) => `${volume} ${size}`);
  return [
    `These claims are deleted, one broker at a time, for new ones (${sizes.join(", ")}, class ${wanted.class ?? "default"}):`,
    ...claims.map(({ name, size, class: of }) => `  ${name} (${size}, class ${of ?? "none"})`),
    `Kafka replicates ${humanBytes(copied)} to them, without a throttle.`,
    ...(fewestReplicas === 2 ? ["! Partitions with replication factor 2 have a single replica meanwhile."] : []),
    ...(claims.some(({ name }) => name.startsWith("logs-"))
      ? ["! Log files are not copied, nor is the audit log."]
      : []),
  ].join("\n");
}

/** @returns the claims that it set out to replace; none where it has followed the Job of an earlier command */
export async function changeVolumes(change: VolumesChange): Promise<readonly string[]> {
  const { applied, settings, cluster, say } = change;
  const refuse = (reasons: readonly string[]) => {
    if (reasons.length > 0) throw new VolumesRefusedError(reasons);
  };
  refuse(refusals(applied, settings));
  const { storage } = settings.kafka;
  const wanted: WantedVolumes = {
    set: applied.names.brokers,
    replicas: applied.kafka.replicas,
    votes: applied.controllers.mode === "combined",
    class: storage.class,
    sizes: Object.fromEntries(volumes(storage)),
    guardFree: settings.kafka.diskGuard?.free ?? null,
  };
  const replacing = { ...wanted, action: "replace" } as const;
  if (await cluster.isRunning(replacing)) {
    say("A Job is replacing the volumes already:");
    accepted(await cluster.run(replacing), "done");
    return [];
  }

  // All that can refuse comes before the StatefulSet is deleted.
  if (storage.class && !(await cluster.hasClass(storage.class)))
    refuse([`kafka.storage.class: found ${JSON.stringify(storage.class)}, expected a StorageClass of the cluster`]);
  const { settingsPlan = [] } = await change.preview();
  const changes = settingsPlan.filter((line) => !line.startsWith("allowUnsafe:"));
  const others = changes.filter((line) => !line.startsWith("kafka.storage."));
  refuse(others.map((line) => `the stack file also changes ${line}; apply that by an \`up\` of its own`));
  const plan = accepted(await cluster.run({ ...wanted, action: "check" }), "planned");
  const set = await cluster.readSet();
  const isDue = plan.claims.length > 0 || changes.length > 0 || set === undefined;
  if (!isDue) return [];

  const isOutdated = !makesWanted(set?.spec?.volumeClaimTemplates ?? [], wanted);
  if (isOutdated) say(`StatefulSet ${wanted.set} is made anew with other claim templates; its pods keep running.`);
  if (plan.claims.length > 0) say(planText(plan, wanted));
  await change.confirm("Replace the brokers' volumes like this?");
  if (isOutdated) await cluster.orphanPods();
  if (isOutdated || changes.length > 0)
    await change.up().catch((error: unknown) => {
      say(`! No claim was deleted, but StatefulSet ${wanted.set} may be missing. Run the same command again soon.`);
      throw error;
    });
  if (plan.claims.length > 0) {
    say("Ctrl-C leaves the Job running; the same command follows it again.");
    accepted(await cluster.run(replacing), "done");
  }
  return plan.claims.map(({ name }) => name);
}

const ALLOWED = ["volume-shrunk", "storage-class-changed"];

/**
 * The same for a stack, by its engine. The rules are allowed in a copy of the stack file.
 * @param up runs the engine's `up`, with whatever progress the caller shows
 */
export async function nextVolumes(
  stack: string,
  engine: EngineOptions,
  dialogue: Dialogue,
  up = (options: operations.UpOptions): Promise<unknown> => operations.up(stack, options),
): Promise<readonly string[]> {
  const { settings, access } = stackAccess(stack, engine);
  const values = readApplied((await operations.outputs(stack, engine))["appliedShape"]);
  if (values === undefined)
    throw new Error(`Stack "${stack}" was never brought up: its first \`up\` may take any volumes.`);
  const applied = settingsBefore(values, settings);
  if (applied instanceof Error) throw applied;
  const until = new Date(Date.now() + DAY).toISOString().slice(0, 10);
  const allowUnsafe = [...settings.allowUnsafe, ...ALLOWED.map((rule) => ({ rule, reason: "next volumes", until }))];
  return withSettings(stack, settingsFile(stack, engine.configFile), { allowUnsafe }, (configFile) =>
    changeVolumes({
      ...dialogue,
      applied,
      settings,
      cluster: volumesCluster(access, { ...applied, kubernetes: settings.kubernetes }, dialogue.say),
      preview: () => operations.preview(stack, { ...engine, configFile }),
      up: () => up({ ...engine, configFile, refresh: true }),
    }),
  );
}
