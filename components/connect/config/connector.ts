/** A connector as a stack declares it: written by the program into a ConfigMap, read by the agent. */

import { show } from "../../../kafka/values/plainSecrets.ts";
import { messageOf } from "../../../kafka/values/words.ts";

export const CONNECTOR_STATES = ["running", "paused", "absent"] as const;

export interface Connector {
  readonly name: string;
  readonly state: (typeof CONNECTOR_STATES)[number];
  /** Its settings as Connect takes them; references to secrets, never secrets. */
  readonly config: Readonly<Record<string, string>>;
}

/** Marks connectors of the stack among those on its workers; Connect keeps settings that it does not know. */
export const DECLARED = "kafka-platform.declared";

/** Marks those that are stopped because clients have changed over to the cluster that was copied to; `up` leaves them stopped. */
export const SWITCHED = "kafka-platform.switched";

/** Groups that a copy leaves alone, as patterns, since they have changed over to where it leads; `up` keeps to that. */
export const MOVED_GROUPS = "kafka-platform.moved-groups";

export const renderConnector = (connector: Connector): string => `${JSON.stringify(connector, null, 2)}\n`;

/**
 * Reads a connector.
 * @param file name used in messages
 * @throws Error that says what was found and what was expected
 */
export function parseConnector(file: string, text: string): Connector {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new Error(`${file}: expected JSON: ${messageOf(error)}`, {
      cause: error,
    });
  }
  const { name, state, config } = (value ?? {}) as Partial<Record<keyof Connector, unknown>>;
  const expected = (key: string, what: string, found: unknown) =>
    new Error(`${file}: ${key}: found ${show(found, key)}, expected ${what}`);
  if (typeof name !== "string" || name === "") throw expected("name", "a text that is not empty", name);
  const known = CONNECTOR_STATES.find((one) => one === state);
  if (known === undefined) throw expected("state", CONNECTOR_STATES.join(" or "), state);
  if (typeof config !== "object" || config === null || Array.isArray(config))
    throw expected("config", "an object", config);
  const wrong = Object.entries(config).find(([, one]) => typeof one !== "string");
  if (wrong) throw expected(`config.${wrong[0]}`, "a text", wrong[1]);
  return { name, state: known, config: config as Record<string, string> };
}
