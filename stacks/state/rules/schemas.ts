/** Change rules for schemas. A new version is compared with the last applied version, without querying a registry. */

import {
  findAvroIncompatibilities,
  findChangedMeanings,
} from "../../../components/schemaRegistry/avro/compatibility.ts";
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

/** Returns the two versions of each Avro schema that may have changed. The Job asks the registry about the other formats. */
function listAvroChanges(previous: AppliedSettings, next: Settings) {
  if (!hasRegistry(previous) || !hasRegistry(next)) return [];
  const { schemas } = next.schemaRegistry;
  const applied = previous.schemaRegistry.schemas;
  return [...toSchemaDeclarations(schemas)].flatMap(([subject, declaration]) => {
    // A schema also changes with the schemas that it refers to.
    const isUnchanged = applied[subject] === schemas[subject] && declaration.references.length === 0;
    if (!Object.hasOwn(applied, subject) || isUnchanged) return [];
    const [before, after] = [applied, schemas].map((all) => parseDeclaredSchemas(all).avro.get(subject));
    // An invalid schema cannot be compared.
    if (before === undefined || after === undefined || before === after) return [];
    const path = formatSettingPath(["schemaRegistry", "schemas", subject]);
    return [{ subject, path, before, after, level: declaration.compatibility ?? next.schemaRegistry.compatibility }];
  });
}

const describeField = (field: string): string => (field === "" ? "the schema" : `field ${field}`);

const incompatibleSchemas = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  listAvroChanges(previous, next).flatMap(({ subject, path, before, after, level }) =>
    findAvroIncompatibilities(before, after, level).map(({ field, why, remedy }) => ({
      message: `The new schema of ${subject} is not ${level} compatible, so consumers could get records that they cannot read.`,
      path,
      found: `${describeField(field)} ${why}`,
      expected: `a version that is ${level} compatible with the deployed version`,
      remedy: remedy ?? "keep the field and add a new field with a default, or use a new topic and subject",
    })),
  );

const changedMeanings = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  listAvroChanges(previous, next).flatMap(({ subject, path, before, after, level }) =>
    findChangedMeanings(before, after, level).map(({ field, why }) => ({
      message: `Consumers of ${subject} would read wrong values from records that were written with the other version.`,
      path,
      found: `${describeField(field)} ${why}`,
      expected: "the logical type of the deployed version",
      remedy: "keep the field as it was, and add a new field with a default for the new type",
    })),
  );

function removedLevels(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!hasRegistry(previous) || !hasRegistry(next)) return [];
  const applied = toSchemaDeclarations(previous.schemaRegistry.schemas);
  const { schemas, compatibility: global } = next.schemaRegistry;
  return [...toSchemaDeclarations(schemas)].flatMap(([subject, { compatibility }]): RuleFinding[] => {
    const level = applied.get(subject)?.compatibility;
    if (compatibility !== undefined || level === undefined || level === global) return [];
    return [
      {
        path: formatSettingPath(["schemaRegistry", "schemas", subject, "compatibility"]),
        found: `nothing (previously ${level})`,
        expected: `a level, because the subject would keep ${level}`,
        remedy: `write compatibility: ${global} next to the schema; after that deployment, you can remove the key`,
      },
    ];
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
      "A new schema version must be compatible with the previous version, at the subject's compatibility level. Otherwise consumers get records that they cannot read.",
    check: incompatibleSchemas,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-meaning-changed",
    severity: ALWAYS_ERROR,
    summary:
      "An Avro field must keep its logical type, such as its time unit or its scale, because Avro does not convert the stored numbers.",
    check: changedMeanings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "schema-level-removed",
    severity: ALWAYS_ERROR,
    summary:
      "A subject must have the registry's compatibility level before you remove its own level, because a deployment keeps the levels that are not declared.",
    check: removedLevels,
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
