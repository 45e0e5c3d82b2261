/** The stacks that are tested as a whole, such as this project's three stacks and each preset's production stack. */

import type { RenderedManifest } from "../../../cli/render/manifests.ts";
import type { Settings } from "../../../components/settings.ts";
import { type PlatformOutputs, registerPlatform } from "../../../stacks/platform.ts";
import { PRESETS_BY_NAME, type PresetName } from "../../../stacks/presets/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readStackFileSettings } from "../../../stacks/settings/files/stackFile.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { ALL_COMPONENTS_ENABLED } from "../settings/allComponents.ts";
import { BROKER_POOLS } from "../settings/brokerPools.ts";
import { SEVERAL_LISTENERS } from "../settings/severalListeners.ts";
import { type Recording, type RecordOptions, recordProgram } from "./record.ts";
import { recordedManifests } from "./recordedManifests.ts";

export interface NamedStack {
  readonly title: string;
  readonly settings: () => Settings;
}
export interface GoldenStack extends NamedStack {
  /** The name of the golden file, without its folder. */
  readonly file: string;
}

/** The date is arbitrary, as long as no rule override expires on it. */
const TODAY = "2026-11-21";

const presets = Object.keys(PRESETS_BY_NAME).filter((name): name is PresetName => name !== "none");

const ofProject = ["dev", "staging", "prod"].map((stack) => ({
  title: `stack ${stack}`,
  file: `${stack}.yaml`,
  settings: once(() => loadSettings(readStackFileSettings(PROJECT_ROOT, stack), { today: TODAY }).settings),
}));

/** The VoiceCore preset as it is used for new clusters. */
const onKraft: GoldenStack = {
  title: "preset voicecore on KRaft, prod",
  file: "voicecore-kraft-prod.yaml",
  settings: once(
    () =>
      loadSettings(
        { preset: "voicecore", environment: "prod", coordination: { mode: "kraft" } },
        {
          today: TODAY,
        },
      ).settings,
  ),
};

const ofPreset = (preset: PresetName, environment: Settings["environment"]) => ({
  title: `preset ${preset}, ${environment}`,
  file: `${preset}-${environment}.yaml`,
  settings: once(() => loadSettings({ preset, environment }, { today: TODAY }).settings),
});

/** Enables all components, including those that no preset uses. */
export const ALL_COMPONENTS_STACK: GoldenStack = {
  title: "a stack with all parts",
  file: "all-parts.yaml",
  settings: once(() => loadSettings(ALL_COMPONENTS_ENABLED, { today: TODAY }).settings),
};

/** The other stacks show the pods of running stacks. This one has the values that a first deployment on OpenShift chooses. */
const NEW_ON_OPENSHIFT: GoldenStack = {
  title: "a new production stack on OpenShift",
  file: "new-openshift-prod.yaml",
  settings: once(
    () =>
      loadSettings(readStackFileSettings(PROJECT_ROOT, "prod"), {
        today: TODAY,
        set: { podDefaults: 2, "namespace.podUser": "assigned", "repair.enabled": true },
      }).settings,
  ),
};

export const SEVERAL_LISTENERS_STACK: GoldenStack = {
  title: "a stack with several listeners",
  file: "several-listeners.yaml",
  settings: once(() => loadSettings(SEVERAL_LISTENERS, { today: TODAY }).settings),
};

const BROKER_POOLS_STACK: GoldenStack = {
  title: "a stack with broker pools",
  file: "broker-pools.yaml",
  settings: once(() => loadSettings(BROKER_POOLS, { today: TODAY }).settings),
};

export const GOLDEN_STACKS: readonly GoldenStack[] = [
  ...ofProject,
  ...presets.map((preset) => ofPreset(preset, "prod")),
  onKraft,
  NEW_ON_OPENSHIFT,
  SEVERAL_LISTENERS_STACK,
  BROKER_POOLS_STACK,
];

/** Every stack file, and every preset in every environment. */
export const ALL_STACKS: readonly GoldenStack[] = [
  ...GOLDEN_STACKS,
  ...presets.flatMap((preset) => [ofPreset(preset, "dev"), ofPreset(preset, "staging")]),
];

/** Stubs for the in-cluster programs, because the real bundles change with every edit of their sources. */
export const STUB_PROGRAMS = {
  agent: { code: "// the agent's program", digest: "0".repeat(64) },
  sidecar: { code: "// the sidecar's program" },
  fetcher: { code: "// what fetches plugins" },
  reporter: Buffer.from("the reporter's jar").toString("base64"),
};

const recordings = new WeakMap<NamedStack, Promise<Recording<PlatformOutputs>>>();

/** Runs a stack under mocks. Without options, all tests share one recording, so they must not modify it. */
export function recordedStack(stack: NamedStack, options?: RecordOptions): Promise<Recording<PlatformOutputs>> {
  if (options !== undefined) return recordAnew(stack, options);
  const recording = recordings.get(stack) ?? recordAnew(stack, {});
  recordings.set(stack, recording);
  return recording;
}

function recordAnew(stack: NamedStack, options: RecordOptions): Promise<Recording<PlatformOutputs>> {
  const settings = stack.settings();
  return recordProgram(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS), {
    stack: settings.environment,
    ...options,
  });
}

/** Returns the Kubernetes objects of a stack. */
export async function renderedManifests(stack: GoldenStack): Promise<RenderedManifest[]> {
  return recordedManifests((await recordedStack(stack)).resources);
}

function once<T>(make: () => T): () => T {
  let made: { value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}
