/** The way from what a stack file says to settings that the program can use, or to every reason why it cannot. */

import type { SettingsInput } from "../../components/schema.ts";
import { resolvedTree, type Settings } from "../../components/settings.ts";
import { formatPath, leaves, type Tree, valueAt } from "../../components/shared/settings/path.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { NOTHING_DECLARED } from "../../components/teams/resolve.ts";
import { isOwn, layersOf, type SetValues } from "./layers.ts";
import { type Layer, mergeLayers, provenanceOf } from "./merge.ts";
import { type Parsed, parseLayers } from "./parse.ts";
import { resolve } from "./resolve.ts";
import { checkRules, type RuleContext } from "./rules/index.ts";
import { asItRuns } from "./rules/running.ts";
import type { TeamFiles } from "./teams/files.ts";
import { type TeamLayers, teamLayers } from "./teams/layers.ts";

export { formatProblem, type Problem, SettingsError } from "../../components/shared/settings/problem.ts";

export interface LoadOptions {
  /** The last layers. See setPath.ts for the paths. */
  readonly set?: SetValues;
  /** The day of the run, `YYYY-MM-DD`; overrides of rules end by it. */
  readonly today: string;
  /** What the last `up` applied, as far as that can be told; default nothing. */
  readonly running?: (next: Settings) => Settings | undefined;
  /** Finds what teams have typed; default nothing. */
  readonly teamFiles?: TeamFiles | undefined;
}

export interface LoadedSettings {
  /** Frozen through and through. */
  readonly settings: Settings;
  readonly warnings: readonly Problem[];
  /** Path of each resolved value → the layer that it came from, `derived` where it follows from others; worked out when asked for. */
  readonly provenance: ReadonlyMap<string, string>;
}

/**
 * Merges, parses, resolves and checks.
 * @param stackFile plain data; nothing about it is taken for granted
 * @throws SettingsError with every problem at once; ObjectsError if a component throws although no rule refuses the settings
 */
export function loadSettings(stackFile: SettingsInput | Tree, options: LoadOptions): LoadedSettings {
  const { parsed, layers, tree, problems, declared, located, refused } = withTeams(
    parseLayers(layersOf(stackFile, options.set)),
    options.teamFiles,
  );
  const settings = freeze(resolve(parsed, declared));
  let applied: Settings | undefined;
  const running = () => (applied ??= options.running?.(settings));
  const context = { parsed, today: options.today, running, ...lookUps(layers) };
  const failures: Error[] = [];
  // A topic that was refused has said why: it is not unknown to others.
  const found = checkRules(settings, context, (error) => failures.push(error)).filter(
    (problem) => !(/unknown/.test(problem.rule) && refused.has(problem.found.replace(/^"|"$/g, ""))),
  );
  const isRefused = found.some(({ severity }) => severity === "error");
  const all = [...problems, ...(isRefused ? asItRuns(found, settings, running(), context) : found).map(located)];
  if (all.some(({ severity }) => severity === "error")) throw new SettingsError(all);
  // A component may throw on settings that a rule refuses, and then the rule explains more. Otherwise some rules have not run.
  if (failures[0]) throw failures[0];
  return {
    settings,
    warnings: all,
    get provenance() {
      return provenance(settings, provenanceOf(tree, layers));
    },
  };
}

/** The settings with what teams declare on top, which is judged by all that stands below. */
function withTeams(
  own: Parsed,
  read: TeamFiles = () => [],
): Parsed & Pick<TeamLayers, "declared" | "located" | "refused"> {
  const files = read(own.parsed.teams.folder);
  if (files.length === 0)
    return { ...own, declared: NOTHING_DECLARED, located: (problem) => problem, refused: new Set() };
  const { layers, problems, declared, located, refused } = teamLayers(own.parsed, files);
  const whole = parseLayers([...own.layers, ...layers]);
  return {
    ...whole,
    declared,
    located,
    refused,
    problems: [...own.problems, ...problems, ...whole.problems.map(located)],
  };
}

/** What others say, and what the stack itself does; merged once a rule asks. */
function lookUps(layers: readonly Layer[]): Pick<RuleContext, "preset" | "own"> {
  const at = (wanted: boolean) => {
    let merged: Tree | undefined;
    return (path: readonly string[]) =>
      valueAt((merged ??= mergeLayers(layers.filter((layer) => isOwn(layer) === wanted))), path);
  };
  return { preset: at(false), own: at(true) };
}

/** Topic configs by their Kafka names → the topic's setting that they come from. */
const TOPIC_SETTINGS: Readonly<Record<string, string>> = {
  "cleanup.policy": "cleanupPolicy",
  "compression.type": "compression",
  "min.insync.replicas": "minInSyncReplicas",
  "retention.bytes": "retentionBytes",
  "retention.ms": "retention",
};

function provenance(settings: Settings, written: ReadonlyMap<string, string>): Map<string, string> {
  const layers = new Map<string, string>();
  for (const [path] of leaves(resolvedTree(settings))) {
    const text = formatPath(path);
    const setting = path[0] === "topics" && path[3] === "config" ? TOPIC_SETTINGS[path[4] ?? ""] : undefined;
    const source = setting === undefined ? text : formatPath([...path.slice(0, 3), setting]);
    layers.set(text, written.get(text) ?? written.get(source) ?? "derived");
  }
  return layers;
}

function freeze<T>(value: T): T {
  if (typeof value === "object" && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(freeze);
  }
  return value;
}
