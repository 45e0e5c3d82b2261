/** Change rules for schemas. A new version is compared with the last applied version, without querying a registry. */

import { findAvroIncompatibilities } from "../../../components/schemaRegistry/avro.ts";
import { SCHEMA_FORMAT_TITLES, toSchemaDeclarations } from "../../../components/schemaRegistry/schemas/declaration.ts";
import { parseDeclaredSchemas } from "../../../components/schemaRegistry/schemas/parsedSchemas.ts";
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
  THEN_OVERRIDE,
} from "./rule.ts";

const hasRegistry = (settings: AppliedSettings | Settings): boolean => settings.schemaRegistry.enabled;

function incompatibleSchemas(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!hasRegistry(previous) || !hasRegistry(next)) return [];
  const { schemas, compatibility } = next.schemaRegistry;
  const applied = previous.schemaRegistry.schemas;
  return [...toSchemaDeclarations(schemas)].flatMap(([subject, { references }]): RuleFinding[] => {
    // A schema also changes with the schemas that it refers to.
    const isUnchanged = applied[subject] === schemas[subject] && references.length === 0;
    if (!Object.hasOwn(applied, subject) || isUnchanged) return [];
    const [before, after] = [applied, schemas].map((all) => parseDeclaredSchemas(all).avro.get(subject));
    // An invalid schema cannot be compared. The registries differ on the other formats, so the Job asks them.
    if (before === undefined || after === undefined || before === after) return [];
    return findAvroIncompatibilities(before, after, compatibility).map(({ field, why, remedy }) => ({
      message: `The new schema of ${subject} is not ${compatibility} compatible, so consumers could get records that they cannot read.`,
      path: formatSettingPath(["schemaRegistry", "schemas", subject]),
      found: `${field === "" ? "the schema" : `field ${field}`} ${why}`,
      expected: `a version that is ${compatibility} compatible with the deployed version`,
      remedy: remedy ?? "keep the field and add a new field with a default, or use a new topic and subject",
    }));
  });
}

function changedFormats(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!hasRegistry(previous) || !hasRegistry(next)) return [];
  const applied = toSchemaDeclarations(previous.schemaRegistry.schemas);
  return [...toSchemaDeclarations(next.schemaRegistry.schemas)].flatMap(([subject, { format }]): RuleFinding[] => {
    const appliedFormat = applied.get(subject)?.format ?? format;
    if (appliedFormat === format) return [];
    const [before, after] = [SCHEMA_FORMAT_TITLES[appliedFormat], SCHEMA_FORMAT_TITLES[format]];
    return [
      {
        path: formatSettingPath(["schemaRegistry", "schemas", subject]),
        found: `${after}, but the deployed version is ${before}`,
        expected: before,
        remedy: `keep ${subject} in ${before}, and declare the new schema for a new topic and subject`,
      },
    ];
  });
}

export const SCHEMA_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-format-changed",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A subject must keep its format, because a consumer can only read the format of its deserializer.",
    check: changedFormats,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-incompatible",
    severity: ALWAYS_ERROR,
    // An override would not help, because the registry would reject the schema too.
    overridable: false,
    summary:
      "A new schema version must be compatible with the previous version, at the level in `schemaRegistry.compatibility`. Otherwise consumers get records that they cannot read.",
    check: incompatibleSchemas,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-registry-exchanged",
    severity: ALWAYS_ERROR,
    summary:
      "Before you switch to another Schema Registry distribution, you must copy the schemas with their ids, because records refer to their schema by id.",
    check: (previous, next) => {
      const [before, after] = [previous.schemaRegistry, next.schemaRegistry];
      const hadSchemas = Object.keys(before.schemas).length > 0 || before.applicationsRegister;
      if (!hasRegistry(previous) || !hasRegistry(next) || before.distribution === after.distribution || !hadSchemas)
        return [];
      return [
        {
          message: `The ${after.distribution} registry would start without schemas and assign other ids, but existing records refer to their schema by id.`,
          path: "schemaRegistry.distribution",
          found: formatNewAndAppliedValue(after.distribution, before.distribution),
          expected: before.distribution,
          remedy: `${keepAppliedValueRemedy("schemaRegistry.distribution", before.distribution)}, or copy the schemas with their ids (docs/schema-registry.md), ${THEN_OVERRIDE}`,
        },
      ];
    },
  },
];
