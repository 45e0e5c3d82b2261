/**
 * Tests changing the security mode of a running cluster. No node, Job or application may be rejected at any point of a
 * rolling restart.
 */
import assert from "node:assert/strict";
import {
  brokerProperties,
  controllerProperties,
  type ServerPropertiesInput,
} from "../../../../components/brokers/config/serverProperties.ts";
import { parseLocalKafkaNode } from "../../../../components/brokers/job/sidecar/node.ts";
import { findSaslEndpoint } from "../../../../kafka/clientEndpoints.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../../../../kafka/listeners.ts";
import { flattenProperties, type GroupedProperties, renderProperties } from "../../../../kafka/properties.ts";
import type { SecurityMode } from "../../../../kafka/security/modes.ts";
import {
  isSingleSecurityStep,
  type ListenerModeState,
  listenerModeState,
  nextSecurityStep,
} from "../../../../kafka/security/steps.ts";
import { DEDICATED, INPUT } from "../../../support/nodes/serverInput.ts";

const MODES: readonly SecurityMode[] = ["plaintext", "scram", "scram-tls"];
const ON_ZOOKEEPER: ServerPropertiesInput = {
  ...INPUT,
  kafka: { ...INPUT.kafka, version: "3.9.2" },
  coordination: { mode: "zookeeper", phase: "zookeeper" },
};
const CLUSTERS = { combined: INPUT, dedicated: DEDICATED, "on ZooKeeper": ON_ZOOKEEPER };

/** Returns the initial state, and the state after each step from one mode to another. */
function way(input: ServerPropertiesInput, from: SecurityMode, towards: SecurityMode): ServerPropertiesInput[] {
  const states: ServerPropertiesInput[] = [{ ...input, security: { mode: from, betweenNodes: "tls" } }];
  for (;;) {
    const last = states.at(-1) ?? input;
    const open = listenerModeState(last);
    if (open.used.mode === towards && open.alongside === null) return states;
    const { used, alongside } = nextSecurityStep(open, towards);
    states.push({
      ...last,
      listeners: used.listeners,
      security: { mode: used.mode, betweenNodes: "tls", alongside },
    });
    assert.ok(states.length < 9, "no end");
  }
}
const pairs = MODES.flatMap((from) => MODES.filter((to) => to !== from).map((to) => [from, to] as const));
const found = (properties: GroupedProperties) => new Map(flattenProperties(properties));
type Found = ReturnType<typeof found>;

/** Returns the protocol of each of a node's listeners, by port. */
function shown(node: Found): Map<string, string> {
  const protocols = new Map((node.get("listener.security.protocol.map") ?? "").split(",").map((one) => split(one)));
  return new Map(
    [...(node.get("listeners") ?? "").matchAll(/(\w+):\/\/:(\d+)/g)].map(([, name = "", port = ""]) => [
      port,
      protocols.get(name) ?? "",
    ]),
  );
}
const split = (pair: string): [string, string] => {
  const [name = "", value = ""] = pair.split(":");
  return [name, value];
};
const protocolOf = (node: Found, name: string) =>
  new Map((node.get("listener.security.protocol.map") ?? "").split(",").map((one) => split(one))).get(name);

/** Asserts that node `by` can reach broker `at` on the port that `at` advertises for the inter-broker listener. */
function brokersAreReached(by: Found, at: Found, message: string) {
  const name = by.get("inter.broker.listener.name") ?? assert.fail("no listener");
  const [, port = ""] = new RegExp(`${name}://[^,]*:(\\d+)`).exec(at.get("advertised.listeners") ?? "") ?? [];
  assert.equal(shown(at).get(port), protocolOf(by, name), `${message}: ${name}`);
}
/**
 * Asserts that node `by` can reach voter `at` on the voter's port, with the protocol of its first controller listener.
 */
function votersAreReached(by: Found, at: Found, message: string) {
  const [name = ""] = (by.get("controller.listener.names") ?? "").split(",");
  const [, port = ""] = /@[^,]*:(\d+)/.exec(by.get("controller.quorum.voters") ?? "") ?? [];
  assert.equal(shown(at).get(port), protocolOf(by, name), `${message}: ${name}`);
}

