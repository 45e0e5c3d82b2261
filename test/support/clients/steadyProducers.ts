/** Java producers with default settings that write at a steady rate, in one local JVM. */
import { type ChildProcessByStdio, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { projectPath } from "../paths.ts";

export interface SteadyProducer {
  readonly name: string;
  readonly user: string;
  readonly clientId: string;
  readonly topic: string;
  /** Bytes per second. */
  readonly rate: number;
}

export interface ProducerProgress {
  readonly bytes: number;
  readonly failed: number;
  /** The longest wait that the broker has imposed within about the last minute. */
  readonly waitMs: number;
}

export class SteadyProducers {
  readonly #jvm: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string, undefined>;

  /**
   * @param libs the folder of Kafka's jars
   * @param address the address of a listener with SASL/PLAIN
   * @param password the password of all users
   */
  constructor(libs: string, address: string, password: string) {
    const source = projectPath("test/support/java/SteadyProducers.java");
    const args = ["-Xmx768m", "-XX:TieredStopAtLevel=1", "-cp", join(libs, "*"), source, address, password];
    this.#jvm = spawn("java", args, { stdio: ["pipe", "pipe", "ignore"] });
    this.#lines = createInterface({ input: this.#jvm.stdout })[Symbol.asyncIterator]();
  }

  start({ name, user, clientId, topic, rate }: SteadyProducer): Promise<ProducerProgress> {
    return this.#ask(`start ${name} ${user} ${clientId} ${topic} ${rate}`);
  }

  show({ name }: SteadyProducer): Promise<ProducerProgress> {
    return this.#ask(`show ${name}`);
  }

  stop({ name }: SteadyProducer): Promise<ProducerProgress> {
    return this.#ask(`stop ${name}`);
  }

  close(): void {
    this.#jvm.kill("SIGKILL");
  }

  async #ask(command: string): Promise<ProducerProgress> {
    this.#jvm.stdin.write(`${command}\n`);
    for (;;) {
      const { value } = await this.#lines.next();
      if (value === undefined) throw new Error(`Java exited before it answered "${command}"`);
      if (!value.startsWith("> ")) continue;
      const [bytes = 0, failed = 0, waitMs = 0] = value.slice(2).split(" ").map(Number);
      return { bytes, failed, waitMs };
    }
  }
}
