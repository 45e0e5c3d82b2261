/** Creates failing connectors through the workers' REST API, as a user could. */
import assert from "node:assert/strict";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import type { AlertCause } from "./alertTimes.ts";

const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
/** A connector class that every worker includes, configured for a cluster that does not respond. */
const HEARTBEATS = {
  "connector.class": "org.apache.kafka.connect.mirror.MirrorHeartbeatConnector",
  "source.cluster.alias": "here",
  "target.cluster.alias": "there",
  "source.cluster.bootstrap.servers": "127.0.0.1:9",
  "target.cluster.bootstrap.servers": "127.0.0.1:9",
  "admin.timeout.ms": "1000",
  "key.converter": JSON_CONVERTER,
  "value.converter": JSON_CONVERTER,
};

export async function connectorCauses({ pods }: PlatformUnderTest): Promise<AlertCause[]> {
  const [worker] = await pods.untilReady("kafka-connect", 1);
  const connectors = `http://${worker?.status?.podIP ?? ""}:8083/connectors`;
  const create = async (name: string, config: Readonly<Record<string, string>>): Promise<void> => {
    const headers = { "content-type": "application/json" };
    const body = JSON.stringify({ ...HEARTBEATS, ...config });
    const answer = await fetch(`${connectors}/${name}/config`, { method: "PUT", headers, body });
    assert.ok(answer.ok, await answer.text());
  };
  const remove = async (name: string): Promise<void> => {
    assert.ok((await fetch(`${connectors}/${name}`, { method: "DELETE" })).ok);
  };
  return [
    {
      tells: { KafkaConnectorFailed: "A connector fails" },
      begin: () => create("failing", { "target.cluster.bootstrap.servers": "127.0.0.1:99999" }),
      end: () => remove("failing"),
    },
    {
      tells: { KafkaConnectorNotStarted: "A connector's task cannot start" },
      // The transformation's configuration is incomplete, which Connect only detects when it creates the task.
      begin: () =>
        create("taskless", {
          transforms: "time",
          "transforms.time.type": "org.apache.kafka.connect.transforms.TimestampConverter$Value",
          "transforms.time.target.type": "string",
        }),
      end: () => remove("taskless"),
    },
  ];
}
