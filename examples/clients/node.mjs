// Writes a record and reads it back, as the user whose Secret is mounted in a folder. If the folder also contains the
// pod's token, the client authenticates with the token.
// Usage: node node.mjs <folder> <topic> <group>
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  Consumer,
  MessagesStreamModes,
  ProduceAcks,
  Producer,
  stringDeserializers,
  stringSerializers,
} from "@platformatic/kafka";

const [folder, topic, groupId] = process.argv.slice(2);
const readSecretKey = (name) => readFileSync(join(folder, name), "utf8");

// The client retries for a long time if it can reach the bootstrap address but not a broker's advertised address.
setTimeout(() => {
  throw new Error("not written and read back within 60 s: are all advertised addresses reachable?");
}, 60_000).unref();

const connection = {
  clientId: "node-example",
  bootstrapBrokers: readSecretKey("bootstrap.servers").split(","),
  sasl: existsSync(join(folder, "token"))
    ? // The token is read for each authentication, because Kubernetes rotates it.
      { mechanism: "OAUTHBEARER", token: () => readSecretKey("token") }
    : { mechanism: "SCRAM-SHA-512", username: readSecretKey("username"), password: readSecretKey("password") },
  // tlsServerName makes the client verify the broker's host name against its certificate.
  ...(existsSync(join(folder, "ca.crt")) ? { tls: { ca: readSecretKey("ca.crt") }, tlsServerName: true } : {}),
};

const producer = new Producer({
  ...connection,
  acks: ProduceAcks.ALL,
  idempotent: true,
  serializers: stringSerializers,
});
const value = `from Node at ${new Date().toISOString()}`;
const { offsets } = await producer.send({ messages: [{ topic, key: "node-example", value }] });
await producer.close();

const [{ partition, offset }] = offsets;
const consumer = new Consumer({ ...connection, groupId, deserializers: stringDeserializers });
const stream = await consumer.consume({
  topics: [topic],
  mode: MessagesStreamModes.MANUAL,
  offsets: [{ topic, partition, offset }],
});
for await (const record of stream) {
  if (record.value !== value) continue;
  console.log(`read back from ${topic}, partition ${partition}, offset ${offset}: ${record.value}`);
  break;
}
await consumer.close(true);
