/** Finds the keys of a connector's config that belong to Connect itself, and that Connect would ignore without an error. */

import { clientsSupportingKey } from "../../kafka/catalogue/catalogue.ts";
import { WARN_IN_DEV_ERROR_IN_PROD } from "../shared/rule.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { OVERRIDABLE_CLIENT_KEYS } from "./config/clientOverrides.ts";
import { workerConverterProperties } from "./config/converters.ts";
import { DEAD_LETTER_TOPIC_KEY } from "./config/declared.ts";
import { splitList } from "./config/javaPatterns.ts";
import { isMirrorConnector, isSink } from "./config/role.ts";
import { connectorKeyPath, defineConnectorRule } from "./connectorRule.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

interface IgnoredKey {
  readonly key: string;
  /** Completes the sentence "Connect ignores the key, because …". */
  readonly why: string;
  readonly remedy: string;
  /** Set if the records would reach their destination unchanged, or be dropped. */
  readonly affectsRecords?: true;
}

interface CheckedConnector {
  readonly connector: DeclaredConnector;
  readonly config: Readonly<Record<string, string>>;
  readonly stack: ConnectSettingsView;
  /** Returns the advice to set a key of the connector's config. */
  readonly set: (key: string, value: string) => string;
}

/** The groups of keys that apply only if a list contains their alias. */
const ALIAS_LISTS = [
  { prefix: "transforms.", list: "transforms", implicit: [] },
  { prefix: "predicates.", list: "predicates", implicit: [] },
  { prefix: "topic.creation.", list: "topic.creation.groups", implicit: ["default"] },
] as const;

/** Returns the aliases that a key can start with, because an alias may contain dots. */
const possibleAliases = (rest: string): string[] => [...rest.matchAll(/\./g)].map(({ index }) => rest.slice(0, index));

const unlistedAliases = ({ config, set }: CheckedConnector): IgnoredKey[] =>
  ALIAS_LISTS.flatMap(({ prefix, list, implicit }) => {
    const listed = splitList(config[list]);
    const known = new Set<string>([...listed, ...implicit]);
    const keysByAlias = new Map<string, string>();
    for (const key of Object.keys(config).filter((candidate) => candidate.startsWith(prefix))) {
      const aliases = possibleAliases(key.slice(prefix.length));
      const alias = aliases.find((candidate) => `${prefix}${candidate}.type` in config) ?? aliases[0];
      if (alias !== undefined && !aliases.some((candidate) => known.has(candidate)) && !keysByAlias.has(alias))
        keysByAlias.set(alias, key);
    }
    return [...keysByAlias].map(([alias, key]) => ({
      key,
      why: `${alias} is not in ${list}`,
      remedy: `${set(list, [...listed, ...keysByAlias.keys()].join(","))}, or remove the keys of ${alias}`,
      ...(list === "transforms" && { affectsRecords: true }),
    }));
  });

/** A `Filter` without its predicate drops every record. */
function unusedPredicates({ config, set }: CheckedConnector): IgnoredKey[] {
  const transforms = splitList(config["transforms"]);
  const used = new Set(transforms.map((alias) => config[`transforms.${alias}.predicate`]?.trim()));
  const [candidate = "<transform>", other] = transforms.filter((alias) => !(`transforms.${alias}.predicate` in config));
  return splitList(config["predicates"])
    .filter((alias) => !used.has(alias))
    .map((alias) => ({
      key: `predicates.${alias}.type`,
      why: `no listed transform has ${alias} as its predicate`,
      remedy: `${set(`transforms.${other === undefined ? candidate : "<transform>"}.predicate`, alias)}, or remove the predicate`,
    }));
}

const misspeltPrefixes = ({ config }: CheckedConnector): IgnoredKey[] =>
  Object.entries(config)
    .filter(([key, value]) => /^(?:transform|transformations?|predicate)\..+\.type$/.test(key) && value.includes("."))
    .map(([key]) => ({
      key,
      why: "it reads only keys that start with transforms or predicates",
      remedy: `write ${key.replace(/^(transform|predicate)\w*/, "$1s")}, and do the same for the related keys`,
      affectsRecords: true,
    }));

