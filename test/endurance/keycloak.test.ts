/**
 * External clients log in to a broker with tokens from a real Keycloak. The realm's client, the stack's token settings,
 * the Java configuration and the key rotation are read from docs/security/tokens.md, so the test also checks that page.
 */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { parse } from "yaml";
import { extractKafkaFromImage } from "../../bench/tools.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { javaExample } from "../support/clients/javaExample.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { type KafkaTestClient, readTopic } from "../support/clients/topicReader.ts";
import { useHosts } from "../support/cluster/clusterDns.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { EXTERNAL_NODE_HOST } from "../support/cluster/platforms.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { findCodeBlocks } from "../support/pages/codeBlocks.ts";
import { projectPath } from "../support/paths.ts";
import { type RunningKeycloak, startKeycloak } from "../support/processes/keycloak.ts";
import { jwtClaims } from "../support/security/jwt.ts";

const NODE_PORT = 30_084;
const [WRITABLE, READ_ONLY, UNLISTED] = ["system.events", "compliance.events", "fraud.alerts"];
const PAGE = readFileSync(projectPath("docs/security/tokens.md"), "utf8");
const URL_ON_PAGE = "https://id.example.com";

/** Returns the code blocks in one language that stand between a heading of the page and the next heading. */
function codeBlocks(heading: string, language: string): string[] {
  const section = PAGE.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const blocks = findCodeBlocks(section, language);
  assert.notEqual(blocks.length, 0, `tokens.md has no ${language} block under "${heading}"`);
  return blocks;
}

/** Returns the page's settings for this Keycloak, with the roles and the listener that the test needs. */
function stackSettings({ url, ca }: RunningKeycloak): SettingsInput {
  const text = codeBlocks("Configure the stack", "yaml").join("");
  const fromPage = parse(text.replaceAll("kafka-platform:", "").replaceAll(URL_ON_PAGE, url)) as SettingsInput;
  const roles = [...loadRoles(WRITABLE), { role: "consumer", topics: [READ_ONLY], groupPrefixes: ["load-"] }];
  return deepMergeSettings(fromPage, {
    security: { tokens: { external: { ca } } },
    users: { items: { partner: { roles } } },
    externalAccess: {
      enabled: true,
      type: "nodePort",
      hostTemplate: EXTERNAL_NODE_HOST,
      nodePorts: { first: NODE_PORT },
    },
  });
}

function signingKeyId(token: string): string {
  const [header = ""] = token.split(".");
  return (JSON.parse(Buffer.from(header, "base64url").toString()) as { kid: string }).kid;
}

/** The client library nests the broker's answer in the causes of its errors. */
const mentions = (expected: RegExp) => (error: unknown) => expected.test(inspect(error, { depth: 12 }));

