/**
 * Checks that a real broker accepts tokens from two issuers: Kubernetes for pods, and another issuer for external
 * clients. The sidecar's own code maintains the signing keys. There are no keys at first, because no issuer responds,
 * and the keys then change while the broker runs.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { watchTokenKeys } from "../../components/brokers/job/sidecar/tokenKeys.ts";
import { deriveAcls } from "../../kafka/access/roles.ts";
import { encodeAcl } from "../../kafka/admin/aclCodes.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { javaExample } from "../support/clients/javaExample.ts";
import { untilBrokersKnown, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { startTlsApi, type TlsApi } from "../support/fakes/tlsApiServer.ts";
import { LoopbackCluster, renderedFiles } from "../support/processes/loopback.ts";
import { jwtClaims, jwtKeySet, type SigningKey, signingKey, signJwt } from "../support/security/jwt.ts";
import { NO_GRANT } from "../support/settings/grants.ts";

const SECRET = { "broker-password": "among-brokers", "controller-password": "controllers", "admin-password": "admins" };
const KUBERNETES = "https://kubernetes.default.svc.cluster.local";
const ISSUER = "https://id.shop.test";
const AUDIENCE = "kafka";
const OUTSIDE = 9094;

describe("a broker that accepts tokens from two issuers", function () {
  this.timeout(300_000);
  const [first, second, outside] = [signingKey("first"), signingKey("second"), signingKey("outside")];
  let pods: LoopbackCluster;
  let api: TlsApi;
  let published: readonly SigningKey[] = [];
  let login: Server | undefined;

  const access = (sasl: NonNullable<KafkaTestClient["sasl"]>, port = 9092) => ({
    brokers: pods.brokers(1).map((one) => one.replace(/\d+$/, String(port))),
    sasl,
  });
  const admin = () => access({ mechanism: "SCRAM-SHA-512", username: "kafka-admin", password: "admins" });
  const topics = (client: KafkaTestClient) =>
    withAdmin({ ...client, retries: 0 } as KafkaTestClient, (one) => one.listTopics());
  const byToken = (made: string, port?: number) => topics(access({ mechanism: "OAUTHBEARER", token: made }, port));
  const ofPod = (key: SigningKey, claims: object = {}) =>
    signJwt(key, { iss: KUBERNETES, aud: ["kafka.kafka"], sub: "system:serviceaccount:shop:orders", ...claims });
  const fromOutside = (sub: string, claims: object = {}) =>
    signJwt(outside, { iss: ISSUER, aud: AUDIENCE, sub, ...claims });

  before(async () => {
    api = await startTlsApi(({ url }) => {
      const keys = url === "/keys" ? [outside] : published;
      return keys.length === 0
        ? { status: 403, body: { message: "forbidden" } }
        : { status: 200, body: jwtKeySet(...keys) };
    });
    writeFileSync(join(api.access, "token"), signJwt(first, { iss: KUBERNETES }));
    const keys = {
      url: `https://127.0.0.1:${api.env["KUBERNETES_SERVICE_PORT"]}/keys`,
      ca: readFileSync(join(api.access, "ca.crt"), "utf8"),
    };
    const version = defaultKafkaVersion("kraft");
    pods = await LoopbackCluster.of(version, "kafka", { secret: SECRET });
    const files = await renderedFiles({
      kafka: { version, replicas: 1 },
      controllers: { mode: "dedicated", replicas: 1 },
      security: {
        mode: "scram",
        tokens: {
          client: { issuer: "kubernetes" },
          external: { issuer: ISSUER, keys: keys.url, ca: keys.ca, audience: AUDIENCE },
        },
      },
      externalAccess: { enabled: true, hostTemplate: "kafka-{id}.kafka-headless.kafka.svc.cluster.local" },
      allowUnsafe: [{ rule: "tokens-unencrypted", reason: "loopback" }],
    });
    const folder = pods.tokenKeys("kafka", 0);
    const { env } = process;
    process.env = { ...env, ...api.env };
    watchTokenKeys({ client: "kubernetes", external: keys }, folder, api.access, () => undefined, 0);
    process.env = env;
    const kept = ["client.json", "external.json"].map((name) => join(folder, name));
    await pollUntil("a key set, empty or not", 20, () => Promise.resolve(kept.every((file) => existsSync(file))));
    await pods.start("kafka-controller", 0, files);
    // The pod's command passes these JVM options in addition to the options that every server on loopback gets.
    process.env["JAVA_TOOL_OPTIONS"] = [
      `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${kept.map((file) => `file://${file}`).join(",")}`,
      ...["issuers", "subjects"].map((jar) => {
        return `-javaagent:${join(import.meta.dirname, `../../components/brokers/subjects/${jar}.jar`)}`;
      }),
    ].join(" ");
    await pods.start("kafka", 0, files).finally(() => delete process.env["JAVA_TOOL_OPTIONS"]);
    await untilBrokersKnown(admin(), 1);
    await withAdmin(admin(), (client) => client.createTopics({ topics: ["events"], partitions: 1, replicas: 1 }));
    await untilInSync(admin(), ["events"]);
    const login = { mechanism: "SCRAM-SHA-512", username: "kafka-admin", password: "admins" } as const;
    const cluster = createKafkaClusterClient({ ...admin(), security: { protocol: "SASL_PLAINTEXT", sasl: login } });
    const acls = deriveAcls([
      { ...NO_GRANT, role: "producer", topics: ["events"] },
      { ...NO_GRANT, role: "consumer", topics: ["events"], groups: ["any"] },
    ]);
    const entries = ["system:serviceaccount:shop:orders", "oidc:shop"].flatMap((name) =>
      acls.map((acl) => ({ ...encodeAcl(acl), principal: `User:${name}` })),
    );
    await cluster.call("controller", "CreateAcls", entries);
    await cluster.close();
  });
  after(async () => {
    login?.close();
    await pods.close();
    await api.stop();
  });

  it("starts while the API server is unavailable, and accepts pods' tokens once it has the signing keys", async () => {
    assert.deepEqual(await topics(admin()), ["events"]);
    await assert.rejects(byToken(ofPod(first)));
    published = [first];
    await pollUntil("a pod gets in", 20, () => byToken(ofPod(first)).then((found) => found.includes("events")));
  });

  it("accepts both signing keys during a key rotation, and rejects the old key afterwards", async () => {
    published = [first, second];
    await pollUntil("the new key counts", 20, () => byToken(ofPod(second)).then(Boolean));
    assert.deepEqual(await byToken(ofPod(first)), ["events"]);
    published = [second];
    await pollUntil("the old one does not", 20, () =>
      byToken(ofPod(first)).then(
        () => false,
        () => true,
      ),
    );
    assert.deepEqual(await byToken(ofPod(second)), ["events"]);
  });

  it("rejects tokens that are expired, for another audience or from another issuer", async () => {
    const wrong = {
      audience: ofPod(second, { aud: ["kafka.elsewhere"] }),
      issuer: ofPod(second, { iss: "https://another.test" }),
      expired: ofPod(second, { iat: 1_000, exp: 2_000 }),
      "the other listener's": fromOutside("shop"),
    };
    for (const [what, made] of Object.entries(wrong)) await assert.rejects(byToken(made), Error, what);
  });

  it("accepts pods' old and new tokens after the issuer URL of Kubernetes has changed", async () => {
    const next = { iss: "https://oidc.cloud.test/7f3a" };
    await assert.rejects(byToken(ofPod(second, next)));
    writeFileSync(join(api.access, "token"), signJwt(second, next));
    await pollUntil("the new issuer counts", 30, () => byToken(ofPod(second, next)).then(Boolean));
    assert.deepEqual(await byToken(ofPod(second)), ["events"]);
    await assert.rejects(byToken(ofPod(second, { iss: "https://another.test" })));
  });

  it("accepts external clients by their token's subject, and gives no rights to a subject named like a platform user", async () => {
    assert.deepEqual(await byToken(fromOutside("shop"), OUTSIDE), ["events"]);
    for (const name of ["kafka-admin", "kafka-broker", "system:serviceaccount:shop:orders"])
      assert.deepEqual(await byToken(fromOutside(name), OUTSIDE), [], name);
    await assert.rejects(byToken(ofPod(second), OUTSIDE));
  });

  it("accepts Java clients that obtain their tokens with a client id and a client secret", async () => {
    const asked: string[] = [];
    const server = createServer((request, response) => {
      void text(request).then((body) => {
        asked.push(`${request.headers.authorization ?? ""} ${body}`);
        const answer = { access_token: fromOutside("shop"), token_type: "Bearer", expires_in: 600 };
        response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(answer));
      });
    });
    login = server;
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
    const folder = join(pods.folder, "outside");
    mkdirSync(folder);
    const properties = {
      "bootstrap.servers": access(admin().sasl, OUTSIDE).brokers.join(","),
      "security.protocol": "SASL_PLAINTEXT",
      "sasl.mechanism": "OAUTHBEARER",
      "sasl.jaas.config": "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
      "sasl.login.callback.handler.class":
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
      "sasl.oauthbearer.token.endpoint.url": url,
      "sasl.oauthbearer.client.credentials.client.id": "shop",
      "sasl.oauthbearer.client.credentials.client.secret": "of-the-shop",
    };
    const lines = Object.entries(properties).map(([key, value]) => `${key}=${value}\n`);
    writeFileSync(join(folder, "client.properties"), lines.join(""));
    const options = [
      `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${url}`,
      `-Djdk.net.hosts.file=${join(pods.folder, "hosts")}`,
    ];
    const said = await javaExample(join(pods.folder, "opt/kafka/libs"), options, folder, "events", "any");
    assert.match(said, /^read back from events/m);
    assert.ok(
      asked.some((one) => one.includes(Buffer.from("shop:of-the-shop").toString("base64"))),
      asked.join(),
    );
  });

  it("redacts the tokens that it rejects in its log", () => {
    const log = pods.log("kafka", 0);
    assert.match(log, /\(token\)/);
    assert.doesNotMatch(log, /eyJ[\w-]{10}/);
    assert.equal(jwtClaims(ofPod(first))["iss"], KUBERNETES);
  });
});
