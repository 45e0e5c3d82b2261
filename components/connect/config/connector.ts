/** The declared form of a connector. The program writes it to a ConfigMap, and the agent reads it from there. */

import { parseJsonFile } from "../../../kafka/values/jsonFile.ts";
import { formatRedacted } from "../../../kafka/values/redaction.ts";

export const CONNECTOR_STATES = ["running", "paused", "stopped", "absent"] as const;

export interface ConnectorSpec {
  readonly name: string;
  readonly state: (typeof CONNECTOR_STATES)[number];
  /** The config as Connect accepts it. It may contain references to secrets, but never the secrets themselves. */
  readonly config: Readonly<Record<string, string>>;
  /** Opts out of automatic restarts. It is not part of the config, because changing the config restarts the connector. */
  readonly autoRestart?: false;
}

/** Returns whether a connector may be restarted automatically if its workers have `autoRestart`. */
export const allowsAutoRestart = ({ state, autoRestart }: ConnectorSpec): boolean =>
  state === "running" && autoRestart !== false;

/**
 * The config key that marks the stack's connectors among all those on its workers. Connect keeps config keys that it
 * does not know.
 */
export const MANAGED_CONNECTOR_MARKER_KEY = "kafka-platform.declared";

/**
 * The config key that marks connectors which were stopped because clients switched to the mirror's target cluster. A
 * deployment leaves them stopped.
 */
export const SWITCHED_OVER_CONNECTOR_KEY = "kafka-platform.switched";

/** The config key that makes MirrorMaker copy topic configs in addition to records. */
export const SYNC_CONFIGS_KEY = "sync.topic.configs.enabled";

/**
 * The config key that lists patterns of the groups that a mirror must skip because they have moved to its target
 * cluster. A deployment preserves it.
 */
export const MOVED_GROUPS_CONNECTOR_KEY = "kafka-platform.moved-groups";

export const renderConnector = (connector: ConnectorSpec): string => `${JSON.stringify(connector, null, 2)}\n`;

/**
 * Parses and validates a connector file.
 * @param file the file name to use in error messages
 * @throws Error that says what was found and what was expected
 */
export function parseConnector(file: string, text: string): ConnectorSpec {
  const value = parseJsonFile(file, text);
  const { name, state, config, autoRestart } = (value ?? {}) as Partial<Record<keyof ConnectorSpec, unknown>>;
  const expected = (key: string, what: string, found: unknown) =>
    new Error(`${file}: ${key}: found ${formatRedacted(found, key)}, expected ${what}`);
  if (typeof name !== "string" || name === "") throw expected("name", "a non-empty string", name);
  const known = CONNECTOR_STATES.find((candidate) => candidate === state);
  if (known === undefined) throw expected("state", CONNECTOR_STATES.join(" or "), state);
  if (typeof config !== "object" || config === null || Array.isArray(config))
    throw expected("config", "an object", config);
  const wrong = Object.entries(config).find(([, setting]) => typeof setting !== "string");
  if (wrong) throw expected(`config.${wrong[0]}`, "a string", wrong[1]);
  if (autoRestart !== undefined && typeof autoRestart !== "boolean")
    throw expected("autoRestart", "true or false", autoRestart);
  return {
    name,
    state: known,
    config: config as Record<string, string>,
    ...(autoRestart === false && { autoRestart }),
  };
}
