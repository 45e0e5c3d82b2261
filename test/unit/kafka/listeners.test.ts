import assert from "node:assert/strict";
import * as fc from "fast-check";
import { brokerProperties } from "../../../components/brokers/config/serverProperties.ts";
import { listenerProperties, nodeListeners } from "../../../kafka/listeners.ts";
import { flattenProperties, overrideProperties, renderProperties } from "../../../kafka/properties.ts";
import { firstNodeId, formatQuorumVoters, listQuorumVoters, majoritySize } from "../../../kafka/quorum.ts";
import { buildListenerSets } from "../../../kafka/security/modes.ts";
import { anyCharacter } from "../../support/generators/anyCharacter.ts";
import { DEDICATED, INPUT, withKafka } from "../../support/nodes/serverInput.ts";

const broker = new Map(flattenProperties(brokerProperties(INPUT)));

describe("listeners", () => {
  it("R-LSN-11 all advertise the pod's DNS name in the headless Service", () => {
    const host = "@POD@.kafka-headless.kafka.svc.cluster.local";
    const expected = `CLIENT://${host}:9092,REPLICATION://${host}:9091,CONTROLLER://${host}:9093`;
    assert.equal(broker.get("advertised.listeners"), expected);
  });

  it("can be closed to external clients while the MirrorMaker listener stays open on the same host", () => {
    const access = { enabled: true, hostTemplate: "b{id}.corp.test", advertisedPort: 443, mirrorPort: 9095 };
    const of = (closed: boolean) =>
      new Map(
        flattenProperties(
          brokerProperties({ ...INPUT, externalAccess: { ...INPUT.externalAccess, ...access, closed } }),
        ),
      );
    assert.match(of(false).get("listeners") ?? "", /,EXTERNAL:\/\/:9094,MIRROR:\/\/:9095$/);
    assert.match(of(true).get("listeners") ?? "", /,EXTERNAL:\/\/127\.0\.0\.1:9094,MIRROR:\/\/:9095$/);
    assert.deepEqual(of(true).get("advertised.listeners")?.split(",").slice(-2), [
      "EXTERNAL://b@NODE_ID@.corp.test:443",
      "MIRROR://b@NODE_ID@.corp.test:9095",
    ]);
  });

  it("include a dedicated listener for inter-broker traffic", () => {
    assert.equal(broker.get("inter.broker.listener.name"), "REPLICATION");
    assert.match(broker.get("listeners") ?? "", /^CLIENT:\/\/:9092,REPLICATION:\/\/:9091,/);
  });

  it("of a broker-only node exclude CONTROLLER, but its protocol is still mapped", () => {
    const beside = new Map(listenerProperties("broker", "h", buildListenerSets(INPUT)));
    assert.doesNotMatch(beside.get("listeners") ?? "", /CONTROLLER/);
    assert.match(beside.get("listener.security.protocol.map") ?? "", /CONTROLLER:PLAINTEXT/);
  });

  it("of a controller advertise only CONTROLLER, with no inter-broker listener", () => {
    const controller = new Map(listenerProperties("controller", "h", buildListenerSets(INPUT)));
    assert.equal(controller.get("advertised.listeners"), "CONTROLLER://h:9093");
    assert.equal(controller.get("inter.broker.listener.name"), undefined);
  });

  it("get their ports and protocols from the settings", () => {
    const ports = { client: { port: 1 }, replication: { port: 2 }, controller: { port: 3 } };
    const secured = { ...INPUT, listeners: ports, security: { mode: "scram-tls", betweenNodes: "tls" } } as const;
    assert.deepEqual(
      nodeListeners("combined", buildListenerSets(secured)).map(
        ({ name, port, protocol }) => `${name} ${port} ${protocol}`,
      ),
      ["CLIENT_TLS 1 SASL_SSL", "REPLICATION_TLS 2 SSL", "CONTROLLER_TLS 3 SSL"],
    );
  });
});

describe("quorum", () => {
  it("R-CRD-22 R-CRD-23 lists one voter per replica, with its pod's DNS name in the headless Service", () => {
    assert.equal(
      formatQuorumVoters(INPUT),
      [0, 1, 2].map((id) => `${id}@kafka-${id}.kafka-headless.kafka.svc.cluster.local:9093`).join(","),
    );
    assert.equal(listQuorumVoters(withKafka({ replicas: 5 })).length, 5);
  });

  it("R-CRD-28 gives dedicated controllers a separate id range", () => {
    const ids = listQuorumVoters(DEDICATED).map(({ id }) => id);
    assert.deepEqual(ids, [100, 101, 102]);
    assert.equal(firstNodeId("controllers"), 100);
    assert.match(formatQuorumVoters(DEDICATED), /^100@kafka-controller-0\.kafka-controller-headless\.kafka\.svc/);
  });

  it("computes the size of a majority", () => {
    assert.deepEqual([1, 2, 3, 5, 7].map(majoritySize), [1, 2, 2, 3, 4]);
  });
});

describe("properties file", () => {
  it("has an explanatory comment above each group", () => {
    const text = renderProperties(brokerProperties(INPUT));
    for (const block of text.trimEnd().split("\n\n")) assert.match(block, /^# [A-Z].*\.\n[a-z.]+=/);
    assert.ok(text.endsWith("\n"));
  });

  it("escapes characters that java.util.Properties would misread, and stays ASCII", async () => {
    const text = renderProperties([{ why: "w", entries: [["a b:c", " x\\y\nz é=#"]] }]);
    assert.equal(text, "# w\na\\ b\\:c=\\ x\\\\y\\nz \\u00e9=#\n");
    await fc.assert(
      fc.property(fc.string({ unit: anyCharacter }), fc.string({ unit: anyCharacter }), (key, value) => {
        const lines = renderProperties([{ why: "w", entries: [[key, value]] }]).split("\n");
        assert.equal(lines.length, 3);
        assert.match(lines[1] ?? "", /^[ -~]*$/);
      }),
    );
  });

  it("lets a later group override a key, and drops a group that becomes empty", () => {
    const last = { why: "l", entries: [["a", "2"]] as const };
    assert.deepEqual(overrideProperties([{ why: "f", entries: [["a", "1"]] }], last), [last]);
  });
});
