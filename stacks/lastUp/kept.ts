/**
 * What a stack keeps though its file names none: the line of Kafka releases and the kind of quorum that it runs with. A new default is no
 * reason to change them; a new stack gets the newest.
 */

import type { Settings } from "../../components/settings.ts";
import type { Tree } from "../../components/shared/settings/path.ts";
import type { QuorumKind } from "../../kafka/quorum.ts";
import { defaultVersion, versionFacts } from "../../kafka/versions.ts";
import { layersOf } from "../settings/layers.ts";
import { parseLayers } from "../settings/parse.ts";
import { type AppliedValues, appliedValue } from "./appliedSettings.ts";
import type { RolloutRecord } from "./read.ts";

/**
 * What to set beside a stack file, for the stack to stay on the line that it was last brought up with. Another line is an upgrade in
 * steps of its own (`upgrade-in-one-step`), which only `kafka.version` begins; a patch of the same line comes by itself.
 * @param applied undefined for a stack that was never brought up
 */
export function keepLine(stackFile: Tree, applied: AppliedValues | undefined): Readonly<Record<string, string>> {
  const running = String(appliedValue(applied, "kafka.version"));
  const { kafka, coordination } = parseLayers(layersOf(stackFile)).parsed;
  const facts = versionFacts(running);
  const fits = facts?.coordination.includes(coordination.mode) === true;
  if (kafka.version !== undefined || !fits) return {};
  return versionFacts(defaultVersion(coordination.mode))?.line === facts.line ? {} : { "kafka.version": running };
}

const withKind = (settings: Settings, quorum: QuorumKind | null): Settings =>
  settings.coordination.quorum === quorum
    ? settings
    : { ...settings, coordination: { ...settings.coordination, quorum } };

/** @param applied undefined for a stack that was never brought up */
export const keepKind = (settings: Settings, applied: AppliedValues | undefined): Settings =>
  withKind(
    settings,
    settings.coordination.quorum ?? (appliedValue(applied, "coordination.quorum") as QuorumKind | null),
  );

/**
 * @param ofVolumes the kind that volumes of before are of, where there are any
 * @param begun record of a first `up` that did not finish: an older program has begun a static quorum
 */
export function newKind(
  settings: Settings,
  ofVolumes: QuorumKind | undefined,
  begun: RolloutRecord | undefined,
): Settings {
  const { coordination, kafka } = settings;
  if (begun !== undefined && begun.firstVoters === undefined) return settings;
  const canBe = coordination.mode === "kraft" && versionFacts(kafka.version)?.dynamicQuorum === true;
  if (coordination.quorum !== null || !canBe || ofVolumes === "static") return settings;
  return withKind(settings, "dynamic");
}
