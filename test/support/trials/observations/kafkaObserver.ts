/** Observes Kafka during a trial with an ordinary client library: its records, retentions, replicas, logins and ACLs. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  AclOperations,
  AclPermissionTypes,
  Admin,
  ConfigResourceTypes,
  ResourcePatternTypes,
  ResourceTypes,
} from "@platformatic/kafka";
import { shortDigest } from "../../../../components/shared/digest.ts";
import { type KafkaTestClient, readTopic } from "../../clients/topicReader.ts";
import type { ApiClient } from "../../clouds/apiClient.ts";
import { manifestPath } from "../../clouds/apiClient.ts";
import type { KafkaObservation, KafkaState, TopicState } from "../levels/level.ts";
import { isReady, type LiveObject, listKind, listNodePods, type Snapshot } from "./snapshot.ts";
import { TrialLoad } from "./trialLoad.ts";

const SAMPLE_MS = 400;
const WRITE_WAIT_MS = 25_000;
const SYNC_WAIT_MS = 60_000;
/** With a lower retention, the records of a trial may expire by themselves. */
const LASTING_RETENTION_MS = 6 * 3_600_000;

const decode = ({ data = {} }: LiveObject, key: string): string => atob(data[key] ?? "");

function toClient(secret: LiveObject): KafkaTestClient {
  const ca = decode(secret, "ca.crt");
  return {
    brokers: decode(secret, "bootstrap.servers").split(","),
    sasl: { mechanism: "SCRAM-SHA-512", username: decode(secret, "username"), password: decode(secret, "password") },
    ...(decode(secret, "client.properties").includes("SASL_SSL") && { tls: { ca }, tlsServerName: true }),
  };
}

async function withAdmin<T>({ brokers, ...access }: KafkaTestClient, work: (admin: Admin) => Promise<T>): Promise<T> {
  const options = { clientId: "trial", retries: 0, connectTimeout: 2000, timeout: 5000, requestTimeout: 8000 };
  const admin = new Admin({ ...options, bootstrapBrokers: [...brokers], ...access });
  try {
    return await work(admin);
  } finally {
    await admin.close().catch(() => undefined);
  }
}

/** Returns the messages of an error and of all its causes. */
const describeError = (error: unknown): string =>
  error instanceof Error
    ? [
        error.message,
        ...[error.cause, ...(error instanceof AggregateError ? (error.errors as unknown[]) : [])].map(describeError),
      ].join(" ")
    : "";

/** A rotation alternates between `shop` and `shop.2`, and a client certificate has the name `cert:shop:1`. */
const userOf = (username: string): string => username.replace(/^cert:(.*):\d+$/, "$1").replace(/\.2$/, "");

export class KafkaObserver {
  readonly #api: ApiClient;
  readonly #load: TrialLoad;
  readonly #sampling: Promise<void>;
  /** Every password that a Secret has ever contained, by the name of its login. */
  readonly #logins = new Map<string, { readonly username: string; readonly password: string }>();
  readonly #topicsBelowMinIsr = new Set<string>();
  /** The topics whose oldest records may have expired, by id. */
  readonly #expiringTopics = new Set<string>();
  #adminSecret: LiveObject | undefined;
  #topics: ReadonlyMap<string, TopicState> = new Map();
  #minIsr = new Map<string, number>();
  #lastInSync = 0;
  #isStopping = false;

  constructor(api: ApiClient) {
    this.#api = api;
    this.#load = new TrialLoad(() => this.#readAdminClient());
    this.#sampling = this.#sampleReplicas();
  }

