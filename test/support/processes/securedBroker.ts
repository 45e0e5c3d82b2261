/** A real broker with authentication and ACLs, and the agent's bundle, which runs against it as it does in a Job. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { bundleAgent } from "../../../agent/bundle.ts";
import { type LocalBrokers, startLocalBrokers } from "../../../bench/brokers.ts";
import { ensureKafkaHome, SMALL_LOG_BROKER_CONFIG } from "../../../bench/tools.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import type { ReconcileReport } from "../../../components/topics/job/reconcile.ts";
import { formatJaasConfig } from "../../../kafka/access/jaas.ts";
import { deriveAcls, type RoleGrant } from "../../../kafka/access/roles.ts";
import { renderUserFile, type UserSpec } from "../../../kafka/access/userFile.ts";
import {
  createKafkaClusterClient,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../../kafka/client/connection.ts";
import { formatPropertyLine } from "../../../kafka/properties.ts";
import { agentArgv } from "../agent/commandInputs.ts";
import { NO_GRANT } from "../settings/grants.ts";

export const ADMIN_CREDENTIALS = { username: "kafka-admin", password: "only-for-this-test" };

/** Returns the spec of a user with one role. */
export const userWithRole = (name: string, grant: Partial<RoleGrant>, further: Partial<UserSpec> = {}): UserSpec => ({
  name,
  logins: [name],
  state: "present",
  acls: deriveAcls([{ ...NO_GRANT, ...grant }]),
  quotas: {},
  ...further,
});

export const testPassword = (login: string): string => `password-of-${login}`;
export const testPasswords = (users: readonly UserSpec[]): Record<string, string> =>
  Object.fromEntries(users.flatMap(({ logins }) => logins.map((login) => [login, testPassword(login)])));

interface Run<T> {
  readonly code: number | null;
  readonly report: T;
  /** The agent's log output. */
  readonly lines: string;
}
export type ReconcileOutcome = Run<ReconcileReport>;

export class SecuredBroker {
  readonly admin: KafkaClusterClient;
  /** Class path of Kafka and its tools. */
  readonly classPath: string;
  readonly #folder: string;
  readonly #brokers: LocalBrokers;

  static async start(heap = "256m"): Promise<SecuredBroker> {
    const folder = mkdtempSync(join(tmpdir(), "access-"));
    const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    const brokers = await startLocalBrokers({
      folder: join(folder, "brokers"),
      libs,
      heap,
      users: { [ADMIN_CREDENTIALS.username]: ADMIN_CREDENTIALS.password },
      properties: {
        ...SMALL_LOG_BROKER_CONFIG,
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,CLIENT:SASL_PLAINTEXT",
        "sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
        "listener.name.client.scram-sha-512.sasl.jaas.config": formatJaasConfig("SCRAM-SHA-512", ADMIN_CREDENTIALS),
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:kafka-admin;User:ANONYMOUS",
      },
    });
    writeFileSync(join(folder, "agent.mjs"), (await bundleAgent()).code);
    const login = [
      ["security.protocol", "SASL_PLAINTEXT"],
      ["sasl.mechanism", "SCRAM-SHA-512"],
      ["sasl.jaas.config", formatJaasConfig("SCRAM-SHA-512", ADMIN_CREDENTIALS)],
    ] as const;
    writeFileSync(join(folder, "client.properties"), login.map((entry) => `${formatPropertyLine(entry)}\n`).join(""));
    return new SecuredBroker(folder, brokers, `${libs}/*`);
  }

  private constructor(folder: string, brokers: LocalBrokers, classPath: string) {
    this.#folder = folder;
    this.classPath = classPath;
    this.#brokers = brokers;
    this.admin = this.open(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password);
  }

  get address(): string {
    return this.#brokers.addresses.join(",");
  }

  get pid(): number {
    return this.#brokers.processes[0]?.pid ?? Number.NaN;
  }

  /** The path of a properties file with the admin's credentials, for Java clients. */
  get clientConfig(): string {
    return join(this.#folder, "client.properties");
  }

  /** Returns the client options with which to connect as a user. */
  options(username: string, password: string = testPassword(username)): KafkaClusterClientOptions {
    const sasl = { mechanism: "SCRAM-SHA-512", username, password } as const;
    return { brokers: this.#brokers.addresses, security: { protocol: "SASL_PLAINTEXT", sasl } };
  }

  open(username: string, password?: string): KafkaClusterClient {
    return createKafkaClusterClient(this.options(username, password));
  }

  async opens(username: string, password?: string): Promise<boolean> {
    const client = this.open(username, password);
    try {
      await client.call("any", "ApiVersions", "test", "1");
      return true;
    } catch {
      return false;
    } finally {
      await client.close();
    }
  }

  /** Runs the agent for these users and one topic, `orders`. */
  async reconcile(
    users: readonly UserSpec[],
    passwords = testPasswords(users),
    { check = false, owned = [] }: { check?: boolean; owned?: readonly string[] } = {},
  ): Promise<ReconcileOutcome> {
    const files = Object.fromEntries(users.map((one) => [one.name, renderUserFile(one)]));
    const topics = { orders: "partitions=1\nreplication.factor=1\n" };
    const order = reconcileCommand.withInput({
      topics: this.#write("topics", topics),
      users: {
        files: this.#write("users", files),
        passwords: this.#write("passwords", passwords),
        kept: [ADMIN_CREDENTIALS.username],
        owned,
      },
      check,
    });
    const run = await this.agent<ReconcileReport>(...agentArgv(order));
    for (const password of Object.values(passwords)) {
      assert.ok(!`${JSON.stringify(run.report)}${run.lines}`.includes(password), "a password is in the output");
    }
    return run;
  }

  /** Runs an agent command with the admin's credentials. */
  async agent<T>(role: string, ...further: string[]): Promise<Run<T>> {
    const args = [
      ...[role, "--json", "--brokers", this.address, "--client-config", "client.properties"],
      ...["--termination-log", "last-words", ...further],
    ];
    const child = spawn(process.execPath, ["agent.mjs", ...args], {
      cwd: this.#folder,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    assert.ok(!`${stdout}${stderr}`.includes(ADMIN_CREDENTIALS.password), "a password is in the output");
    assert.notEqual(stdout, "", stderr);
    return { code: child.exitCode, report: JSON.parse(stdout) as T, lines: stderr };
  }

  /** Kills the broker, and starts it again with its existing data. */
  async restart(): Promise<void> {
    const [process] = this.#brokers.processes;
    assert.ok(process);
    process.kill("SIGKILL");
    await once(process, "exit");
    await this.#brokers.start(0);
  }

  async stop(): Promise<void> {
    await this.admin.close();
    await this.#brokers.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #write(name: string, files: Readonly<Record<string, string>>): string {
    const path = join(this.#folder, name);
    rmSync(path, { recursive: true, force: true });
    mkdirSync(path);
    for (const [file, content] of Object.entries(files)) writeFileSync(join(path, file), content);
    return path;
  }
}
