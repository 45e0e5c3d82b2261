/** A secured stack gets listeners without authentication, with their own TLS options and connection limits. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { findListenerBlocker } from "../../components/rollout/job/preflight/listeners.ts";
import { listenerChecks } from "../../components/rollout/listenerChecks.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { isKafkaAnswering, probeKafka } from "../support/clients/kafkaProbe.ts";
import { openConnection } from "../support/clients/openConnection.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil, scriptPod } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { tryHandshake } from "../support/security/handshakes.ts";
import { enforceNetworkPolicies } from "../support/security/policyEnforcement.ts";
import { uncheckedSettings } from "../support/settings/changes.ts";

const BROKER = "kafka-0";
const PORTS = { client: 9092, legacy: 9096, older: 9097, capped: 9098, signed: 9099 };
const [OPEN_TOPIC, CLOSED_TOPIC] = ["readings", "payments"];
const WRITER = { role: "producer" as const, topics: [OPEN_TOPIC] };
const READER = { role: "consumer" as const, topics: [OPEN_TOPIC], groups: ["meters"] };
const LIMIT = 2;

const SETTINGS: SettingsInput = {
  preset: "none",
  deletionProtection: false,
  monitoring: { enabled: false },
  kafka: { replicas: 1 },
  security: {
    mode: "scram-tls",
    networkPolicies: true,
    tlsVersions: ["TLSv1.3"],
    cipherSuites: ["TLS_AES_256_GCM_SHA384"],
  },
  topics: { items: { [OPEN_TOPIC]: { partitions: 1 }, [CLOSED_TOPIC]: { partitions: 1 } } },
  users: { items: { app: { roles: [{ role: "producer", topics: [CLOSED_TOPIC] }] } } },
};

/** Kafka's error is nested in the library's errors. */
const describeCauses = (error: unknown): string =>
  error instanceof Error
    ? [
        error.message,
        ...[error.cause, ...(error instanceof AggregateError ? (error.errors as unknown[]) : [])].map(describeCauses),
      ].join(" ")
    : "";

/** Returns `written`, or the reason why the broker rejected the record. */
async function write({ brokers, ...access }: KafkaTestClient, topic: string): Promise<string> {
  const options = { clientId: "meter", bootstrapBrokers: [...brokers], retries: 0, serializers: stringSerializers };
  const producer = new Producer({ ...options, ...access });
  try {
    return await producer.send({ messages: [{ topic, value: "42" }] }).then(() => "written", describeCauses);
  } finally {
    await producer.close();
  }
}
const DENIED = /authorization failed/i;

