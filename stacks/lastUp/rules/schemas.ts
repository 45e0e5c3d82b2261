/** Schemas: a new version is compared with the one that was applied last, before any registry is asked. */

import { incompatibilities, schemaProblem } from "../../../components/schemaRegistry/avro.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, keep } from "./rule.ts";

const isOn = (settings: AppliedSettings | Settings): boolean => settings.schemaRegistry.enabled;

function unfitting(previous: AppliedSettings, next: Settings): Finding[] {
  if (!isOn(previous) || !isOn(next)) return [];
  const { schemas, compatibility } = next.schemaRegistry;
  return Object.entries(schemas).flatMap(([subject, after]): Finding[] => {
    const before = previous.schemaRegistry.schemas[subject];
    if (before === undefined || before === after) return [];
    // A schema that is none is another rule's.
    if ([before, after].some((schema) => schemaProblem(schema) !== undefined)) return [];
    return incompatibilities(before, after, compatibility).map(({ field, why, remedy }) => ({
      path: formatPath(["schemaRegistry", "schemas", subject]),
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
    ...CHANGE,
    id: "schema-incompatible",
    severity: ERROR,
    // The registry would refuse it too.
    overridable: false,
    summary:
      "A new schema version is compatible with the former one, by schemaRegistry.compatibility: otherwise consumers get records that they can't read.",
    check: unfitting,
  },
  {
    ...CHANGE,
    id: "schema-registry-exchanged",
    severity: ERROR,
    summary: "Another registry distribution needs the same schema ids: records reference their schema by id.",
    check: (previous, next) => {
      const [before, after] = [previous.schemaRegistry, next.schemaRegistry];
      const hadSchemas = Object.keys(before.schemas).length > 0 || before.applicationsRegister;
      if (!isOn(previous) || !isOn(next) || before.distribution === after.distribution || !hadSchemas) return [];
      return [
        {
          path: "schemaRegistry.distribution",
          found: insteadOf(after.distribution, before.distribution),
          expected: `${before.distribution}: the other one begins without schemas and would give out other ids`,
          remedy: `${keep("schemaRegistry.distribution", before.distribution)}; or copy the schemas with their ids as docs/schema-registry.md says, and allow this rule until a date`,
        },
      ];
    },
  },
];
