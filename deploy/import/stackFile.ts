/** The stack file that gives what another Kafka has, with what it leaves out and why in its first lines. */
import { stringify } from "yaml";
import { CLUSTER_NAME } from "../../kafka/access/acl.ts";
import { ANONYMOUS, PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import type { Grant } from "../../kafka/access/roles.ts";
import { ANY_CLIENT, type Quotas, USER_NAME } from "../../kafka/access/userFile.ts";
import { topicKey } from "../../kafka/catalogue/catalogue.ts";
import { ownedTopicKey } from "../../kafka/ownedKeys.ts";
import { shownText } from "../../kafka/values/plainSecrets.ts";
import { defaultVersion } from "../../kafka/versions.ts";
import { formatProblem, loadSettings, type Problem, SettingsError } from "../../stacks/settings/load.ts";
import { type BrokerPart, brokerPart } from "./brokerProperties.ts";
import { TOPIC_SETTINGS } from "./brokerSettings.ts";
import { type OwnAcl, rightsOf } from "./roles.ts";
import type { SourceCluster, SourceTopic, SourceUser } from "./source.ts";

export interface Imported {
  readonly text: string;
  /** What is left out, and why. */
  readonly notes: readonly string[];
  /** What is otherwise than there. */
  readonly changes: readonly string[];
  /** What `config check` says of it that has to be mended before an `up`. */
  readonly errors: readonly string[];
}

type Tree = Record<string, unknown>;

const VERSION = defaultVersion("kraft");
const GIB = 2 ** 30;
/** Where the applications are is not known: it stands for their namespaces until somebody names them. */
const APPLICATIONS = "applications";

export function stackFileOf(source: SourceCluster, today = new Date().toISOString().slice(0, 10)): Imported {
  const notes = [...source.notes];
  const changes = [...(source.changes ?? [])];
  // Without what is undefined.
  const settings = JSON.parse(JSON.stringify(settingsOf(source, notes, changes))) as Tree;
  const errorsOf = (input: Tree): readonly Problem[] => {
    try {
      loadSettings(input, { today });
      return [];
    } catch (error) {
      if (!(error instanceof SettingsError)) throw error;
      return error.problems.filter(({ severity }) => severity === "error");
    }
  };
  const production = { ...settings, environment: "prod", profile: "production" };
  const refused = errorsOf(production);
  // What is no error but in production is said there, and stands in nobody's way here.
  const isFit = refused.length === 0;
  const own = isFit ? production : { ...settings, environment: "prod", profile: "development" };
  const errors = isFit ? [] : errorsOf(own);
  const keys = new Set(errors.map(keyOf));
  const strict = refused.filter((problem) => !keys.has(keyOf(problem)));
  if (strict.length > 0) changes.push(developmentFor(strict));
  const config = Object.fromEntries(Object.entries(own).map(([key, value]) => [`kafka-platform:${key}`, value]));
  const comments = [
    `Made of ${source.from}.`,
    ...notes.map((note) => `Not taken over: ${note}.`),
    ...changes.map((change) => `Otherwise here: ${change}.`),
  ];
  const head = comments.map((line) => `# ${line.replaceAll(/\s+/g, " ")}\n`).join("");
  const text = `${head}${stringify({ config }, { lineWidth: 0 })}`;
  return { text, notes, changes, errors: errors.map(formatProblem) };
}

const keyOf = ({ rule, path }: Problem): string => `${rule} ${path}`;

/** One line, by rule: the same is often true of each topic. */
function developmentFor(refused: readonly Problem[]): string {
  const rules = new Map<string, string[]>();
  for (const { rule, path } of refused) rules.set(rule, [...(rules.get(rule) ?? []), path]);
  const told = [...rules].map(([rule, [first = "", ...others]]) =>
    others.length === 0 ? `${rule} (${first})` : `${rule} (${first} and ${others.length} more)`,
  );
  return `profile is development, as production refuses what is so there: ${told.join(", ")}; with profile production "npm run config -- check" names each`;
}

function settingsOf(source: SourceCluster, notes: string[], changes: string[]): Tree {
  const { brokers, volumeBytes, topics, nodes = {} } = source;
  const users = source.users.filter(({ name }) => isFree(name, notes));
  const mode = source.mode === "plaintext" && users.length > 0 ? "scram" : source.mode;
  if (mode !== source.mode)
    changes.push("clients log in, so that users have their rights; by the listener that was read they don't");
  const part = brokerPart(source.config, brokers);
  notes.push(...part.notes);
  const names = new Set(topics.map(({ name }) => name));
  const storage = {
    ...nodes.kafka?.storage,
    ...(volumeBytes === undefined ? {} : { data: `${Math.ceil(volumeBytes / GIB)}Gi` }),
  };
  return {
    preset: "none",
    kafka: {
      replicas: brokers,
      ...nodes.kafka,
      ...(Object.keys(storage).length > 0 ? { storage } : {}),
      ...part.settings,
    },
    controllers: nodes.controllers ?? { mode: brokers === 1 ? "combined" : "dedicated" },
    ...(nodes.rackAwareness ? { rackAwareness: nodes.rackAwareness } : {}),
    ...(mode === "plaintext" ? {} : { security: { mode } }),
    topics: { items: topicsOf(source, part, notes) },
    ...(mode === "plaintext" || users.length === 0
      ? {}
      : {
          clients: { namespaces: { [APPLICATIONS]: { create: true } } },
          users: { items: Object.fromEntries(users.map((user) => [user.name, userOf(user, names, notes)])) },
        }),
  };
}

/** Whether a user may have that name here. */
function isFree(name: string, notes: string[]): boolean {
  const isTaken = [ANONYMOUS, ...Object.values(PLATFORM_USERS)].includes(name);
  if (isTaken) notes.push(`user ${name}: the platform has one of its own by that name`);
  else if (!USER_NAME.test(name)) notes.push(`user ${name}: no name that logs in with a password here`);
  return !isTaken && USER_NAME.test(name);
}

/** Topics by name, and the configs that none of them can have here, told once. */
function topicsOf({ topics, config }: SourceCluster, { replicationFactor }: BrokerPart, notes: string[]): Tree {
  const left = new Map<string, string[]>();
  const policy = config["log.cleanup.policy"];
  // A stack's topics have that of their own, and delete where they state none.
  const inherited = policy === undefined ? {} : { "cleanup.policy": policy };
  const items = topics.map((topic) => {
    const { settings, unknown } = topicOf({ ...topic, config: { ...inherited, ...topic.config } }, replicationFactor);
    for (const key of unknown) left.set(key, [...(left.get(key) ?? []), topic.name]);
    return [topic.name, settings] as const;
  });
  for (const [key, names] of left)
    notes.push(`config ${key} of topic ${names.join(", ")}: a topic can't have it here, or not that value`);
  return Object.fromEntries(items);
}

function topicOf({ partitions, replicationFactor, config }: SourceTopic, usual: number) {
  const settings: Tree = {};
  const others: Record<string, string> = {};
  const unknown: string[] = [];
  for (const [key, value] of Object.entries(config)) {
    const [setting, read] = TOPIC_SETTINGS[key] ?? [];
    const taken = read?.(value);
    if (setting !== undefined && taken !== undefined) settings[setting] = taken;
    else if (setting !== undefined || ownedTopicKey(key) !== undefined || !topicKey(VERSION, key))
      unknown.push(`${key}=${shownText(key, value)}`);
    else others[key] = value;
  }
  return {
    unknown,
    settings: {
      partitions,
      ...(replicationFactor === usual ? {} : { replicationFactor }),
      ...settings,
      ...(Object.keys(others).length > 0 ? { config: others } : {}),
    },
  };
}

/** Client ids as people name them; Kafka takes any text. */
const CLIENT_ID = /^[\w.-]+$/;

function userOf({ name, acls, quotas }: SourceUser, topics: ReadonlySet<string>, notes: string[]): Tree {
  const rights = rightsOf(acls, topics);
  const { [ANY_CLIENT]: own = {}, ...clients } = quotas;
  const known = Object.entries(clients).filter(([client]) => CLIENT_ID.test(client));
  const strange = Object.keys(clients).filter((client) => !CLIENT_ID.test(client));
  if (strange.length > 0) notes.push(`quotas of user ${name} for client ids ${strange.join(", ")}`);
  const none = [own, ...Object.values(clients)].some((limits) => Object.values(limits).includes(0));
  if (none)
    notes.push(`quotas of user ${name} that are 0, by which it could do nothing: a stack has none of that kind`);
  const clientIds = Object.fromEntries(known.map(([client, limits]) => [client, limitsOf(limits)]));
  const limits = { ...limitsOf(own), ...(Object.keys(clientIds).length > 0 ? { clientIds } : {}) };
  return {
    ...(rights.grants.length > 0 ? { roles: rights.grants.map(roleOf) } : {}),
    ...(rights.acls.length > 0 ? { acls: rights.acls.map(aclOf) } : {}),
    ...(Object.keys(limits).length > 0 ? { quotas: limits } : {}),
  };
}

const roleOf = (grant: Grant): Tree =>
  Object.fromEntries(
    Object.entries<string | readonly string[] | null>({ ...grant }).filter(
      ([, value]) => value !== null && value.length > 0,
    ),
  );

const aclOf = ({ permission, operations, resource, name, pattern, host }: OwnAcl): Tree => ({
  ...(permission === "allow" ? {} : { permission }),
  operations,
  resource,
  ...(name === CLUSTER_NAME ? {} : { name }),
  ...(pattern === "literal" ? {} : { pattern }),
  ...(host === "*" ? {} : { host }),
});

const limitsOf = (quotas: Quotas): Tree => {
  const { producer_byte_rate, consumer_byte_rate, request_percentage, controller_mutation_rate } = quotas;
  const limits = {
    producerRate: producer_byte_rate,
    consumerRate: consumer_byte_rate,
    requestPercentage: request_percentage,
    mutationRate: controller_mutation_rate,
  };
  // A quota of 0 would be none here.
  return Object.fromEntries(Object.entries(limits).filter(([, value]) => value !== undefined && value > 0));
};
