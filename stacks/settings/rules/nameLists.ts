/** Lists of names and of patterns: a star or a blank in one is taken as it stands, and fits nothing that was meant. */

import { type Rule, userPath, WARNING } from "../../../components/rule.ts";
import type { ParsedSettings } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { meantPattern, starredBeginning } from "../../../kafka/values/wildcards.ts";

type Remedy = (beginning: string) => string;

/** What is wrong with a name. @param remedy what to write for all names that begin alike */
function ofName(path: string, name: string, remedy: Remedy): Finding[] {
  const found = JSON.stringify(name);
  if (/[^*]/.test(name) && name.includes("*")) {
    const beginning = starredBeginning(name);
    const expected = 'whole names: Kafka takes the "*" for a part of this one';
    return [
      { path, found, expected, remedy: beginning === undefined ? "write an entry for each name" : remedy(beginning) },
    ];
  }
  return name === name.trim()
    ? []
    : [{ path, found, expected: "a name without outer blanks", remedy: `write ${name.trim()}` }];
}

/** Lists of a role, with the ones beside them that hold beginnings. */
const BESIDE = { groups: "groupPrefixes", transactionalIds: "transactionalIdPrefixes" } as const;

const ofUsers = ({ users }: ParsedSettings): Finding[] =>
  Object.entries(users.items)
    .filter(([, { state }]) => state !== "absent")
    .flatMap(([user, { roles = [], acls = [] }]) => [
      ...roles.flatMap((role, index) =>
        (["groups", "transactionalIds"] as const).flatMap((key) =>
          (role[key] ?? []).flatMap((name) =>
            ofName(
              userPath(user, "roles", index, key),
              name,
              (beginning) => `take it out, and write ${BESIDE[key]}: [${beginning}] beside it`,
            ),
          ),
        ),
      ),
      ...acls.flatMap(({ resource, name = "", pattern = "literal" }, index) =>
        resource === "cluster" || pattern !== "literal"
          ? []
          : ofName(
              userPath(user, "acls", index, "name"),
              name,
              (beginning) => `write name: ${beginning}, and pattern: prefixed beside it`,
            ),
      ),
    ]);

/** @param isTrimmed whether Kafka leaves outer blanks out, as it does in lists of its own */
function ofPatterns(path: readonly string[], patterns: readonly string[] | undefined, isTrimmed: boolean): Finding[] {
  return (patterns ?? []).flatMap((pattern, index) => {
    const at = { path: formatPath([...path, index]), found: JSON.stringify(pattern) };
    const meant = meantPattern(pattern)?.trim();
    if (meant !== undefined) {
      const expected = 'a regular expression, in which "*" repeats the letter before it';
      return [{ ...at, expected, remedy: `write ${JSON.stringify(meant)}` }];
    }
    if (isTrimmed || pattern === pattern.trim()) return [];
    return [{ ...at, expected: "a pattern without outer blanks", remedy: `write ${JSON.stringify(pattern.trim())}` }];
  });
}

function patternLists({ mirrorMaker, monitoring }: Settings): Finding[] {
  const copies = [
    { path: ["mirrorMaker"], of: mirrorMaker },
    ...Object.entries(mirrorMaker.clusters).map(([alias, of]) => ({ path: ["mirrorMaker", "clusters", alias], of })),
  ];
  return [
    ...(mirrorMaker.enabled ? copies : []).flatMap(({ path, of }) =>
      (["topics", "groups"] as const).flatMap((key) => ofPatterns([...path, key], of[key], true)),
    ),
    ...(monitoring.enabled
      ? ofPatterns(["monitoring", "exporter", "groupExclude"], monitoring.exporter.groupExclude, false)
      : []),
  ];
}

export const NAME_LIST_RULES: readonly Rule[] = [
  {
    id: "name-with-star",
    severity: WARNING,
    overridable: true,
    summary:
      "Lists of names have no star or outer blank, and patterns are regular expressions: `jobs-*` would fit no group but one of that very name.",
    check: (settings, { parsed }) => [...ofUsers(parsed), ...patternLists(settings)],
  },
];