describe("logins with tokens from Keycloak", function () {
  this.timeout(900_000);
  const cleanups: (() => unknown)[] = [];
  let keycloak: RunningKeycloak;
  let platform: PlatformUnderTest;
  let partnerSecret: string;

  const partnerToken = () => keycloak.requestToken("shop", "partner", partnerSecret);

  /** Creates a client with the same audience mapper as the page's client, and returns a token of the new client. */
  async function tokenOfNewClient(realm: string, clientId: string, changes: object = {}): Promise<string> {
    const [{ protocolMappers }] = (await keycloak.callAdminApi("GET", "realms/shop/clients?clientId=partner")) as [
      { protocolMappers: object[] },
    ];
    await keycloak.callAdminApi("POST", `realms/${realm}/clients`, {
      clientId,
      secret: "test",
      serviceAccountsEnabled: true,
      protocolMappers: protocolMappers.map((mapper) => ({ ...mapper, id: undefined })),
      ...changes,
    });
    return keycloak.requestToken(realm, clientId, "test");
  }

  const clientWith = (token: string): KafkaTestClient => ({
    brokers: String(platform.outputs["externalBrokers"]).split(","),
    tls: { ca: String(platform.outputs["ca"]) },
    tlsServerName: true,
    sasl: {
      mechanism: "OAUTHBEARER",
      token,
      // By default the library ignores the broker's rejection, and reports only that the connection was closed.
      authBytesValidator: (answer, done) => {
        done(answer.length === 0 ? null : new Error(answer.toString()), answer);
      },
    },
  });

  const visibleTopics = async (token: string) =>
    (await withAdmin({ ...clientWith(token), retries: 0 } as KafkaTestClient, (admin) => admin.listTopics())).sort();

  async function writeRecord(token: string, topic: string): Promise<void> {
    const { brokers, ...access } = clientWith(token);
    const options = { clientId: "test", bootstrapBrokers: [...brokers], serializers: stringSerializers, retries: 0 };
    const producer = new Producer({ ...options, ...access });
    try {
      await producer.send({ messages: [{ topic, key: "key", value: "value" }] });
    } finally {
      await producer.close(true);
    }
  }

  /** Clients get the same answer for every bad token, so the reason is checked in the broker's log. */
  async function assertRejected(token: string, reason: RegExp): Promise<void> {
    const place = { namespace: platform.stack.namespace, name: "kafka-0", container: "kafka" };
    const readLog = () => platform.pods.core.readNamespacedPodLog(place);
    const { length } = await readLog();
    await assert.rejects(visibleTopics(token), mentions(/invalid_token/));
    const logged = await pollUntil("the broker logs the rejection", 20, async () => {
      const added = (await readLog()).slice(length);
      return added.includes("OAuthBearerValidator") && added;
    });
    assert.match(logged, reason);
    assert.ok(!logged.includes(token), "the broker logged the token");
  }

  before(async () => {
    keycloak = await startKeycloak(EMBEDDED_NETWORK.node);
    cleanups.push(() => keycloak.stop());
    for (const realm of ["shop", "other"]) await keycloak.callAdminApi("POST", "realms", { realm, enabled: true });
    partnerSecret = (await keycloak.runAdminScript(codeBlocks("Create a client", "sh").join(""))).trim();
    platform = await PlatformUnderTest.open("keycloak", stackSettings(keycloak));
    cleanups.push(() => platform.close(), useHosts(new Map([[EXTERNAL_NODE_HOST, EMBEDDED_NETWORK.node]])));
    await platform.up();
  });
  after(async () => {
    const errors: unknown[] = [];
    for (const cleanup of cleanups.toReversed())
      await Promise.resolve()
        .then(cleanup)
        .catch((error: unknown) => errors.push(error));
    assert.deepEqual(errors, []);
  });

  it("a client writes and reads within the ACLs of its user", async () => {
    const load = await startLoad({ ...clientWith(await partnerToken()), topic: WRITABLE, ratePerSecond: 40 });
    await load.more(100);
    assertIntactDelivery(await load.stop(), 100);
  });

  it("the client is denied outside those ACLs", async () => {
    const token = await partnerToken();
    assert.deepEqual(await visibleTopics(token), [READ_ONLY, WRITABLE]);
    assert.deepEqual(await readTopic(clientWith(token), READ_ONLY), []);
    await assert.rejects(writeRecord(token, READ_ONLY), mentions(/TOPIC_AUTHORIZATION_FAILED/));
    await assert.rejects(
      readTopic(clientWith(token), UNLISTED, "read_uncommitted", 0),
      mentions(/TOPIC_AUTHORIZATION_FAILED/),
    );
  });

  it("Kafka's Java client writes and reads with the documented configuration", async () => {
    const folder = mkdtempSync(join(tmpdir(), "keycloak-client-"));
    cleanups.push(() => {
      rmSync(folder, { recursive: true });
    });
    // The second block is for an issuer with a private CA. Its property overrides that of the first block.
    const properties = codeBlocks("Configure an external client", "properties")
      .join("")
      .replace("bootstrap.kafka.example.com:9094", String(platform.outputs["externalBrokers"]))
      .replaceAll("/etc/partner", folder)
      .replace(URL_ON_PAGE, keycloak.url)
      .replace("…", partnerSecret);
    const files = {
      "client.properties": properties,
      "kafka-ca.crt": String(platform.outputs["ca"]),
      "issuer-ca.crt": keycloak.ca,
      hosts: `127.0.0.1 localhost ${hostname()}\n${EMBEDDED_NETWORK.node} ${EXTERNAL_NODE_HOST}\n`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const kafka = await extractKafkaFromImage(join(folder, "image"), defaultKafkaVersion("kraft"), console.log);
    const options = [
      `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${keycloak.url}/realms/shop/protocol/openid-connect/token`,
      `-Djdk.net.hosts.file=${join(folder, "hosts")}`,
      "-XX:TieredStopAtLevel=1",
    ];
    const output = await javaExample(join(kafka, "libs"), options, folder, WRITABLE, "load-java");
    assert.match(output, new RegExp(`^read back from ${WRITABLE}`, "m"));
  });

  it("a client with the same ID and audience in another realm is rejected", async () => {
    await assertRejected(await tokenOfNewClient("other", "partner"), /Unable to find a suitable verification key/);
  });

  it("a client without the audience mapper is rejected", async () => {
    const token = await tokenOfNewClient("shop", "unmapped", { protocolMappers: [] });
    await assertRejected(token, /Audience \(aud\) claim \[account\]/);
  });

  it("a client without a scope is rejected, as the page warns", async () => {
    const token = await tokenOfNewClient("shop", "unscoped", { defaultClientScopes: ["basic"] });
    await assertRejected(token, /scope value must be non-empty/);
  });

  it("a client that no user lists logs in but has no rights, even if it is named like the admin", async () => {
    const token = await tokenOfNewClient("shop", "kafka-admin");
    assert.equal(jwtClaims(token)["azp"], "kafka-admin");
    assert.deepEqual(await visibleTopics(token), []);
    await assert.rejects(writeRecord(token, WRITABLE), mentions(/TOPIC_AUTHORIZATION_FAILED/));
  });

  it("the broker accepts a rotated signing key without a restart, and rejects the old key once it is deleted", async () => {
    const brokerProcess = await platform.pods.mainProcess("kafka-0");
    const oldToken = await partnerToken();
    await keycloak.runAdminScript(codeBlocks("Rotate the signing key", "sh").join(""));
    const newToken = await partnerToken();
    assert.notEqual(signingKeyId(newToken), signingKeyId(oldToken));
    // There is no retry, because the documented steps must leave no gap.
    await writeRecord(newToken, WRITABLE);
    await writeRecord(oldToken, WRITABLE);

    const [{ id }] = (await keycloak.callAdminApi("GET", "realms/shop/components?name=rsa-generated")) as [
      { id: string },
    ];
    await keycloak.callAdminApi("DELETE", `realms/shop/components/${id}`);
    await pollUntil("the broker rejects the old key", 30, () =>
      visibleTopics(oldToken).then(() => false, mentions(/invalid_token/)),
    );
    await assertRejected(oldToken, /Unable to find a suitable verification key/);
    await writeRecord(newToken, WRITABLE);
    assert.equal(await platform.pods.mainProcess("kafka-0"), brokerProcess);
  });
});
