/** Measures whether a broker that runs as a local process keeps quota meters for each client id. */
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { promisify } from "node:util";
import { Producer } from "@platformatic/kafka";
import type { LocalBrokers } from "../../../bench/brokers.ts";

const CLIENT_IDS = 50;

async function countSensors({ processes: [broker] }: LocalBrokers): Promise<number> {
  const { stdout } = await promisify(execFile)("jcmd", [String(broker?.pid), "GC.class_histogram"], { maxBuffer: 1e8 });
  const count = /(\d+) +\d+ +org\.apache\.kafka\.common\.metrics\.Sensor$/m.exec(stdout)?.[1];
  if (count === undefined) throw new Error(`jcmd lists no sensors: ${stdout.slice(0, 500)}`);
  return Number(count);
}

/**
 * Writes a record under each of several new client ids, and returns how many sensors the first broker has gained for
 * each id. The result is rounded, because a broker also creates a few sensors for other purposes.
 */
export async function measureSensorsPerClientId(brokers: LocalBrokers, topic: string): Promise<number> {
  const before = await countSensors(brokers);
  for (let count = 0; count < CLIENT_IDS; count += 1) {
    const producer = new Producer({ clientId: randomUUID(), bootstrapBrokers: [...brokers.addresses] });
    try {
      await producer.send({ messages: [{ topic, partition: 0, value: Buffer.from("x") }] });
    } finally {
      await producer.close();
    }
  }
  return Math.max(0, Math.round(((await countSensors(brokers)) - before) / CLIENT_IDS));
}