  async observe(snapshot: Snapshot): Promise<KafkaObservation> {
    this.#collectLogins(snapshot);
    const waitFor = async (read: () => number, limitMs: number): Promise<boolean> => {
      const start = Date.now();
      while (read() < start && Date.now() < start + limitMs) await sleep(100);
      return read() >= start;
    };
    const client = await this.#readAdminClient();
    const readState = async () => client && this.#readState(client).catch(() => undefined);
    // The first attempt tells the load and the samples which topics exist.
    const first = await readState();
    if (listNodePods(snapshot).every(isReady)) await waitFor(() => this.#lastInSync, SYNC_WAIT_MS);
    const canWrite = await waitFor(() => this.#load.lastCompleteRound, WRITE_WAIT_MS);
    const state = first ?? (await readState());
    const lostRecords = client && canWrite ? await this.#findLostRecords(client) : new Map<string, number>();
    const topicsBelowMinIsr = [...this.#topicsBelowMinIsr];
    this.#topicsBelowMinIsr.clear();
    return { state, canWrite, lostRecords, topicsBelowMinIsr, approvedLosses: [] };
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all([this.#load.stop(), this.#sampling]);
  }

  #collectLogins(snapshot: Snapshot): void {
    for (const secret of listKind(snapshot, "Secret").filter(({ data }) => data?.["sasl.jaas.config"] !== undefined)) {
      const [username, password] = [decode(secret, "username"), decode(secret, "password")];
      this.#logins.set(`login ${username} with password #${shortDigest(password)}`, { username, password });
      if (userOf(username) === "kafka-admin") this.#adminSecret = secret;
    }
  }

  /** If the Secret has been deleted, its last content is used. */
  async #readAdminClient(): Promise<KafkaTestClient | undefined> {
    const known = this.#adminSecret;
    return known && toClient(await this.#api.get<LiveObject>(manifestPath(known)).catch(() => known));
  }

  async #readState(client: KafkaTestClient): Promise<KafkaState> {
    const access = new Map<string, Set<string>>();
    const grant = (user: string, right: string) => access.set(user, (access.get(user) ?? new Set<string>()).add(right));
    await withAdmin(client, async (admin) => {
      await this.#readTopics(admin);
      const filter = {
        resourceType: ResourceTypes.ANY,
        resourcePatternType: ResourcePatternTypes.ANY,
        operation: AclOperations.ANY,
        permissionType: AclPermissionTypes.ALLOW,
        resourceName: null,
        principal: null,
        host: null,
      };
      for (const { resourceType, resourceName, acls } of await admin.describeAcls({ filter })) {
        for (const { principal, operation } of acls) {
          grant(
            userOf(principal.replace("User:", "")),
            `allow operation ${operation} on resource ${resourceType} ${resourceName}`,
          );
        }
      }
    });
    for (const [name, login] of this.#logins) {
      try {
        await withAdmin({ ...client, sasl: { mechanism: "SCRAM-SHA-512", ...login } }, (admin) =>
          admin.metadata({ topics: [] }),
        );
        grant(userOf(login.username), name);
      } catch (error) {
        if (!/authentication failed/i.test(describeError(error))) throw error;
      }
    }
    return { access, topics: this.#topics };
  }

  async #readTopics(admin: Admin): Promise<void> {
    const names = (await admin.listTopics()).filter((name) => !name.startsWith("_"));
    const { topics } = await admin.metadata({ topics: names, forceUpdate: true });
    const resources = names.map((resourceName) => ({
      resourceType: ConfigResourceTypes.TOPIC,
      resourceName,
      configurationKeys: null,
    }));
    const described = names.length === 0 ? [] : await admin.describeConfigs({ resources });
    const states = new Map<string, TopicState>();
    for (const { resourceName, configs } of described) {
      const read = (key: string): string => configs.find(({ name }) => name === key)?.value ?? "";
      const readLimit = (key: string): number => (Number(read(key)) < 0 ? Number.POSITIVE_INFINITY : Number(read(key)));
      const state = {
        id: topics.get(resourceName)?.id ?? "",
        retentionMs: readLimit("retention.ms"),
        retentionBytes: readLimit("retention.bytes"),
        cleanupPolicy: read("cleanup.policy").split(","),
        hasSpareReplica:
          (topics.get(resourceName)?.partitions[0]?.replicas.length ?? 0) > Number(read("min.insync.replicas")),
      };
      if (state.retentionMs < LASTING_RETENTION_MS || Number.isFinite(state.retentionBytes))
        this.#expiringTopics.add(state.id);
      states.set(resourceName, state);
      this.#minIsr.set(resourceName, Number(read("min.insync.replicas")));
    }
    // The loss of a whole topic is found by its id.
    for (const [name, { id }] of this.#topics) if (states.get(name)?.id !== id) this.#load.acknowledged.delete(name);
    this.#topics = states;
    this.#load.topics = new Map(names.map((name) => [name, topics.get(name)?.partitionsCount ?? 0]));
  }

  async #findLostRecords(client: KafkaTestClient): Promise<Map<string, number>> {
    const lost = new Map<string, number>();
    for (const [topic, { id }] of this.#topics) {
      if (this.#expiringTopics.has(id)) continue;
      const keys = this.#load.acknowledged.get(topic) ?? [];
      let missing = [...keys];
      // A leader that has just started serves its newest records a moment later.
      for (let attempt = 0; attempt < 10 && missing.length > 0; attempt += 1) {
        await sleep(attempt * 200);
        const found = new Set((await readTopic(client, topic)).map(({ key }) => key));
        missing = missing.filter((key) => !found.has(key));
      }
      if (missing.length === 0) continue;
      lost.set(topic, missing.length);
      keys.length = 0;
    }
    return lost;
  }

  async #sampleReplicas(): Promise<void> {
    const sample = async (admin: Admin): Promise<void> => {
      let previous: string[] = [];
      while (!this.#isStopping) {
        const start = Date.now();
        const { topics } = await admin.metadata({ topics: await admin.listTopics(), forceUpdate: true });
        const low = [...topics].flatMap(([name, { partitions }]) =>
          partitions.some(({ isr, leader }) => leader < 0 || isr.length < (this.#minIsr.get(name) ?? 0)) &&
          !name.startsWith("_")
            ? name
            : [],
        );
        // A broker that has just started may answer once from outdated metadata.
        for (const name of low) if (previous.includes(name)) this.#topicsBelowMinIsr.add(name);
        previous = low;
        const all = [...topics.values()].flatMap(({ partitions }) => partitions);
        if (all.every(({ isr, replicas }) => isr.length === replicas.length)) this.#lastInSync = start;
        await sleep(SAMPLE_MS);
      }
    };
    while (!this.#isStopping) {
      const client = await this.#readAdminClient();
      if (client !== undefined) await withAdmin(client, sample).catch(() => undefined);
      await sleep(SAMPLE_MS);
    }
  }
}
