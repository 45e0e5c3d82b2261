import assert from "node:assert/strict";
import {
  brokerProperties,
  controllerProperties,
  type ServerPropertiesInput,
} from "../../../../../components/brokers/config/serverProperties.ts";
import { flattenProperties, type GroupedProperties } from "../../../../../kafka/properties.ts";
import { INPUT, withKafka } from "../../../../support/nodes/serverInput.ts";

const SYSTEM = { "remote.log.storage.system.enable": "true" };
const LISTENER = "remote.log.metadata.manager.listener.name";
const FACTOR = "rlmm.config.remote.log.metadata.topic.replication.factor";
const CLIENT = "rlmm.config.remote.log.metadata.common.client.";

const found = (properties: GroupedProperties) =>
  Object.fromEntries(flattenProperties(properties).filter(([key]) => key === LISTENER || key.startsWith("rlmm.")));
const broker = (
  config: Record<string, string>,
  replicas = 3,
  security: ServerPropertiesInput["security"] = INPUT.security,
) => found(brokerProperties(withKafka({ replicas, config: { ...SYSTEM, ...config } }, { security })));

describe("tiered storage", () => {
  it("sets the listener for the metadata topic, and lowers its replication factor on small clusters", () => {
    assert.deepEqual(broker({}), { [LISTENER]: "CLIENT" });
    assert.deepEqual(broker({}, 1), { [LISTENER]: "CLIENT", [FACTOR]: "1" });
    assert.deepEqual(broker({}, 2), { [LISTENER]: "CLIENT", [FACTOR]: "2" });
  });

  it("uses the broker's login for the metadata topic, and a PEM trust store with TLS", () => {
    const scram = broker({}, 3, { mode: "scram", betweenNodes: "tls" });
    assert.deepEqual([scram[LISTENER], scram[`${CLIENT}sasl.mechanism`]], ["CLIENT_SCRAM", "SCRAM-SHA-512"]);
    assert.match(
      scram[`${CLIENT}sasl.jaas.config`] ?? "",
      /username="kafka-broker" password="\$\{secret:.*:broker-password\}"/,
    );
    const tls = broker({}, 3, { mode: "scram-tls", betweenNodes: "tls" });
    assert.deepEqual([tls[LISTENER], tls[`${CLIENT}ssl.truststore.type`]], ["CLIENT_TLS", "PEM"]);
    assert.match(tls[`${CLIENT}sasl.jaas.config`] ?? "", /kafka-broker/);
  });

  it("does not override a metadata connection or manager that the stack file configures", () => {
    const scram = { mode: "scram", betweenNodes: "tls" } as const;
    const own = { [LISTENER]: "CLIENT_SCRAM", [`${CLIENT}sasl.jaas.config`]: "own" };
    assert.deepEqual(broker(own, 3, scram), own);
    const elsewhere = { [`${CLIENT}bootstrap.servers`]: "other:9092" };
    assert.deepEqual(broker(elsewhere, 1), elsewhere);
    assert.deepEqual(broker({ "remote.log.metadata.manager.class.name": "org.example.Metadata" }, 1), {});
  });

  it("adds no properties if it is disabled, and none on controllers", () => {
    assert.deepEqual(found(brokerProperties(INPUT)), {});
    assert.deepEqual(found(controllerProperties(withKafka({ config: SYSTEM }))), {});
  });
});