function settingsWithoutConverter({ connector, config, stack, set }: CheckedConnector): IgnoredKey[] {
  const { plugins, config: workerConfig } = stack.connect;
  const workers: Readonly<Record<string, string>> = {
    "header.converter": "org.apache.kafka.connect.storage.SimpleHeaderConverter",
    ...Object.fromEntries(
      workerConverterProperties({ plugins, registry: stack.schemaRegistry.enabled, namespace: stack.namespace }),
    ),
    ...workerConfig,
  };
  // The platform gives each sink a header converter.
  return ["key", "value", ...(isSink(connector) ? [] : ["header"])].flatMap((side) => {
    const converter = `${side}.converter`;
    const key = Object.keys(config).find((candidate) => candidate.startsWith(`${converter}.`));
    if (key === undefined || converter in config) return [];
    // A connector with its own converter inherits none of the workers' settings for it.
    const steps = Object.entries(workers)
      .filter(([other]) => `${other}.`.startsWith(`${converter}.`) && !(other in config))
      .map(([other, value]) => set(other, value));
    return [{ key, why: `the connector does not set ${converter}`, remedy: steps.join(", and ") }];
  });
}

/** Matches the client properties that plugins hardly use for their own settings, as they do `batch.size` or `linger.ms`. */
const UNAMBIGUOUS_CLIENT_KEY =
  /^(?:auto\.offset\.reset|buffer\.memory|compression\.type|fetch\.|group\.|isolation\.level|max\.(?:partition|poll|request)\.|partition\.assignment\.)/;

function unprefixedClientKeys({ connector, config }: CheckedConnector): IgnoredKey[] {
  if (isMirrorConnector(connector.class)) return [];
  const ownClient = isSink(connector) ? "consumer" : "producer";
  return Object.keys(config).flatMap((key) => {
    const [, prefix, property = key] = /^(producer|consumer)\.(?:overrides\.)?(.+)$/.exec(key) ?? [];
    const isClientKey =
      (prefix ?? ownClient) === ownClient &&
      (prefix !== undefined || UNAMBIGUOUS_CLIENT_KEY.test(key)) &&
      clientsSupportingKey(property).includes(ownClient);
    if (!isClientKey) return [];
    const remedy = OVERRIDABLE_CLIENT_KEYS.includes(property)
      ? `write ${ownClient}.override.${property}`
      : `remove it, because a connector cannot have its own ${property}`;
    return [{ key, why: `a connector's client properties start with ${ownClient}.override`, remedy }];
  });
}

const deadLettersOfSource = ({ connector, config }: CheckedConnector): IgnoredKey[] =>
  !isSink(connector) && DEAD_LETTER_TOPIC_KEY in config
    ? [{ key: DEAD_LETTER_TOPIC_KEY, why: "only sinks have a dead letter topic", remedy: "remove it" }]
    : [];

const CHECKS = [
  unlistedAliases,
  unusedPredicates,
  misspeltPrefixes,
  settingsWithoutConverter,
  unprefixedClientKeys,
  deadLettersOfSource,
];

export const IGNORED_KEY_RULE = {
  ...defineConnectorRule(
    "warning",
    {
      id: "connector-key-ignored",
      summary:
        "A connector's config must not contain keys that Connect ignores, such as a transform that is missing from `transforms`.",
    },
    (name, connector, stack) => {
      const set = (key: string, value: string) => `set ${connectorKeyPath(name, key)}=${value}`;
      return CHECKS.flatMap((check) => check({ connector, config: connector.config ?? {}, stack, set })).map(
        ({ key, why, remedy, affectsRecords }): RuleFinding => ({
          message: `Connect ignores ${key} of ${name}, because ${why}${affectsRecords ? ", so it never applies it to a record" : ""}.`,
          path: connectorKeyPath(name, key),
          found: key,
          expected: "a key that Connect reads",
          remedy,
          ...(!affectsRecords && { severity: "warning" }),
        }),
      );
    },
  ),
  severity: WARN_IN_DEV_ERROR_IN_PROD,
};
