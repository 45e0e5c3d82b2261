/** Tests the properties file with which Kafka's own tools connect to the node in whose pod they run. */
import assert from "node:assert/strict";
import { adminConfigFiles, adminConfigPath } from "../../../../../components/brokers/config/adminProperties.ts";
import {
  brokerProperties,
  controllerProperties,
  type ServerPropertiesInput,
} from "../../../../../components/brokers/config/serverProperties.ts";
import { flattenProperties, type GroupedProperties } from "../../../../../kafka/properties.ts";
import type { InterNodeAuthentication, SecurityMode } from "../../../../../kafka/security/modes.ts";
import { listenerModeState, nextSecurityStep } from "../../../../../kafka/security/steps.ts";
import { DEDICATED, INPUT } from "../../../../support/nodes/serverInput.ts";

const secured = (mode: SecurityMode, betweenNodes: InterNodeAuthentication = "tls"): ServerPropertiesInput => ({
  ...DEDICATED,
  security: { mode, betweenNodes },
});
const mapOf = (properties: GroupedProperties) => new Map(flattenProperties(properties));
const tools = (input: ServerPropertiesInput) => mapOf(adminConfigFiles(input, "broker")["admin.properties"] ?? []);
const quorumTools = (input: ServerPropertiesInput) =>
  mapOf(adminConfigFiles(input, "controller")["admin-controller.properties"] ?? []);

/** Returns the protocol of the node's listener on the given port. */
function protocolAt(node: GroupedProperties, port: string): string | undefined {
  const found = mapOf(node);
  const [, name = ""] = new RegExp(`(\\w+)://:${port}\\b`).exec(found.get("listeners") ?? "") ?? [];
  return new RegExp(`\\b${name}:(\\w+)`).exec(found.get("listener.security.protocol.map") ?? "")?.[1];
}
const portOf = (address: string | undefined) => address?.replace(/^localhost:/, "") ?? "";

const MODES: readonly SecurityMode[] = ["plaintext", "scram", "scram-tls"];
/** Returns the states on the way from one security mode to another. Each step is one deployment. */
function way(
  from: SecurityMode,
  towards: SecurityMode,
  betweenNodes: InterNodeAuthentication,
): ServerPropertiesInput[] {
  const states = [secured(from, betweenNodes)];
  for (let step = 0; step < 3; step += 1) {
    const last = states.at(-1) ?? assert.fail();
    const { used, alongside } = nextSecurityStep(listenerModeState(last), towards);
    states.push({ ...last, listeners: used.listeners, security: { mode: used.mode, betweenNodes, alongside } });
  }
  return states;
}
const WAYS = MODES.flatMap((from) =>
  MODES.flatMap((towards) => (["tls", "scram"] as const).map((between) => way(from, towards, between))),
);

describe("the properties file for Kafka's command-line tools", () => {
  it("R-LSN-10 uses the protocol of the listener at its port, both before and after the node restarts", () => {
    for (const states of WAYS) {
      states.forEach((state, index) => {
        for (const node of [state, states[index - 1] ?? state]) {
          const what = `${JSON.stringify(state.security)} at ${JSON.stringify(node.security)}`;
          const client = tools(state);
          const brokerEndpoint = protocolAt(brokerProperties(node), portOf(client.get("bootstrap.servers")));
          assert.equal(client.get("security.protocol"), brokerEndpoint, what);
          const quorum = quorumTools(state);
          const there = protocolAt(controllerProperties(node), portOf(quorum.get("bootstrap.controllers")));
          assert.equal(quorum.get("security.protocol"), there, what);
        }
      });
    }
  });

  it("R-LSN-10 also exists in plaintext mode, without credentials", () => {
    assert.deepEqual(
      [...tools(secured("plaintext"))],
      [
        ["bootstrap.servers", "localhost:9092"],
        ["security.protocol", "PLAINTEXT"],
      ],
    );
  });

  it("R-LSN-10 R-USR-02 logs in as the admin, and refers to a mounted file instead of containing the password", () => {
    for (const state of [secured("scram"), secured("scram-tls"), secured("scram-tls", "scram")]) {
      const found = tools(state);
      assert.equal(found.get("sasl.mechanism"), "SCRAM-SHA-512");
      assert.match(
        found.get("sasl.jaas.config") ?? "",
        /username="kafka-admin" password="\$\{secret:\/run\/secrets\/kafka-platform\/nodes:admin-password\}";$/,
      );
      assert.equal(found.get("config.providers.secret.param.allowed.paths"), "/run/secrets/kafka-platform/nodes");
    }
  });

  it("R-LSN-10 R-TLS-02 trusts the nodes' CA if connections are encrypted", () => {
    assert.equal(
      tools(secured("scram-tls")).get("ssl.truststore.location"),
      "/run/secrets/kafka-platform/certificates/ca.crt",
    );
    assert.equal(tools(secured("scram")).get("ssl.truststore.location"), undefined);
  });

  it("authenticates to controllers as a node, with the controller password or the node certificate", () => {
    const byPassword = quorumTools(secured("scram")).get("sasl.jaas.config") ?? "";
    assert.match(byPassword, /username="kafka-broker" password="\$\{secret:[^}]*:controller-password\}"/);
    const byCertificate = quorumTools(secured("scram-tls"));
    assert.equal(byCertificate.get("sasl.mechanism"), undefined);
    assert.equal(
      byCertificate.get("ssl.keystore.location"),
      "/run/secrets/kafka-platform/certificates/tls-combined.pem",
    );
  });

  it("exists in the mounted ConfigMap once for each role of the node", () => {
    assert.deepEqual(Object.keys(adminConfigFiles(INPUT, "combined")), [
      "admin.properties",
      "admin-controller.properties",
    ]);
    assert.deepEqual(Object.keys(adminConfigFiles(INPUT, "broker")), ["admin.properties"]);
    assert.deepEqual(Object.keys(adminConfigFiles(INPUT, "controller")), ["admin-controller.properties"]);
    assert.equal(adminConfigPath("CLIENT"), "/etc/kafka-platform/admin.properties");
  });
});
