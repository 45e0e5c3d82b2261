/** Selects the changed settings that no other section of a plan covers, so that no change goes unmentioned. */
import { formatSettingPath, isJsonObject, parseSettingPath } from "../../components/shared/settings/path.ts";
import { formatChangedSetting } from "../../stacks/plan/text.ts";
import type { ChangedSetting } from "../../stacks/plan/types.ts";
import type { OperationResult } from "../engine/results.ts";
import { isKubernetesObject } from "./objectChanges.ts";

interface SettingChange extends ChangedSetting {
  readonly keys: readonly string[];
}

const UNSET = "none";
const MAX_VALUE_CHARS = 60;

/** The fields of a topic and of a user that the sections on topics and users describe. */
const TOPIC_PLAN_FIELDS: readonly string[] = [
  "partitions",
  "replicationFactor",
  "minInSyncReplicas",
  "config",
  "state",
];
const USER_PLAN_FIELDS: readonly string[] = ["grants", "acls", "lent", "state"];

function parseFields(value: string): Readonly<Record<string, unknown>> {
  try {
    const parsed: unknown = JSON.parse(value);
    return isJsonObject(parsed) ? parsed : {};
  } catch {
    return {};
  }
}

const formatValue = (value: unknown): string => (value === undefined ? UNSET : JSON.stringify(value));

/** A topic is stored as one value, so its change is split into the fields that differ. */
function splitTopicChange(change: SettingChange): SettingChange[] {
  const [before, after] = [parseFields(change.before), parseFields(change.after)];
  if (change.before === UNSET) return [];
  if (change.after === UNSET) return before["state"] === "present" ? [change] : [];
  return Object.keys({ ...before, ...after })
    .filter((field) => !TOPIC_PLAN_FIELDS.includes(field))
    .map((field) => ({
      path: formatSettingPath([...change.keys, field]),
      keys: [...change.keys, field],
      before: formatValue(before[field]),
      after: formatValue(after[field]),
    }))
    .filter((field) => field.before !== field.after);
}

const entryName = ({ keys: [first, second, name] }: SettingChange, section: string): string | undefined =>
  first === section && second === "items" ? name : undefined;

/** A user that is added, removed or left out changes all of its fields, and needs at most one line. */
function withoutCoveredUsers(changes: readonly SettingChange[], userPlan: readonly string[]): SettingChange[] {
  const described = new Set(userPlan.map((line) => line.slice(0, line.indexOf(": "))));
  const isState = (change: SettingChange): boolean =>
    entryName(change, "users") !== undefined && change.keys[3] === "state";
  const wholeEntries = new Set(
    changes
      .filter((change) => isState(change) && (change.before === UNSET || [UNSET, '"absent"'].includes(change.after)))
      .map((change) => entryName(change, "users")),
  );
  return changes.flatMap((change) => {
    const user = entryName(change, "users");
    if (user === undefined) return [change];
    if (isState(change) && change.after === UNSET && change.before !== '"absent"') {
      const keys = change.keys.slice(0, 3);
      return [{ ...change, keys, path: formatSettingPath(keys) }];
    }
    const isCovered =
      wholeEntries.has(user) || (described.has(user) && USER_PLAN_FIELDS.includes(change.keys[3] ?? ""));
    return isCovered ? [] : [change];
  });
}

/** Returns true or false if the change switches a feature on or off. A feature has a flag `enabled`, or can be null. */
function switchesOn({ keys, before, after }: SettingChange): boolean | undefined {
  if (keys.at(-1) === "enabled" && [before, after].sort().join() === "false,true") return after === "true";
  if (before === "null" && after === UNSET) return true;
  return before === UNSET && after === "null" ? false : undefined;
}

const isBelow = (path: string, parent: string): boolean =>
  path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);