describe("a change of the security mode", () => {
  for (const [from, to] of pairs) {
    it(`from ${from} to ${to} takes three steps, which are allowed only one at a time`, () => {
      const states = way(INPUT, from, to).map(listenerModeState);
      assert.equal(states.length, 4);
      states.forEach((state, index) => {
        states.forEach((other, later) => {
          // A step back is also a single step. For example, additional listeners may be closed while they are unused.
          assert.equal(isSingleSecurityStep(state, other), Math.abs(index - later) <= 1, `${index} → ${later}`);
        });
      });
    });

    for (const [name, cluster] of Object.entries(CLUSTERS)) {
      it(`from ${from} to ${to} lets restarted and not yet restarted nodes reach each other (${name})`, () => {
        const states = way(cluster, from, to);
        const nodes = states.map((state) => ({
          broker: found(brokerProperties(state)),
          controller: name === "dedicated" ? found(controllerProperties(state)) : found(brokerProperties(state)),
        }));
        nodes.slice(1).forEach((after, index) => {
          const before = nodes[index] ?? assert.fail();
          for (const [by, at] of [
            [before, after],
            [after, before],
          ] as const) {
            brokersAreReached(by.broker, at.broker, `step ${index + 1}`);
            if (name === "on ZooKeeper") continue;
            votersAreReached(by.broker, at.controller, `step ${index + 1}`);
            votersAreReached(by.controller, at.controller, `step ${index + 1}`);
          }
        });
      });
    }

    it(`from ${from} to ${to} makes ANONYMOUS a super user only while a plaintext listener is open`, () => {
      for (const state of way(DEDICATED, from, to)) {
        const { used, alongside } = listenerModeState(state);
        const open = [used.mode, alongside?.mode];
        for (const node of [found(brokerProperties(state)), found(controllerProperties(state))]) {
          const admins = node.get("super.users");
          assert.equal(admins?.includes("ANONYMOUS") ?? true, open.includes("plaintext"), open.join());
        }
      }
    });

    it(`from ${from} to ${to} keeps the sidecar on the ports that other nodes connect to`, () => {
      for (const state of way(INPUT, from, to)) {
        const text = renderProperties(brokerProperties(state)).replaceAll(POD_CONFIG_PLACEHOLDERS.nodeId, "1");
        const node = parseLocalKafkaNode("f", text, () => "text");
        assert.equal(node.broker?.port, state.listeners.replication.port);
        assert.equal(node.controller?.port, state.listeners.controller.port);
        assert.equal(node.voters.get(2)?.port, state.listeners.controller.port);
      }
    });
  }

  it("has applications authenticate on the main listeners if these use SASL, or else on the `alongside` ones", () => {
    const listeners = way(INPUT, "plaintext", "scram-tls").map((state) => {
      const endpoint = findSaslEndpoint(state);
      return endpoint && [endpoint.protocol, endpoint.port, endpoint.used];
    });
    assert.deepEqual(listeners, [
      undefined,
      ["SASL_SSL", 9192, false],
      ["SASL_SSL", 9192, true],
      ["SASL_SSL", 9192, true],
    ]);
  });

  it("must close the `alongside` listeners before it moves to a third mode", () => {
    const listeners = (mode: SecurityMode, client: number): ListenerModeState["used"] => ({
      mode,
      listeners: { client: { port: client }, replication: { port: client - 1 }, controller: { port: client + 1 } },
    });
    const half: ListenerModeState = { used: listeners("plaintext", 9092), alongside: listeners("scram", 9192) };
    assert.deepEqual(nextSecurityStep(half, "scram-tls"), { used: half.used, alongside: null });
    assert.equal(isSingleSecurityStep(half, { used: half.used, alongside: listeners("scram-tls", 9192) }), false);
    assert.equal(isSingleSecurityStep(half, { used: listeners("scram", 9192), alongside: null }), false);
  });
});
