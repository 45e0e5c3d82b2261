/** Change rules for schemas. A new version is compared with the last applied version, without querying a registry. */

import { findAvroIncompatibilities, findAvroSchemaProblem } from "../../../components/schemaRegistry/avro.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
} from "./rule.ts";

const hasRegistry = (settings: AppliedSettings | Settings): boolean => settings.schemaRegistry.enabled;

function incompatibleSchemas(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!hasRegistry(previous) || !hasRegistry(next)) return [];
  const { schemas, compatibility } = next.schemaRegistry;
  return Object.entries(schemas).flatMap(([subject, after]): RuleFinding[] => {
    const before = previous.schemaRegistry.schemas[subject];
    if (before === undefined || before === after) return [];
    // An invalid schema cannot be compared. The rule `schema-unreadable` reports it.
    if ([before, after].some((schema) => findAvroSchemaProblem(schema) !== undefined)) return [];
    return findAvroIncompatibilities(before, after, compatibility).map(({ field, why, remedy }) => ({
      path: formatSettingPath(["schemaRegistry", "schemas", subject]),
      found: `${field === "" ? "the schema" : `field ${field}`} ${why}`,
      expected: `a version that is ${compatibility} compatible with the one that was applied`,
      remedy:
        remedy ??
        "leave it as it is, and add a field with a default beside it; or begin a topic and subject of another name",
    }));
  });
}

export const SCHEMA_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-incompatible",
    severity: ALWAYS_ERROR,
    // An override would not help, because the registry would reject the schema too.
    overridable: false,
    summary:
      "A new schema version is compatible with the former one, by schemaRegistry.compatibility: otherwise consumers get records that they can't read.",
    check: incompatibleSchemas,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-registry-exchanged",
    severity: ALWAYS_ERROR,
    summary: "Another registry distribution needs the same schema ids: records reference their schema by id.",
    check: (previous, next) => {
      const [before, after] = [previous.schemaRegistry, next.schemaRegistry];
      const hadSchemas = Object.keys(before.schemas).length > 0 || before.applicationsRegister;
      if (!hasRegistry(previous) || !hasRegistry(next) || before.distribution === after.distribution || !hadSchemas)
        return [];
      return [
        {
          path: "schemaRegistry.distribution",
          found: formatNewAndAppliedValue(after.distribution, before.distribution),
          expected: `${before.distribution}: the other one begins without schemas and would give out other ids`,
          remedy: `${keepAppliedValueRemedy("schemaRegistry.distribution", before.distribution)}; or copy the schemas with their ids as docs/schema-registry.md says, and allow this rule until a date`,
        },
      ];
    },
  },
];
