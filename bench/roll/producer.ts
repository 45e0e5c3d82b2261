/** Runs Kafka's Java producer on this machine against the local cluster, and collects its acknowledgements. */
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { type JavaClientOptions, spawnJavaClient } from "../deployment/login.ts";
import type { RecordEvent, Stop } from "./observers.ts";
import type { Acknowledgement } from "./round.ts";

export const LOAD = { topic: "load", partitions: 6, recordsPerSecond: 24 } as const;

const MAX_SECONDS = 7_200;
/** Longer than `delivery.timeout.ms`, after which the producer reports a record as failed. */
const ACKNOWLEDGEMENT_TIMEOUT_MS = 150_000;

export interface JavaProducer {
  readonly acknowledgements: readonly Acknowledgement[];
  /**
   * Waits until each partition has acknowledged a record that was sent after this time.
   * @throws Error if a record has failed or the producer has exited
   */
  untilAcknowledged(time: number): Promise<void>;
  readonly stop: Stop;
}

export function startProducer(options: JavaClientOptions, record: RecordEvent): JavaProducer {
  const { topic, partitions, recordsPerSecond } = LOAD;
  const args = [topic, partitions, recordsPerSecond, MAX_SECONDS * recordsPerSecond];
  const jvm = spawnJavaClient(options, "PauseProducer.java", args);
  const closed = once(jvm, "close");

  const acknowledgements: Acknowledgement[] = [];
  const newestSent: number[] = Array.from({ length: partitions }, () => 0);
  const failures: string[] = [];
  createInterface({ input: jvm.stdout }).on("line", (line) => {
    const [kind, partition, sent, at] = line.split(" ");
    if (kind === "written") {
      acknowledgements.push({ partition: Number(partition), sent: Number(sent), at: Number(at) });
      newestSent[Number(partition)] = Number(sent);
    } else if (kind === "failed") failures.push(line);
    else if (/NetworkClient|WARN|ERROR/.test(line))
      record("client", line.replace(/^.*?\[Producer [^\]]*\] /, "").slice(0, 200));
  });

  return {
    acknowledgements,
    async untilAcknowledged(time) {
      const deadline = time + ACKNOWLEDGEMENT_TIMEOUT_MS;
      while (failures.length === 0 && Math.min(...newestSent) <= time) {
        if (jvm.exitCode !== null) throw new Error(`the producer exited with code ${jvm.exitCode}`);
        if (Date.now() > deadline) throw new Error("a partition has stopped acknowledging records");
        await sleep(100);
      }
      if (failures.length > 0) throw new Error(`${failures.length} records failed, such as: ${failures[0] ?? ""}`);
    },
    async stop() {
      jvm.stdin.end();
      await closed;
    },
  };
}
