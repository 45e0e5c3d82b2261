/** Keeps Kafka's Java admin client running, so that its startup is not part of a measurement. */
import { once } from "node:events";
import { createInterface } from "node:readline";
import { type JavaClientOptions, spawnJavaClient } from "./login.ts";

export interface JavaAdminClient {
  /** Resolves when the controller has recorded the topic. */
  createTopic(name: string): Promise<void>;
  stop(): Promise<void>;
}

export function startJavaAdminClient(options: JavaClientOptions, partitions: number): JavaAdminClient {
  const jvm = spawnJavaClient(options, "CreateTopicOnRequest.java", [partitions]);
  const closed = once(jvm, "close");
  const lines = createInterface({ input: jvm.stdout })[Symbol.asyncIterator]();
  return {
    async createTopic(name) {
      jvm.stdin.write(`${name}\n`);
      for (let line = await lines.next(); line.value !== `created ${name}`; line = await lines.next())
        if (line.done) throw new Error(`Kafka's admin client exited before it had created ${name}`);
    },
    async stop() {
      jvm.stdin.end();
      await closed;
    },
  };
}
