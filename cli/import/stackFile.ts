/**
 * Generates a stack file that matches an existing Kafka cluster. Comments at the top of the file list what was skipped
 * and why.
 */

import { stringify } from "yaml";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { ACL_CLUSTER_RESOURCE_NAME } from "../../kafka/access/acl.ts";
import { ANONYMOUS_USER, PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import type { RoleGrant } from "../../kafka/access/roles.ts";
import { ANY_CLIENT_ID, type QuotaLimits, USER_NAME_PATTERN } from "../../kafka/access/userFile.ts";
import { isKnownTopicConfigKey } from "../../kafka/catalogue/catalogue.ts";
import { managedTopicKeyReason } from "../../kafka/managedKeys.ts";
import { redactPropertyValue } from "../../kafka/values/redaction.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { formatProblem, loadSettings, SettingsError, type SettingsProblem } from "../../stacks/settings/load.ts";
import { convertBrokerProperties, type ImportedBrokerSettings } from "./brokerProperties.ts";
import { describeUnreadableValue, TOPIC_PROPERTY_MAPPINGS } from "./brokerSettings.ts";
import { withCertificateLogins } from "./certificateUsers.ts";
import { convertListenerOptions } from "./listenerOptions.ts";
import { formatVolumeSize } from "./nodeSizes.ts";
import { assertNoPlaceholders, withOptionalSettings } from "./optionalSettings.ts";
import { convertAclsToRoles, type ExplicitUserAcl } from "./roles.ts";
import type { OptionalSetting, SourceCluster, SourceTopic, SourceUser } from "./source.ts";
import { convertTieredStorage, convertTieredTopic } from "./tieredStorage.ts";

export interface ImportedStackFile {
  readonly text: string;
  /** The items that were not imported, with the reasons. */
  readonly notes: readonly string[];
  /** The ways in which the stack differs from the source. */
  readonly changes: readonly string[];
  /** The open decisions, and the errors that `check` reports for the file. They must be fixed before deploying. */
  readonly errors: readonly string[];
}

type SettingsObject = Record<string, unknown>;
type Report = Readonly<Record<"notes" | "changes" | "problems", string[]>>;

const VERSION = defaultKafkaVersion("kraft");
/** The applications' namespaces are unknown, so this placeholder is used until the user replaces it. */
const PLACEHOLDER_NAMESPACE = "applications";

export function generateImportedStackFile(
  source: SourceCluster,
  today = new Date().toISOString().slice(0, 10),
): ImportedStackFile {
  const listenerOptions = convertListenerOptions(source);
  const notes = [...source.notes, ...listenerOptions.notes];
  const changes = [...(source.changes ?? [])];
  const problems = [...(source.problems ?? [])];
  const built = buildSettings({ ...source, config: listenerOptions.otherProperties }, { notes, changes, problems });
  // The JSON round trip drops undefined values.
  const required = JSON.parse(JSON.stringify(built)) as SettingsObject;
  const validate = (input: SettingsObject): readonly SettingsProblem[] => {
    try {
      loadSettings(input, { today });
      return [];
    } catch (error) {
      if (!(error instanceof SettingsError)) throw error;
      return error.problems.filter(({ severity }) => severity === "error");
    }
  };
  const addAccepted = (base: SettingsObject, optional: readonly OptionalSetting[]): SettingsObject =>
    withOptionalSettings(
      base,
      optional,
      (input) => validate({ ...input, environment: "prod", profile: "development" }),
      {
        notes,
        changes,
      },
    );
  const { optionalSettings = [], isExport } = source;
  if (!isExport) assertNoPlaceholders(optionalSettings);
  const withListeners = addAccepted(required, optionalSettings);
  const accepted = addAccepted(withListeners, listenerOptions.settingsFor(withListeners));
  const settings: SettingsObject = withCertificateLogins(accepted, source.users, changes);
  if (
    /"(?:configMap|secret|configMapKeyRef|secretKeyRef|persistentVolumeClaim)":/.test(
      JSON.stringify(settings["additions"] ?? {}),
    )
  )
    changes.push(
      "the ConfigMaps, Secrets and claims in additions must exist in the stack's namespace before you deploy",
    );
  const production = { ...settings, environment: "prod", profile: "production" };
  const refused = validate(production);
  // If the settings fail under the production profile, the development profile is used, so that production-only rules
  // do not block the import.
  const passesProduction = refused.length === 0;
  const finalSettings = passesProduction ? production : { ...settings, environment: "prod", profile: "development" };
  const errors = passesProduction ? [] : validate(finalSettings);
  const keys = new Set(errors.map(problemKey));
  const productionOnly = refused.filter((problem) => !keys.has(problemKey(problem)));
  if (productionOnly.length > 0) changes.push(describeProfileDowngrade(productionOnly));
  const config = Object.fromEntries(
    Object.entries(finalSettings).map(([key, value]) => [`kafka-platform:${key}`, value]),
  );
  const comments = [
    `Imported from ${source.from}.`,
    ...problems.map((problem) => `To fix: ${problem}.`),
    ...(source.preparations ?? []).map((preparation) => `Before you migrate: ${preparation}.`),
    ...notes.map((note) => `Not imported: ${note}.`),
    ...changes.map((change) => `Differs from the source: ${change}.`),
  ];
  const head = comments.map((line) => `# ${line.replaceAll(/\s+/g, " ")}\n`).join("");
  const text = `${head}${stringify({ config }, { lineWidth: 0, aliasDuplicateObjects: false })}`;
  return { text, notes, changes, errors: [...problems, ...errors.map(formatProblem)] };
}

const problemKey = ({ rule, path }: SettingsProblem): string => `${rule} ${path}`;

/** Returns one line with the problems grouped by rule, because the same rule often fails for every topic. */
function describeProfileDowngrade(refused: readonly SettingsProblem[]): string {
  const rules = Map.groupBy(refused, ({ rule }) => rule);
  const summaries = [...rules].map(([rule, [first, ...others]]) =>
    others.length === 0 ? `${rule} (${first?.path})` : `${rule} (${first?.path} and ${others.length} more)`,
  );
  return `profile is development, because the production profile refuses these settings: ${summaries.join(", ")}; for the details, set profile to production and check the stack file`;
}

function buildSettings(source: SourceCluster, report: Report): SettingsObject {
  const { notes, changes, problems } = report;
  const { brokers, volumeBytes, topics, nodes = {} } = source;
  const users = source.users.filter(({ name }) => checkUserName(name, notes));
  const mode = source.mode === "plaintext" && users.length > 0 ? "scram" : source.mode;
  if (mode !== source.mode)
    changes.push("clients must log in, so that ACLs apply; the listener that was read has no authentication");
  const tiered = convertTieredStorage(source.config, source.tieredStorage);
  const brokerSettings = convertBrokerProperties(tiered.otherProperties, brokers, nodes.kafka?.version ?? VERSION);
  notes.push(...brokerSettings.notes, ...tiered.notes);
  changes.push(...brokerSettings.changes, ...tiered.changes, ...describePasswordSecrets(users));
  problems.push(...brokerSettings.problems);
  const names = new Set(topics.map(({ name }) => name));
  const storage = {
    ...nodes.kafka?.storage,
    ...(volumeBytes === undefined ? {} : { data: formatVolumeSize(volumeBytes) }),
  };
  return {
    preset: "none",
    kafka: {
      replicas: brokers,
      ...nodes.kafka,
      ...(Object.keys(storage).length > 0 ? { storage } : {}),
      ...brokerSettings.settings,
    },
    controllers: nodes.controllers ?? { mode: brokers === 1 ? "combined" : "dedicated" },
    ...(nodes.rackAwareness ? { rackAwareness: nodes.rackAwareness } : {}),
    ...(mode === "plaintext" ? {} : { security: { mode } }),
    tieredStorage: tiered.settings,
    topics: { items: convertTopics(source, brokerSettings, report) },
    ...(mode === "plaintext" || users.length === 0
      ? {}
      : {
          clients: { namespaces: { [PLACEHOLDER_NAMESPACE]: { create: true } } },
          users: { items: Object.fromEntries(users.map((user) => [user.name, convertUser(user, names, notes)])) },
        }),
  };
}

/** Checks whether a user name is valid and not reserved, and adds a note otherwise. */
function checkUserName(name: string, notes: string[]): boolean {
  const isTaken = [ANONYMOUS_USER, ...Object.values(PLATFORM_USERS)].includes(name);
  if (isTaken) notes.push(`user ${name}: the platform has its own user with that name`);
  else if (!USER_NAME_PATTERN.test(name))
    notes.push(`user ${name}: this is not a valid name for a user with a password`);
  return !isTaken && USER_NAME_PATTERN.test(name);
}

/** Returns the topics' settings by name, and adds one note for each config that cannot be imported. */
function convertTopics(
  { topics, config }: SourceCluster,
  { replicationFactor }: ImportedBrokerSettings,
  { notes, problems }: Report,
): SettingsObject {
  const skipped: { config: string; topic: string }[] = [];
  const policy = config["log.cleanup.policy"];
  // The broker's cleanup policy is copied to each topic, because a stack's topics default to `delete` instead of
  // inheriting it.
  const inherited = policy === undefined ? {} : { "cleanup.policy": policy };
  const items = topics.map((topic) => {
    const tiered = convertTieredTopic({ ...inherited, ...topic.config }, config);
    const { settings, unknown } = convertTopic({ ...topic, config: tiered.others }, replicationFactor, problems);
    for (const key of unknown) skipped.push({ config: key, topic: topic.name });
    return [topic.name, { ...settings, ...tiered.settings }] as const;
  });
  for (const [key, entries] of Map.groupBy(skipped, (entry) => entry.config))
    notes.push(
      `config ${key} of topic ${entries.map(({ topic }) => topic).join(", ")}: the stack does not accept this key or its value`,
    );
  return Object.fromEntries(items);
}

function convertTopic(
  { name, partitions, replicationFactor, config }: SourceTopic,
  defaultFactor: number,
  problems: string[],
) {
  const settings: SettingsObject = {};
  const others: Record<string, string> = {};
  const unknown: string[] = [];
  for (const [key, value] of Object.entries(config)) {
    const [setting, read] = (Object.hasOwn(TOPIC_PROPERTY_MAPPINGS, key) && TOPIC_PROPERTY_MAPPINGS[key]) || [];
    const converted = read?.(value);
    const unreadable =
      setting && describeUnreadableValue(formatSettingPath(["topics", "items", name, setting]), key, value);
    if (setting !== undefined && converted !== undefined) settings[setting] = converted;
    else if (unreadable) problems.push(unreadable);
    else if (setting !== undefined || managedTopicKeyReason(key) !== undefined || !isKnownTopicConfigKey(VERSION, key))
      unknown.push(`${key}=${redactPropertyValue(key, value)}`);
    else others[key] = value;
  }
  return {
    unknown,
    settings: {
      partitions,
      ...(replicationFactor === defaultFactor ? {} : { replicationFactor }),
      ...settings,
      ...(Object.keys(others).length > 0 ? { config: others } : {}),
    },
  };
}

/** A stack looks a password up under the user's name, whereas the source's Secret may use any key. */
function describePasswordSecrets(users: readonly SourceUser[]): string[] {
  const entries = users.flatMap(({ name: user, passwordSecret }) =>
    passwordSecret ? { user, ...passwordSecret } : [],
  );
  return [...Map.groupBy(entries, ({ name }) => name)].map(([secret, all]) => {
    const keys = all.map(({ user, key }) => (key === user ? user : `${user} (${key} in the source)`));
    return `passwordFrom refers to the Secret ${secret}; before you deploy, create it in the stack's namespace, with each password under its user's name: ${keys.join(", ")} (docs/migrate.md#keep-the-passwords)`;
  });
}

/** Matches conventional client IDs. Kafka itself accepts any string. */
const CLIENT_ID = /^[\w.-]+$/;

function convertUser(
  { name, acls, quotas, passwordSecret }: SourceUser,
  topics: ReadonlySet<string>,
  notes: string[],
): SettingsObject {
  const permissions = convertAclsToRoles(acls, topics);
  const { [ANY_CLIENT_ID]: own = {}, ...clients } = quotas;
  const known = Object.entries(clients).filter(([client]) => CLIENT_ID.test(client));
  const invalidClientIds = Object.keys(clients).filter((client) => !CLIENT_ID.test(client));
  if (invalidClientIds.length > 0) notes.push(`quotas of user ${name} for client ids ${invalidClientIds.join(", ")}`);
  const hasZeroQuota = [own, ...Object.values(clients)].some((limits) => Object.values(limits).includes(0));
  if (hasZeroQuota)
    notes.push(`quotas of user ${name} that are 0: the stack does not accept a quota that blocks a user completely`);
  const clientIds = Object.fromEntries(known.map(([client, limits]) => [client, toQuotaSettings(limits)]));
  const limits = { ...toQuotaSettings(own), ...(Object.keys(clientIds).length > 0 ? { clientIds } : {}) };
  return {
    passwordFrom: passwordSecret?.name,
    ...(permissions.grants.length > 0 ? { roles: permissions.grants.map(toRoleEntry) } : {}),
    ...(permissions.acls.length > 0 ? { acls: permissions.acls.map(toAclEntry) } : {}),
    ...(Object.keys(limits).length > 0 ? { quotas: limits } : {}),
  };
}

const toRoleEntry = (grant: RoleGrant): SettingsObject =>
  Object.fromEntries(
    Object.entries<string | readonly string[] | null>({ ...grant }).filter(
      ([, value]) => value !== null && value.length > 0,
    ),
  );

const toAclEntry = ({ permission, operations, resource, name, pattern, host }: ExplicitUserAcl): SettingsObject => ({
  ...(permission === "allow" ? {} : { permission }),
  operations,
  resource,
  ...(name === ACL_CLUSTER_RESOURCE_NAME ? {} : { name }),
  ...(pattern === "literal" ? {} : { pattern }),
  ...(host === "*" ? {} : { host }),
});

const toQuotaSettings = (quotas: QuotaLimits): SettingsObject => {
  const { producer_byte_rate, consumer_byte_rate, request_percentage, controller_mutation_rate } = quotas;
  const limits = {
    producerRate: producer_byte_rate,
    consumerRate: consumer_byte_rate,
    requestPercentage: request_percentage,
    mutationRate: controller_mutation_rate,
  };
  // Zero quotas are dropped, because 0 would mean no quota in a stack file.
  return Object.fromEntries(Object.entries(limits).filter(([, value]) => value !== undefined && value > 0));
};
