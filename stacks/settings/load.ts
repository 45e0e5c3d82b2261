/** Turns a stack file into settings that the program can use, or reports every reason why it cannot. */

import { POOL_LAYOUT_RULES } from "../../components/brokers/rules/pools.ts";
import { itemCountFindings, itemCountRule, SIZE_LIMIT_RULES } from "../../components/brokers/rules/sizeLimits.ts";
import type { ParsedSettings, SettingsInput } from "../../components/schema.ts";
import { type Settings, settingsToJsonObject } from "../../components/settings.ts";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type JsonObject,
  listLeafValues,
} from "../../components/shared/settings/path.ts";
import { type RuleFinding, SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { NO_TEAM_DECLARATIONS } from "../../components/teams/resolve.ts";
import type { loadSchemas } from "./files/schemaFiles.ts";
import { buildSettingsLayers, isUserWrittenLayer, type SettingOverrides } from "./layers.ts";
import { layerNamesByPath, mergeSettingsLayers, type SettingsLayer } from "./merge.ts";
import { hasRejectedPool, type ParsedLayers, parseSettingsLayers } from "./parse.ts";
import { resolveSettings } from "./resolve.ts";
import { withoutExpiredOverrides } from "./rules/allowUnsafe.ts";
import { downgradeExistingErrors } from "./rules/existingErrors.ts";
import { checkSettingsRules, type SettingsRule, type SettingsRuleContext, withParseSummary } from "./rules/index.ts";
import type { TeamFileReader } from "./teams/files.ts";
import { buildTeamLayers, type TeamLayers } from "./teams/layers.ts";

export { formatProblem, SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";

export interface LoadSettingsOptions {
  /** The values of `--set`, which override the stack file. See stacks/settings/setPath.ts for the path syntax. */
  readonly set?: SettingOverrides;
  /** The date of the run as `YYYY-MM-DD`, against which rule overrides expire. */
  readonly today: string;
  /** Returns the settings of the previous deployment, if they are known. By default there are none. */
  readonly running?: (next: Settings) => Settings | undefined;
  /** Reads the teams' files. By default there are none. */
  readonly teamFiles?: TeamFileReader | undefined;
  /** Reads the files of the declared schemas. By default they are read from the project's folder. */
  readonly schemaFiles?: typeof loadSchemas;
}

export type ParsedSettingsEdit = (parsed: JsonObject) => JsonObject;

export interface LoadedSettings {
  /** The resolved settings, deeply frozen. */
  readonly settings: Settings;
  readonly warnings: readonly SettingsProblem[];
  /**
   * The layer that each resolved value came from, by path, or `derived` if it follows from other values. The map is
   * computed on access.
   */
  readonly provenance: ReadonlyMap<string, string>;
  /** Edits the parsed settings, and then derives their defaults again. It runs no rule. */
  readonly resolveVariant: (edit: ParsedSettingsEdit) => Settings;
  /**
   * Runs the rules on settings that were derived from these, and returns their problems.
   * @param edit is needed because some rules read the parsed settings
   */
  readonly checkVariant: (variant: Settings, edit?: ParsedSettingsEdit) => readonly SettingsProblem[];
}

/** These rules would mislead if the schema has rejected a pool, because they would not count its brokers. */
const RULES_THAT_NEED_ALL_POOLS = new Set([
  "replication-factor-over-brokers",
  "prod-under-three-brokers",
  "pool-zones-too-few",
  "pool-zones-uneven",
  "restart-first-unknown",
]);

/**
 * Merges, parses, resolves and checks the settings of a stack.
 * @param stackFile plain data that has not been validated yet
 * @throws SettingsError that lists all problems
 * @throws ObjectGenerationError if a component throws although no rule refuses the settings
 */
export function loadSettings(stackFile: SettingsInput | JsonObject, options: LoadSettingsOptions): LoadedSettings {
  assertItemCounts(stackFile);
  const { parsed, layers, tree, problems, declared, located, refused } = withTeamLayers(
    parseSettingsLayers(buildSettingsLayers(stackFile, options.set)),
    options.teamFiles,
  );
  const resolve = (values: ParsedSettings, schemaFiles = options.schemaFiles): Settings =>
    deepFreeze(withoutExpiredOverrides(resolveSettings(values, declared, schemaFiles), options.today));
  const settings = resolve(parsed);
  let applied: Settings | undefined;
  const running = () => (applied ??= options.running?.(settings));
  const context = { parsed, today: options.today, running, ...layerLookups(layers) };
  const blockers = [...SIZE_LIMIT_RULES, ...POOL_LAYOUT_RULES].flatMap((rule) =>
    asErrors(rule, rule.check(settings, context)),
  );
  if (blockers.length > 0) throw new SettingsError([...problems.map(withParseSummary), ...blockers.map(located)]);
  const failures: Error[] = [];
  const lacksPool = hasRejectedPool(problems, tree);
  const parentsOfErrors = new Set(
    problems.flatMap(({ severity, path }) =>
      severity === "error" ? [...path.matchAll(/\./g)].map(({ index }) => path.slice(0, index)) : [],
    ),
  );
  const isConsequence = ({ rule, path, found }: SettingsProblem): boolean =>
    // A refused topic has already been reported, so don't also report references to it as unknown.
    (/unknown/.test(rule) && refused.has(found.replace(/^"|"$/g, ""))) ||
    (RULES_THAT_NEED_ALL_POOLS.has(rule) && lacksPool) ||
    // The windows may be missing only because the schema rejected them.
    (rule === "setting-without-effect" && path === "maintenance.timeZone" && parentsOfErrors.has("maintenance")) ||
    // A certificate may lack its source only because the schema rejected that source.
    (rule === "listener-certificate-source" && parentsOfErrors.has(path));
  const ruleProblems = checkSettingsRules(settings, context, (error) => failures.push(error)).filter(
    (problem) => !isConsequence(problem),
  );
  const isRefused = ruleProblems.some(({ severity }) => severity === "error");
  const allProblems = [
    ...problems.map(withParseSummary),
    ...(isRefused ? downgradeExistingErrors(ruleProblems, settings, running(), context) : ruleProblems).map(located),
  ];
  if (allProblems.some(({ severity }) => severity === "error")) throw new SettingsError(allProblems);
  // `failures` holds the errors that components threw while the rules ran. If a rule refused the settings, its more
  // useful message was thrown above. Otherwise throw the component's error, because it kept some rules from running.
  if (failures[0]) throw failures[0];
  return {
    settings,
    warnings: allProblems,
    checkVariant: (variant, edit) =>
      checkSettingsRules(variant, { ...context, parsed: (edit?.(parsed) ?? parsed) as ParsedSettings }),
    resolveVariant: (edit) => resolve(edit(parsed) as ParsedSettings, () => settings.schemaRegistry.schemas),
    get provenance() {
      return resolvedProvenance(settings, layerNamesByPath(tree, layers));
    },
  };
}

/** Counts the topics and users before they are parsed, which takes seconds for so many. */
function assertItemCounts(stackFile: SettingsInput | JsonObject): void {
  const problems = (["topics", "users"] as const).flatMap((kind) => {
    const items = getAtPath(stackFile, [kind, "items"]);
    return asErrors(itemCountRule(kind), itemCountFindings(kind, isJsonObject(items) ? Object.keys(items).length : 0));
  });
  if (problems.length > 0) throw new SettingsError(problems);
}

const asErrors = ({ id, summary }: SettingsRule, findings: readonly RuleFinding[]): SettingsProblem[] =>
  findings.map((finding) => ({ rule: id, severity: "error", summary, ...finding }));

/** Adds the topics and users from the teams' files as the highest layers, after validating them against `base`. */
function withTeamLayers(
  base: ParsedLayers,
  read: TeamFileReader = () => [],
): ParsedLayers & Pick<TeamLayers, "declared" | "located" | "refused"> {
  const files = read(base.parsed.teams.folder);
  if (files.length === 0)
    return { ...base, declared: NO_TEAM_DECLARATIONS, located: (problem) => problem, refused: new Set() };
  const { layers, problems, declared, located, refused } = buildTeamLayers(base.parsed, files);
  const combined = parseSettingsLayers([...base.layers, ...layers]);
  return {
    ...combined,
    declared,
    located,
    refused,
    problems: [...base.problems, ...problems, ...combined.problems.map(located)],
  };
}

/**
 * Returns lookups into the built-in layers and into the user-written layers. The layers are merged only when a rule
 * first needs them.
 */
function layerLookups(layers: readonly SettingsLayer[]): Pick<SettingsRuleContext, "preset" | "own"> {
  const lookupIn = (isUserWritten: boolean) => {
    let merged: JsonObject | undefined;
    return (path: readonly string[]) =>
      getAtPath(
        (merged ??= mergeSettingsLayers(layers.filter((layer) => isUserWrittenLayer(layer) === isUserWritten))),
        path,
      );
  };
  return { preset: lookupIn(false), own: lookupIn(true) };
}

/** The topic setting that each Kafka topic config is derived from. */
const TOPIC_SETTINGS: Readonly<Record<string, string>> = {
  "cleanup.policy": "cleanupPolicy",
  "compression.type": "compression",
  "min.insync.replicas": "minInSyncReplicas",
  "retention.bytes": "retentionBytes",
  "retention.ms": "retention",
};

function resolvedProvenance(settings: Settings, written: ReadonlyMap<string, string>): Map<string, string> {
  const layers = new Map<string, string>();
  for (const [path] of listLeafValues(settingsToJsonObject(settings))) {
    const text = formatSettingPath(path);
    const setting = path[0] === "topics" && path[3] === "config" ? TOPIC_SETTINGS[path[4] ?? ""] : undefined;
    const source = setting === undefined ? text : formatSettingPath([...path.slice(0, 3), setting]);
    layers.set(text, written.get(text) ?? written.get(source) ?? "derived");
  }
  return layers;
}

function deepFreeze<T>(value: T): T {
  if (typeof value === "object" && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(deepFreeze);
  }
  return value;
}
