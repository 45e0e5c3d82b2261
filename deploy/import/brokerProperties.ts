/** Properties of brokers as a stack file has them. Each becomes a setting, stays a property, or is named as left out. */
import { brokerKey } from "../../kafka/catalogue/catalogue.ts";
import { ownedBrokerKey } from "../../kafka/ownedKeys.ts";
import { defaultMinInSync } from "../../kafka/topicSettings.ts";
import { mayBeSecret, shownText } from "../../kafka/values/plainSecrets.ts";
import { defaultVersion } from "../../kafka/versions.ts";
import { BROKER_SETTINGS } from "./brokerSettings.ts";

export type Properties = Readonly<Record<string, string>>;

export interface BrokerPart {
  /** Below `kafka`. */
  readonly settings: Readonly<Record<string, unknown>>;
  readonly replicationFactor: number;
  readonly notes: readonly string[];
}

const VERSION = defaultVersion("kraft");
/** Classes that Kafka's own image may lack. */
const PLUGIN = /(?:\.class(?:\.name|es)?|reporters|interceptors|\.class\.path)$/;

const COPIES = "default.replication.factor";
const OLD_LIMIT = "log.message.timestamp.difference.max.ms";
const LIMIT = "log.message.timestamp.after.max.ms";
const HOUR = "3600000";
const NO_LIMIT = String(2n ** 63n - 1n);

export function brokerPart(stated: Properties, brokers: number): BrokerPart {
  const { [COPIES]: copies, ...others } = withLimit(stated);
  const notes: string[] = [];
  const replicationFactor = copiesOf(copies, brokers, notes);
  const settings: Record<string, unknown> = {};
  for (const [key, [setting, read]] of Object.entries(BROKER_SETTINGS)) {
    const value = others[key];
    if (value === undefined || setting in settings) continue;
    const taken = read(value);
    if (taken === undefined)
      notes.push(`broker property ${key}=${shownText(key, value)}: kafka.${setting} has no such value`);
    else settings[setting] = taken;
  }
  const minInSync = settings["minInSyncReplicas"] ?? defaultMinInSync(replicationFactor);
  const same = sameHere(replicationFactor, Number(minInSync));
  const config: Record<string, string> = {};
  const [owned, unknown, secret]: [string[], string[], string[]] = [[], [], []];
  for (const [key, value] of Object.entries(others)) {
    if (key in BROKER_SETTINGS || same[key] === value) continue;
    const why = ownedBrokerKey(key);
    if (why !== undefined) owned.push(`${key}${remedyOf(why)}`);
    else if (brokerKey(VERSION, key) === undefined || PLUGIN.test(key)) unknown.push(key);
    else if (mayBeSecret(key, value)) secret.push(key);
    else config[key] = value;
  }
  if (owned.length > 0) notes.push(`broker properties that a stack sets itself: ${owned.join(", ")}`);
  if (unknown.length > 0)
    notes.push(`broker properties that Kafka ${VERSION} does not know, or that name a class: ${unknown.join(", ")}`);
  if (secret.length > 0)
    notes.push(`broker properties that hold a secret, which a stack file never does: ${secret.join(", ")}`);
  return {
    settings: {
      ...settings,
      ...(replicationFactor === Math.min(3, brokers) ? {} : { replicationFactor }),
      ...(Object.keys(config).length > 0 ? { config } : {}),
    },
    replicationFactor,
    notes,
  };
}

const remedyOf = (why: string): string => {
  const [, setting] = /use (.*) instead$/.exec(why) ?? [];
  return setting === undefined ? "" : ` (${setting})`;
};

/** Copies of topics that state none, and of Kafka's own: these must not have a single one because others have. */
function copiesOf(stated: string | undefined, brokers: number, notes: string[]): number {
  const usual = Math.min(3, brokers);
  const copies = Number(stated ?? usual);
  if (Number.isInteger(copies) && copies > 1 && copies <= brokers) return copies;
  if (copies !== usual)
    notes.push(
      `${COPIES}=${stated ?? ""}: kafka.replicationFactor is also that of Kafka's own topics, and stays ${usual}`,
    );
  return usual;
}

/** What a stack has anyway, where the value is that. */
const sameHere = (copies: number, minInSync: number): Properties => ({
  "offsets.topic.replication.factor": String(copies),
  "transaction.state.log.replication.factor": String(copies),
  "share.coordinator.state.topic.replication.factor": String(copies),
  "transaction.state.log.min.isr": String(minInSync),
  "share.coordinator.state.topic.min.isr": String(minInSync),
  "unclean.leader.election.enable": "false",
  "controlled.shutdown.enable": "true",
});

/**
 * Up to 3.9 a record could be of any time to come; since 4.0 brokers refuse one that is an hour ahead, and a copy of it stops there.
 * Before 3.6 the limit had another name.
 */
function withLimit(stated: Properties): Properties {
  const { [OLD_LIMIT]: old, [LIMIT]: limit, ...others } = stated;
  const known = limit === undefined || limit === NO_LIMIT ? (old ?? limit) : limit;
  return known === undefined || known === HOUR ? others : { ...others, [LIMIT]: known };
}
