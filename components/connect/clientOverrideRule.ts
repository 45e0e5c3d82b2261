/** Checks the client settings that a connector has for itself. */

import { clientsSupportingKey } from "../../kafka/catalogue/catalogue.ts";
import { suggestSimilarDottedKeys } from "../../kafka/values/suggestions.ts";
import { findKafkaVersionInfo } from "../../kafka/versions.ts";
import { memoize } from "../shared/memoize.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import {
  type ClientOverride,
  listClientOverrides,
  OVERRIDABLE_CLIENT_KEYS,
  OVERRIDE_POLICY_KEY,
} from "./config/clientOverrides.ts";
import { isSink, SINK_GROUP_KEY, sinkGroup } from "./config/role.ts";
import { connectorKeyPath, defineConnectorRule } from "./connectorRule.ts";
import { CONNECT_APP } from "./connectors.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

type Problem = Omit<RuleFinding, "path" | "found">;

const POLICY_PATH = `connect.config["${OVERRIDE_POLICY_KEY}"]`;

const CONNECTION_PROPERTY = /^(?:bootstrap|security|sasl|ssl)\./;

/** The first row that matches a property says why a connector cannot have its own value. */
const FIXED_PROPERTIES: readonly (readonly [property: RegExp, why: string])[] = [
  [CONNECTION_PROPERTY, "all connectors use the workers' brokers and credentials"],
  [
    /^(?:acks|enable\.idempotence|retries|max\.in\.flight\..+|transactional\.id)$/,
    "the workers write the records of sources exactly once",
  ],
  [/^group\.instance\.id$/, "all tasks of the connector would have this id, and would fence each other"],
  [
    /^(?:enable\.auto\.commit|(?:key|value)\.(?:de)?serializer)$/,
    "Connect commits offsets and converts records itself",
  ],
];

function findPropertyProblem({ client, property }: ClientOverride): Problem | undefined {
  const clients: readonly string[] = clientsSupportingKey(property);
  const [other] = clients;
  if (client !== "admin" && other !== undefined && !clients.includes(client))
    return { expected: `a ${client} property`, remedy: `write ${other}.override.${property}` };
  if (OVERRIDABLE_CLIENT_KEYS.includes(property)) return undefined;
  const expected = "a client property that a connector may override";
  const [, why] = FIXED_PROPERTIES.find(([pattern]) => pattern.test(property)) ?? [];
  if (why !== undefined) return { expected, remedy: `remove it, because ${why}` };
  const [similar] = other === undefined ? suggestSimilarDottedKeys(property, OVERRIDABLE_CLIENT_KEYS) : [];
  return {
    expected,
    remedy:
      similar === undefined
        ? `move it to connect.config as ${client}.${property}, where it applies to all connectors`
        : `write ${client}.override.${similar}`,
  };
}

function findPolicyProblem({ connect, kafka }: ConnectSettingsView): Problem | undefined {
  const policy = connect.config[OVERRIDE_POLICY_KEY];
  if (policy === undefined && findKafkaVersionInfo(kafka.version)?.connectorOverrideAllowlist !== true)
    return {
      expected: "Kafka 4.2 or later, because older workers cannot limit what a connector overrides",
      remedy: `upgrade Kafka, or set ${POLICY_PATH}=All, with which any client of the REST API can also override credentials`,
    };
  return policy === "None" ? { expected: "workers that allow overrides", remedy: `remove ${POLICY_PATH}` } : undefined;
}

const sinksByGroup = memoize(({ connectors }: ConnectSettingsView["connect"]) =>
  Map.groupBy(
    Object.entries(connectors).filter(([, connector]) => connector.state !== "absent" && isSink(connector)),
    ([name, { config }]) => sinkGroup(name, config),
  ),
);

function findGroupProblem(name: string, connector: DeclaredConnector, stack: ConnectSettingsView): Problem | undefined {
  if (!isSink(connector)) return { expected: "no group, because a source reads no topic", remedy: "remove it" };
  const group = sinkGroup(name, connector.config);
  const [other] =
    sinksByGroup(stack.connect)
      .get(group)
      ?.find(([sink]) => sink !== name) ?? [];
  const remedy = "choose another name, or remove the key";
  if (group === "" || group === "*" || group.includes("${")) return { expected: "the name of a group", remedy };
  if (other === undefined && group !== CONNECT_APP) return undefined;
  const owner = other === undefined ? "the workers" : `${other}, which would get a part of the records`;
  return { expected: `a group of its own, but ${group} is the group of ${owner}`, remedy };
}

function checkOverrides(name: string, connector: DeclaredConnector, stack: ConnectSettingsView): RuleFinding[] {
  // If the stack chooses its own policy, the workers decide on the other properties when the Job validates them.
  const hasOwnPolicy = (stack.connect.config[OVERRIDE_POLICY_KEY] ?? "None") !== "None";
  return listClientOverrides(connector.config).flatMap((override) => {
    const { key, property } = override;
    const problem =
      (hasOwnPolicy && !CONNECTION_PROPERTY.test(property) ? undefined : findPropertyProblem(override)) ??
      (key === SINK_GROUP_KEY ? findGroupProblem(name, connector, stack) : undefined) ??
      findPolicyProblem(stack);
    return problem === undefined ? [] : [{ path: connectorKeyPath(name, key), found: key, ...problem }];
  });
}

export const CLIENT_OVERRIDE_RULE = {
  ...defineConnectorRule(
    "error",
    {
      id: "connector-client-override",
      summary:
        "A connector may override client properties such as its group or its record size, but must not override its brokers, credentials or security settings.",
    },
    checkOverrides,
  ),
  // Release 0.6.0 allowed any override with a policy of the stack's own. Without one, the workers still enforce their list.
  overridable: true,
};
