/** Runs the decision about maintenance windows on states and pods that are built without a cluster. */
import assert from "node:assert/strict";
import { describePodSets } from "../../../components/podTemplates.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { holdRestarts, type WaitingChange, type WindowDecision } from "../../../stacks/maintenance/hold.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { flattenAppliedSettings, settingsDigest } from "../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../stacks/state/interrupted.ts";
import type { LiveKubernetesObject } from "../../../stacks/state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../../../stacks/state/read.ts";
import { podTemplateDigests } from "../../../stacks/state/restartPlan.ts";
import { deployed } from "../settings/deployments.ts";
import { loadTestSettings } from "../settings/load.ts";

export const [CLOSED, OPEN] = [new Date("2026-11-21T12:00Z"), new Date("2026-11-24T01:30Z")];
export const TUESDAY_NIGHT = {
  maintenance: { timeZone: "Europe/Berlin", windows: [{ days: ["Tue"], from: "02:00", to: "04:00" }] },
} satisfies SettingsInput;

export const merge = (...inputs: readonly SettingsInput[]): SettingsInput =>
  inputs.reduce((all, input) => deepMergeSettings(all, input));

/** The engine sorts the keys of what it stores. */
const stored = (previous: PreviousUpdate): PreviousUpdate => ({
  ...previous,
  applied: Object.fromEntries(Object.entries(previous.applied ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))),
});

export const running = (input: SettingsInput): PreviousUpdate => stored(deployed(input));

/** Returns the state after the deployment of a decision. */
export function after(previous: PreviousUpdate, { settings, waiting }: WindowDecision): PreviousUpdate {
  const record = { ...createRolloutRecord(settings, previous), settings: settingsDigest(settings) };
  return stored({
    record,
    stepsFinished: record.number,
    applied: flattenAppliedSettings(settings),
    podTemplates: podTemplateDigests(settings),
    ...(waiting && { pending: waiting.change.lines }),
  });
}

export const hold = (
  previous: PreviousUpdate,
  input: SettingsInput,
  live: readonly LiveKubernetesObject[] = [],
  now = CLOSED,
): Promise<WindowDecision> =>
  holdRestarts(previous, loadTestSettings(input), {
    now,
    used: undefined,
    listLiveObjects: () => Promise.resolve(live),
  });

/** Like {@link hold}, but fails unless something waits. */
export async function held(...args: Parameters<typeof hold>): Promise<WindowDecision & { waiting: WaitingChange }> {
  const decision = await hold(...args);
  return { ...decision, waiting: decision.waiting ?? assert.fail("nothing waits") };
}

export const assertRefused = (deployment: Promise<unknown>, rule: string, text = /./): Promise<void> =>
  assert.rejects(deployment, (error) => {
    assert.ok(error instanceof SettingsError, String(error));
    assert.ok(
      error.problems.some((problem) => problem.rule === rule),
      error.message,
    );
    assert.match(error.message.replace(/\s+/g, " "), text);
    return true;
  });

interface PodState {
  /** The settings of the StatefulSets. By default they are those of the pods. */
  readonly templates?: Settings;
  /** How many pods of each StatefulSet have its template, if that differs from the template of the others. */
  readonly restarted?: number;
  readonly unready?: number;
}

/** Returns the nodes' StatefulSets, and pods that were created from the settings. */
export function liveNodes(
  ofPods: Settings,
  { templates = ofPods, restarted = 0, unready = 0 }: PodState = {},
): LiveKubernetesObject[] {
  return describePodSets(ofPods).flatMap((old) => {
    const { name, replicas } = old;
    const latest = describePodSets(templates).find((set) => set.name === name) ?? old;
    const updatedReplicas = latest.digest === old.digest ? replicas : Math.min(restarted, replicas);
    const pods = Array.from({ length: replicas }, (_, ordinal) => {
      const { template, digest } = ordinal < updatedReplicas ? latest : old;
      const { metadata, ...rest } = template as { metadata: { labels: object } };
      const labels = { ...metadata.labels, "controller-revision-hash": digest };
      return { kind: "Pod", ...rest, metadata: { ...metadata, labels, name: `${name}-${ordinal}` } };
    });
    const readyReplicas = replicas - unready;
    const set = {
      kind: "StatefulSet",
      metadata: { name, generation: 1 },
      spec: { replicas, template: latest.template },
      status: { observedGeneration: 1, replicas, readyReplicas, updatedReplicas, updateRevision: latest.digest },
    };
    return [set, ...pods];
  });
}
