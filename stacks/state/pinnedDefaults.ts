/**
 * Keeps a stack on its Kafka release line and its kind of quorum if the stack file specifies neither. A new default
 * must not change a running stack, so only new stacks get it.
 */

import type { Settings } from "../../components/settings.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import type { QuorumKind } from "../../kafka/quorum.ts";
import { defaultKafkaVersion, findKafkaVersionInfo } from "../../kafka/versions.ts";
import { buildSettingsLayers } from "../settings/layers.ts";
import { parseSettingsLayers } from "../settings/parse.ts";
import { type AppliedSettingsByPath, readAppliedValue } from "./appliedSettings.ts";
import type { RolloutRecord } from "./formats.ts";

/**
 * Returns the setting overrides that keep a stack on the Kafka release line (major and minor version) that it was last
 * deployed with. Patch releases of that line are adopted automatically. Moving to another line takes several steps (see
 * the rule `upgrade-in-one-step`), so the user must start it by setting `kafka.version`.
 * @param applied undefined for a stack that was never deployed
 */
export function pinKafkaReleaseLine(
  stackFile: JsonObject,
  applied: AppliedSettingsByPath | undefined,
): Readonly<Record<string, string>> {
  const running = String(readAppliedValue(applied, "kafka.version"));
  const { kafka, coordination } = parseSettingsLayers(buildSettingsLayers(stackFile)).parsed;
  const facts = findKafkaVersionInfo(running);
  const supportsMode = facts?.coordination.includes(coordination.mode) === true;
  if (kafka.version !== undefined || !supportsMode) return {};
  return findKafkaVersionInfo(defaultKafkaVersion(coordination.mode))?.line === facts.line
    ? {}
    : { "kafka.version": running };
}

const withQuorumKind = (settings: Settings, quorum: QuorumKind | null): Settings =>
  settings.coordination.quorum === quorum
    ? settings
    : { ...settings, coordination: { ...settings.coordination, quorum } };

/**
 * Keeps the kind of quorum that the stack was last deployed with, if the settings specify none.
 * @param applied undefined for a stack that was never deployed
 */
export const keepAppliedQuorumKind = (settings: Settings, applied: AppliedSettingsByPath | undefined): Settings =>
  withQuorumKind(
    settings,
    settings.coordination.quorum ?? (readAppliedValue(applied, "coordination.quorum") as QuorumKind | null),
  );

/**
 * Gives a new stack a dynamic quorum, unless its settings, its Kafka release or its existing volumes rule that out.
 * @param volumesKind the kind of quorum that the existing volumes were formatted for, if there are any
 * @param unfinishedRecord the record of an unfinished first deployment, in which an older release may have started a
 * static quorum
 */
export function chooseInitialQuorumKind(
  settings: Settings,
  volumesKind: QuorumKind | undefined,
  unfinishedRecord: RolloutRecord | undefined,
): Settings {
  const { coordination, kafka } = settings;
  if (unfinishedRecord !== undefined && unfinishedRecord.firstVoters === undefined) return settings;
  const supportsDynamic = coordination.mode === "kraft" && findKafkaVersionInfo(kafka.version)?.dynamicQuorum === true;
  if (coordination.quorum !== null || !supportsDynamic || volumesKind === "static") return settings;
  return withQuorumKind(settings, "dynamic");
}
