/** A single connection that is never reopened. The library's clients would silently reconnect. */
import { Base, type Connection, kGetBootstrapConnection } from "@platformatic/kafka";
import { metadataV12 } from "@platformatic/kafka/apis";
import type { KafkaTestClient } from "./topicReader.ts";

export interface OpenConnection {
  /**
   * Requests the cluster's metadata.
   * @throws the library's error if the connection is no longer open
   */
  ask(): Promise<void>;
  close(): Promise<void>;
}

export async function openConnection({ brokers, ...access }: KafkaTestClient): Promise<OpenConnection> {
  const client = new Base({ clientId: "one-connection", bootstrapBrokers: [...brokers], retries: 0, ...access });
  const connection = await new Promise<Connection>((resolve, reject) => {
    client[kGetBootstrapConnection]((error, opened) => {
      if (error ?? !opened) reject(error ?? new Error("no connection"));
      else resolve(opened);
    });
  });
  return {
    ask: async () => {
      await metadataV12.api.async(connection, [], false, false);
    },
    close: () => client.close(),
  };
}
