/**
 * Rules for lists of names and patterns. A star or a space in an entry is taken literally, so the entry does not match
 * what the user intended.
 */

import { ALWAYS_WARNING, type SettingsRule, userSettingPath } from "../../../components/rule.ts";
import type { ParsedSettings } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import type { UserInput } from "../../../kafka/access/userSettings.ts";
import { prefixFromGlob, regexFromGlob } from "../../../kafka/values/wildcards.ts";

type Remedy = (prefix: string) => string;

/**
 * Reports a star or surrounding spaces in a name.
 * @param remedy returns the advice for matching all names with a prefix
 */
function nameFindings(path: string, name: string, remedy: Remedy): RuleFinding[] {
  const found = JSON.stringify(name);
  if (/[^*]/.test(name) && name.includes("*")) {
    const prefix = prefixFromGlob(name);
    const expected = 'whole names, because Kafka treats the "*" as part of the name';
    return [{ path, found, expected, remedy: prefix === undefined ? "write an entry for each name" : remedy(prefix) }];
  }
  return name === name.trim()
    ? []
    : [{ path, found, expected: "a name without surrounding spaces", remedy: `write ${name.trim()}` }];
}

/** The key of the prefix list that corresponds to each name list of a role. */
const PREFIX_LIST_KEYS = { groups: "groupPrefixes", transactionalIds: "transactionalIdPrefixes" } as const;

const userFindings = ({ users }: ParsedSettings): RuleFinding[] =>
  Object.entries<UserInput>({ ...(users.anonymous && { [ANONYMOUS_USER]: users.anonymous }), ...users.items })
    .filter(([, { state }]) => state !== "absent")
    .flatMap(([user, { roles = [], acls = [] }]) => [
      ...roles.flatMap((role, index) =>
        (["groups", "transactionalIds"] as const).flatMap((key) =>
          (role[key] ?? []).flatMap((name) =>
            nameFindings(
              userSettingPath(user, "roles", index, key),
              name,
              (prefix) => `remove it, and add ${PREFIX_LIST_KEYS[key]}: [${prefix}] instead`,
            ),
          ),
        ),
      ),
      ...acls.flatMap(({ resource, name = "", pattern = "literal" }, index) =>
        resource === "cluster" || pattern !== "literal"
          ? []
          : nameFindings(
              userSettingPath(user, "acls", index, "name"),
              name,
              (prefix) => `write name: ${prefix} and pattern: prefixed`,
            ),
      ),
    ]);

/** @param isTrimmed whether Kafka trims surrounding spaces, as it does in its own lists */
function patternFindings(
  path: readonly string[],
  patterns: readonly string[] | undefined,
  isTrimmed: boolean,
): RuleFinding[] {
  return (patterns ?? []).flatMap((pattern, index) => {
    const location = { path: formatSettingPath([...path, index]), found: JSON.stringify(pattern) };
    const intended = regexFromGlob(pattern)?.trim();
    if (intended !== undefined) {
      const expected = 'a regular expression, in which "*" repeats the letter before it';
      return [{ ...location, expected, remedy: `write ${JSON.stringify(intended)}` }];
    }
    if (isTrimmed || pattern === pattern.trim()) return [];
    return [
      {
        ...location,
        expected: "a pattern without surrounding spaces",
        remedy: `write ${JSON.stringify(pattern.trim())}`,
      },
    ];
  });
}

function patternListFindings({ mirrorMaker, monitoring }: Settings): RuleFinding[] {
  const mirrorSections = [
    { path: ["mirrorMaker"], of: mirrorMaker },
    ...Object.entries(mirrorMaker.clusters).map(([alias, of]) => ({ path: ["mirrorMaker", "clusters", alias], of })),
  ];
  return [
    ...(mirrorMaker.enabled ? mirrorSections : []).flatMap(({ path, of }) =>
      (["topics", "groups"] as const).flatMap((key) => patternFindings([...path, key], of[key], true)),
    ),
    ...(monitoring.enabled
      ? patternFindings(["monitoring", "exporter", "groupExclude"], monitoring.exporter.groupExclude, false)
      : []),
  ];
}

export const NAME_LIST_RULES: readonly SettingsRule[] = [
  {
    id: "name-with-star",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A name should not contain `*` or surrounding spaces, and a pattern should be a regular expression instead of a glob. For example, `jobs-*` does not match `jobs-a`.",
    check: (settings, { parsed }) => [...userFindings(parsed), ...patternListFindings(settings)],
  },
];
