/** Which layers a stack has: defaults ← preset ← the preset's environment ← stack file ← `--set` ← files of teams (teamLayers.ts). */

import { DEFAULTS } from "../../components/defaults.ts";
import { isTree, type Tree, valueAt, withValue } from "../../components/shared/settings/path.ts";
import { type Environment, PRESETS, type PresetName, type PresetPart } from "../presets/index.ts";
import { type Layer, mergeAll, mergeLayers } from "./merge.ts";
import { parseSetPath } from "./setPath.ts";

/** What `--set` says: path as written → value. In pairs a path may come again, and each builds on those before it. */
export type SetValues = Readonly<Record<string, unknown>> | readonly (readonly [path: string, value: unknown])[];

const LIST = Object.keys(PRESETS) as PresetName[];

/** Whether somebody wrote the layer for this stack; the others are a part of the program. */
export const isOwn = ({ name, ofTeam }: Layer): boolean => name === "stack file" || name === "--set" || ofTeam === true;

/**
 * The layers of a stack.
 * @param stackFile what the stack's own file says
 */
export function layersOf(stackFile: Tree, set: SetValues = []): Layer[] {
  const own: Layer[] = [{ name: "stack file", tree: said(stackFile) }];
  const defaults: Layer = { name: "defaults", tree: DEFAULTS };
  // A preset or a mode may itself come from --set, and neither has a name with dots in it.
  const early = mergeAll([defaults, ...own, ...setLayers(set, {})]);
  const name = LIST.find((preset) => preset === early["preset"]) ?? "none";
  const preset = PRESETS[name];
  const environment = (["dev", "staging", "prod"] as const).find((env) => env === early["environment"]) ?? "dev";
  const parts = (mode?: unknown) =>
    presetLayers(name, environment, preset.base, preset.environments[environment], mode);
  const mode = valueAt(mergeAll([defaults, ...parts(), ...own, ...setLayers(set, {})]), ["coordination", "mode"]);
  const below = [defaults, ...parts(mode), ...own];
  return Object.keys(set).length === 0 ? below : [...below, ...setLayers(set, mergeLayers(below))];
}

function presetLayers(
  name: PresetName,
  environment: Environment,
  base: PresetPart,
  specific: PresetPart,
  mode: unknown,
): Layer[] {
  const layersOfPart = (label: string, part: PresetPart): Layer[] => {
    const layers: Layer[] = [{ name: `preset ${label}`, tree: part.always }];
    const more = mode === "kraft" ? part.kraft : mode === "zookeeper" ? part.zookeeper : undefined;
    if (more) layers.push({ name: `preset ${label} (${String(mode)})`, tree: more });
    return layers;
  };
  return [...layersOfPart(name, base), ...layersOfPart(`${name}/${environment}`, specific)];
}

/** What the file says: an empty top-level value is the project's default, which only stands for "not said". */
function said(stackFile: Tree): Tree {
  const empty = (value: unknown) =>
    value === "" || (Array.isArray(value) && value.length === 0) || (isTree(value) && Object.keys(value).length === 0);
  return Object.fromEntries(Object.entries(stackFile).filter(([, value]) => !empty(value)));
}

/** One layer each, so that a mapping adds to what stands before it, as everywhere else. */
function setLayers(set: SetValues, below: Tree): Layer[] {
  const pairs = Array.isArray(set) ? (set as readonly (readonly [string, unknown])[]) : Object.entries(set);
  return pairs.map(([path, value]) => ({ name: "--set", tree: withValue({}, parseSetPath(path, below), value) }));
}
