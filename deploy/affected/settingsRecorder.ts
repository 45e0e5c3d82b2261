/**
 * Reads the previous and the planned settings from a preview's engine events. These are the settings that the program
 * resolved, so they include the teams' files and the values that a running stack keeps.
 */
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { AppliedSettingsByPath } from "../../stacks/state/appliedSettings.ts";
import {
  parseAppliedOutput,
  parseFinishedUpdateRecord,
  parseRolloutRecord,
  ROLLOUT_STASH_NAME,
} from "../../stacks/state/formats.ts";
import { isFinishedStashUrn, type PreviousUpdate } from "../../stacks/state/read.ts";

export interface PlannedSettings {
  readonly previous: PreviousUpdate & { readonly applied: AppliedSettingsByPath };
  readonly next: AppliedSettingsByPath;
}

export interface SettingsRecorder {
  readonly onEvent: (event: EngineEvent) => void;
  /** Returns undefined if no deployment of the stack has finished. */
  readonly settings: () => PlannedSettings | undefined;
}

interface ResourceState {
  readonly inputs?: { readonly input?: unknown };
  readonly outputs?: { readonly appliedShape?: unknown };
}

export function createSettingsRecorder(): SettingsRecorder {
  let [finished, planned, rollout, appliedShape]: unknown[] = [];
  return {
    onEvent: ({ resourcePreEvent, resOutputsEvent }) => {
      const metadata = (resourcePreEvent ?? resOutputsEvent)?.metadata;
      if (metadata === undefined) return;
      const [old, next] = [metadata.old, metadata.new] as (ResourceState | undefined)[];
      if (metadata.type === "pulumi:pulumi:Stack") appliedShape ??= old?.outputs?.appliedShape;
      if (resourcePreEvent === undefined) return;
      if (isFinishedStashUrn(metadata.urn)) [finished, planned] = [old?.inputs?.input, next?.inputs?.input];
      if (metadata.urn.endsWith(`::pulumi:index:Stash::${ROLLOUT_STASH_NAME}`)) rollout = old?.inputs?.input;
    },
    settings: () => {
      const last = parseFinishedUpdateRecord(finished);
      // The first two releases stored the settings only in this output.
      const applied = last?.settings ?? parseAppliedOutput(appliedShape);
      const next = parseFinishedUpdateRecord(planned)?.settings;
      if (applied === undefined || next === undefined) return undefined;
      const record = last && parseRolloutRecord(rollout as Parameters<typeof parseRolloutRecord>[0]);
      return { previous: { applied, record, stepsFinished: last?.number }, next };
    },
  };
}