/** Names the rules that `allowUnsafe` gains or loses, because its shortened JSON would not show the difference. */
function formatOverrideChange({ before, after }: SettingChange): string | undefined {
  const rulesOf = (value: string): string[] => [...value.matchAll(/[{,]"rule":"([^"]+)"/g)].map(([, id = ""]) => id);
  const describe = (verb: string, value: string, other: string): string[] => {
    const rules = rulesOf(value).filter((rule) => !rulesOf(other).includes(rule));
    return rules.length === 0 ? [] : [`${verb} ${rules.join(", ")}`];
  };
  const changes = [...describe("allows", after, before), ...describe("no longer allows", before, after)];
  return changes.length === 0 ? undefined : `allowUnsafe: ${changes.join("; ")}`;
}

function formatChange(change: SettingChange, maxValueChars: number): string {
  const { path, keys, before, after } = change;
  const isOn = switchesOn(change);
  if (isOn !== undefined) return `${path.replace(/\.enabled$/, "")}: switched ${isOn ? "on" : "off"}`;
  if (keys.length === 3 && (entryName(change, "topics") ?? entryName(change, "users")) !== undefined)
    return `${path}: no longer in the stack file, but stays in Kafka`;
  const overrides = path === "allowUnsafe" && maxValueChars !== Infinity ? formatOverrideChange(change) : undefined;
  if (overrides !== undefined) return overrides;
  const format = (value: string): string =>
    value.length > maxValueChars ? `${value.slice(0, maxValueChars)}…` : value;
  return `${path}: ${format(before)} → ${format(after)}`;
}

/**
 * Returns one line for each remaining change. Features that are switched on or off come first.
 * @param isShort shortens long values, and omits the components that are switched off before and after the change. Their
 * settings often change as a side effect, for example with the number of brokers. If nothing else changes, it names them.
 */
export function formatOtherSettings(plan: OperationResult, isShort: boolean): string[] {
  const { platformPlans, settingsPlan = [], restartPlan, userPlan = [], disabledComponents = [] } = plan;
  // The result of an earlier release has only the lines.
  if (platformPlans === undefined) return [...settingsPlan];
  const all = platformPlans.flatMap(({ settings }) =>
    settings.map((change): SettingChange => ({ ...change, keys: parseSettingPath(change.path) })),
  );
  const hasEntries = ({ path }: SettingChange): boolean => all.some((other) => isBelow(other.path, path));
  const isPlaceholder = ({ before, after }: SettingChange, value: string): boolean =>
    [before, after].includes(UNSET) && [before, after].includes(value);
  // An empty map turns into its entries. A null without entries is a setting that a new release has introduced.
  const meaningful = all.filter((change) =>
    isPlaceholder(change, "null") ? hasEntries(change) : !isPlaceholder(change, "{}"),
  );
  const switchedOff = meaningful.filter((change) => switchesOn(change) === false);
  const listed = new Set(restartPlan.map((line) => line.trim()));
  const safeguards = platformPlans.flatMap((platform) => platform.safeguards);
  const remaining = withoutCoveredUsers(meaningful, userPlan)
    .flatMap((change) => (entryName(change, "topics") === undefined ? [change] : splitTopicChange(change)))
    .filter(
      (change) =>
        !listed.has(formatChangedSetting(change)) &&
        !safeguards.some(({ setting }) => setting === change.path) &&
        !switchedOff.some(({ path }) => isBelow(change.path, path)),
    );
  const isInactive = ({ keys: [section = ""] }: SettingChange): boolean =>
    isShort && disabledComponents.includes(section);
  const active = remaining.filter((change) => !isInactive(change));
  // A new release also changes such settings, through its defaults, but it always changes objects too.
  const isOnlyChange = meaningful.every(isInactive) && !plan.steps.some(isKubernetesObject);
  const inactive = isOnlyChange ? [...new Set(remaining.map(({ keys }) => keys[0]))] : [];
  return [
    ...[
      ...active.filter((change) => switchesOn(change) !== undefined),
      ...active.filter((change) => switchesOn(change) === undefined),
    ].map((change) => formatChange(change, isShort ? MAX_VALUE_CHARS : Infinity)),
    ...(inactive.length > 0 ? [`settings of components that are switched off: ${inactive.join(", ")}`] : []),
  ];
}