describe("listeners without authentication, with TLS options and connection limits", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  const host = () => `${BROKER}.kafka-headless.${platform.stack.namespace}.svc.cluster.local`;
  const anonymous = (port: number): KafkaTestClient => ({ brokers: [`${host()}:${port}`] });
  const trust = () => ({ ca: String(platform.outputs["ca"]), servername: host() });
  const anonymousAcls = () => kafkaTool(platform, "kafka-acls.sh", "--list", "--principal", "User:ANONYMOUS");

  function withListeners(roles: (typeof WRITER | typeof READER)[], limit: { maxConnections?: number }): SettingsInput {
    const open = { type: "internal", authentication: "none" } as const;
    const namespaces = [platform.clientNamespace];
    return {
      users: { anonymous: { roles } },
      listeners: {
        additional: {
          legacy: { ...open, port: PORTS.legacy, tls: false, namespaces },
          older: {
            ...open,
            port: PORTS.older,
            namespaces,
            tlsVersions: ["TLSv1.2"],
            cipherSuites: ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"],
          },
          capped: { ...open, port: PORTS.capped, tls: false, namespaces: [platform.stack.namespace], ...limit },
          signed: { type: "internal", port: PORTS.signed, clientCa: "platform" },
        },
      },
    };
  }

  async function runScript(name: string, lines: readonly string[], namespace: string): Promise<string> {
    const image = (await platform.pods.get(BROKER)).spec?.containers[0]?.image ?? "";
    const { succeeded, log } = await platform.runPod(name, scriptPod(image, lines.join("\n")), namespace, 180);
    assert.ok(succeeded, log);
    return log;
  }

  before(async () => {
    platform = await PlatformUnderTest.open("anonymous", SETTINGS);
    await platform.up();
    await platform.up(withListeners([WRITER, READER], { maxConnections: LIMIT }));
  });
  after(() => platform.close());

  it("lets a Java client without credentials write and read the topic of its roles", async () => {
    const at = `--bootstrap-server ${host()}:${PORTS.legacy} --topic ${OPEN_TOPIC}`;
    const log = await runScript(
      "java-client",
      [
        "export KAFKA_HEAP_OPTS=-Xmx128m LOG_DIR=/tmp; cd /opt/kafka/bin",
        `echo first-reading | ./kafka-console-producer.sh ${at}`,
        `./kafka-console-consumer.sh ${at} --group meters --from-beginning --max-messages 1 --timeout-ms 90000`,
      ],
      platform.clientNamespace,
    );
    assert.match(log, /^first-reading$/m);
  });

  it("denies anonymous clients everything else", async () => {
    assert.match(await write(anonymous(PORTS.legacy), CLOSED_TOPIC), DENIED);
    await assert.rejects(
      withAdmin(anonymous(PORTS.legacy), (admin) =>
        admin.createTopics({ topics: ["own"], partitions: 1, replicas: 1 }),
      ),
      (error) => /authorization failed/i.test(describeCauses(error)),
    );
  });

  it("still demands a login on the client listener", async () => {
    assert.equal(await write(await platform.login("kafka-client-app"), CLOSED_TOPIC), "written");
    const withoutLogin = (port: number) => write({ ...anonymous(port), tls: trust() }, OPEN_TOPIC);
    assert.equal(await withoutLogin(PORTS.older), "written");
    assert.notEqual(await withoutLogin(PORTS.client), "written");
  });

  it("admits only the pods in each listener's namespaces", async () => {
    const stop = await enforceNetworkPolicies(platform, BROKER, [PORTS.legacy, PORTS.capped]);
    try {
      // The open port comes first, so that the pod is known to the enforcement when it tries the closed port.
      const reach = (open: number, closed: number, namespace: string) =>
        runScript(
          "reach",
          [
            "exec 2>/dev/null",
            `knock() { timeout "$2" bash -c "exec 3<>/dev/tcp/${host()}/$1" && echo "$1 open" || echo "$1 closed"; }`,
            `knock ${open} 30; knock ${closed} 4`,
          ],
          namespace,
        );
      const fromApps = await reach(PORTS.legacy, PORTS.capped, platform.clientNamespace);
      assert.match(fromApps, new RegExp(`${PORTS.legacy} open\n${PORTS.capped} closed`));
      const fromPlatform = await reach(PORTS.capped, PORTS.legacy, platform.stack.namespace);
      assert.match(fromPlatform, new RegExp(`${PORTS.capped} open\n${PORTS.legacy} closed`));
    } finally {
      await stop();
    }
  });

  it("accepts only the TLS versions and cipher suites of each listener", async () => {
    const negotiate = async (port: number, version: "TLSv1.2" | "TLSv1.3", ciphers: string) => {
      const options = { ...trust(), minVersion: version, maxVersion: version, ciphers };
      const { protocol, refused = "" } = await tryHandshake(host(), port, options);
      return protocol ?? /PROTOCOL_VERSION|HANDSHAKE_FAILURE/.exec(refused)?.[0] ?? refused;
    };
    assert.deepEqual(
      [
        await negotiate(PORTS.client, "TLSv1.3", "TLS_AES_256_GCM_SHA384"),
        await negotiate(PORTS.client, "TLSv1.3", "TLS_AES_128_GCM_SHA256"),
        await negotiate(PORTS.client, "TLSv1.2", "ECDHE-ECDSA-AES128-GCM-SHA256"),
        await negotiate(PORTS.older, "TLSv1.2", "ECDHE-ECDSA-AES128-GCM-SHA256"),
        await negotiate(PORTS.older, "TLSv1.2", "ECDHE-ECDSA-AES256-GCM-SHA384"),
        await negotiate(PORTS.older, "TLSv1.3", "TLS_AES_256_GCM_SHA384"),
      ],
      ["TLSv1.3", "HANDSHAKE_FAILURE", "PROTOCOL_VERSION", "TLSv1.2", "HANDSHAKE_FAILURE", "PROTOCOL_VERSION"],
    );
  });

  /** Fills the limited listener, and returns whether one more connection is served within three seconds. */
  async function servesOverLimit(whileFull: () => Promise<void> = () => Promise.resolve()): Promise<boolean> {
    const held = await Promise.all(Array.from({ length: LIMIT }, () => openConnection(anonymous(PORTS.capped))));
    let extra: Promise<boolean> | undefined;
    try {
      for (const connection of held) await connection.ask();
      extra = probeKafka({ host: host(), port: PORTS.capped }).then(isKafkaAnswering, () => false);
      const [isServed] = await Promise.all([Promise.race([extra, sleep(3_000, false)]), whileFull()]);
      return isServed;
    } finally {
      for (const connection of held) await connection.close();
      await extra;
    }
  }

  it("serves no connection over a listener's limit, while other listeners go on", async () => {
    const isServed = await servesOverLimit(async () => {
      assert.equal(await write(anonymous(PORTS.legacy), OPEN_TOPIC), "written");
    });
    assert.equal(isServed, false);
  });

  it("revokes a removed role and lifts a removed limit without a restart", async () => {
    const { metadata } = await platform.pods.get(BROKER);
    await platform.up(withListeners([READER], {}));
    await pollUntil("the denial", 20, async () => DENIED.test(await write(anonymous(PORTS.legacy), OPEN_TOPIC)));
    assert.equal(await servesOverLimit(), true);
    assert.equal((await platform.pods.get(BROKER)).metadata?.uid, metadata?.uid);
  });

  it("lets the preflight see from the running broker what the next deployment would open without a login", async () => {
    const { brokers, sasl } = await platform.login("kafka-admin", platform.stack.namespace);
    const credentials = { username: String(sasl?.username), password: String(sasl?.password) };
    const cluster = createKafkaClusterClient({
      brokers,
      security: { protocol: "SASL_SSL", sasl: { mechanism: "SCRAM-SHA-512", ...credentials }, tls: { ca: trust().ca } },
    });
    const check = (next: SettingsInput) => findListenerBlocker(cluster, listenerChecks(uncheckedSettings(next)));
    const withOffice = (port: number): SettingsInput => ({
      ...SETTINGS,
      listeners: { additional: { office: { type: "loadBalancer", port, hostTemplate: "b{id}.corp.test" } } },
    });
    try {
      assert.match((await check(withOffice(PORTS.legacy))) ?? "", /^port 9096 would pass from/);
      assert.match((await check({ security: { mode: "plaintext" } })) ?? "", /would be super users/);
      assert.equal(await check(withOffice(PORTS.signed)), undefined, "client certificates count as a login");
    } finally {
      await cluster.close();
    }
  });

  it("revokes the remaining ACLs when the last such listener is removed", async () => {
    assert.match(await anonymousAcls(), /operation=READ/);
    const until = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
    await platform.up({ allowUnsafe: [{ rule: "external-access-removed", reason: "the clients are gone", until }] });
    assert.doesNotMatch(await anonymousAcls(), /operation=/);
  });
});
