/** Java producers on this machine that keep running, and that all read their client certificate from one file. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureKafkaHome } from "../../../bench/tools.ts";
import { unshareArguments } from "../processes/programs.ts";
import type { SignedCertificate } from "../security/certificates.ts";

/** A producer sends two records a second, so this also ends one that a failed test has left behind. */
const MAX_RECORDS = 1_000;

export interface RunningProducer {
  /** Returns the number of records that the broker has acknowledged so far. */
  acknowledged(): number;
  log(): string;
}

export class CertificateProducers {
  readonly #folder: string;
  readonly #command: readonly string[];
  readonly #processes: ChildProcess[] = [];

  private constructor(folder: string, command: readonly string[]) {
    this.#folder = folder;
    this.#command = command;
  }

  static async open(broker: string, brokersCa: string, topic: string): Promise<CertificateProducers> {
    const folder = mkdtempSync(join(tmpdir(), "certificate-producers-"));
    const [trustStore, config] = [join(folder, "ca.crt"), join(folder, "client.properties")];
    writeFileSync(trustStore, brokersCa);
    const properties = [
      "security.protocol=SSL",
      "ssl.truststore.type=PEM",
      `ssl.truststore.location=${trustStore}`,
      "ssl.keystore.type=PEM",
      `ssl.keystore.location=${join(folder, "key.pem")}`,
    ];
    writeFileSync(config, properties.join("\n"));
    const home = await ensureKafkaHome(join(folder, "kafka"), console.log);
    return new CertificateProducers(folder, [
      ...[join(home, "bin/kafka-run-class.sh"), "org.apache.kafka.tools.VerifiableProducer"],
      ...["--bootstrap-server", broker, "--topic", topic, "--producer.config", config],
      ...["--throughput", "2", "--max-messages", String(MAX_RECORDS)],
    ]);
  }

  writeKeyFile({ key, cert }: SignedCertificate): void {
    writeFileSync(join(this.#folder, "key.pem"), key + cert, { mode: 0o600 });
  }

  start(): RunningProducer {
    const child = spawn("unshare", unshareArguments(this.#folder, this.#command));
    this.#processes.push(child);
    let log = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (log += chunk.toString()));
    return { acknowledged: () => log.split("producer_send_success").length - 1, log: () => log };
  }

  close(): void {
    for (const child of this.#processes) child.kill("SIGKILL");
    rmSync(this.#folder, { recursive: true });
  }
}
