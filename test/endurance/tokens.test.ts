/**
 * Checks that clients keep working when their tokens expire, which happens every ten minutes. A pod with Kafka's own
 * producer writes during a rolling restart, and a client on this machine also writes while the signing key changes.
 *
 * A whole run takes 40 minutes, of which the clients write for 30. Set TOKEN_MINUTES to change that time. The first token
 * is renewed in the ninth minute.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { execInContainer } from "../../deploy/cluster/podExec.ts";
import { tokenKeysFilePath } from "../../kafka/security/tokens.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { createServiceAccount, requestAccountToken, tokenPod } from "../support/cluster/tokenPods.ts";
import { jwtIdentity, type SigningKey, signingKey, signJwt } from "../support/security/jwt.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const MINUTES = Number(process.env["TOKEN_MINUTES"] ?? 30);
const RECORDS_PER_SECOND = 20;
const ACCOUNT = "test-tokens-app/writer";
const APP = { roles: loadRoles(TOPIC) };
const PASSWORDS_ONLY: SettingsInput = { security: { mode: "scram-tls" }, users: { items: { app: APP } } };
const WITH_TOKENS: SettingsInput = {
  security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
  users: { items: { app: APP, pods: { roles: loadRoles(TOPIC), serviceAccounts: [ACCOUNT], password: false } } },
};

describe(`clients that use ten-minute tokens for ${MINUTES} minutes`, function () {
  this.timeout((MINUTES + 30) * 60_000);
  let platform: PlatformUnderTest;
  const audience = "kafka.test-tokens";

  before(async () => {
    platform = await PlatformUnderTest.open("tokens", SELFMONITOR_STAGING);
    await platform.up(PASSWORDS_ONLY);
  });
  after(() => platform.close());

  /** Adds a signing key to the keys of Kubernetes on every broker, or removes it again, as a key rotation does. */
  const setKeyTrusted = async (key: SigningKey, isTrusted: boolean) => {
    const script = `const fs = require("fs"); const file = ${JSON.stringify(tokenKeysFilePath("client"))};
      const { keys } = JSON.parse(fs.readFileSync(file)); const own = ${JSON.stringify(key.jwk)};
      const others = keys.filter(({ kid }) => kid !== own.kid);
      fs.writeFileSync(file + ".test", JSON.stringify({ keys: ${isTrusted ? "[...others, own]" : "others"} }));
      fs.renameSync(file + ".test", file);`;
    for (const { metadata } of await platform.pods.list("kafka")) {
      const place = { namespace: platform.stack.namespace, pod: metadata?.name ?? "", container: "sidecar" };
      const { code, output } = await execInContainer(platform.stack.kubeconfig, place, ["node", "-e", script], 60);
      assert.equal(code, 0, output);
    }
  };

  it("brokers accept tokens after a rolling restart, which does not affect clients with passwords", async () => {
    const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 40 });
    await load.more(300);
    await platform.up(WITH_TOKENS);
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "Token authentication is enabled");
    await createServiceAccount(platform.pods.core, ACCOUNT);
  });

  it("no write fails while tokens expire, the signing key changes and the brokers restart", async () => {
    const records = MINUTES * 60 * RECORDS_PER_SECOND;
    const script = `./kafka-producer-perf-test.sh $at --topic ${TOPIC} --num-records ${records} --record-size 100 --throughput ${RECORDS_PER_SECOND}`;
    const [namespace = ""] = ACCOUNT.split("/");
    const pod = platform.runPod(
      "writer",
      tokenPod(ACCOUNT, audience, "kafka-client-pods", script),
      namespace,
      (MINUTES + 10) * 60,
    );

    // The second client reads the current token whenever it authenticates, just as a pod reads its token file.
    const oldKey = signingKey("old");
    let kubernetesToken = await requestAccountToken(platform.pods.core, ACCOUNT, audience);
    let usesOldKey = true;
    const claims = jwtIdentity(kubernetesToken);
    const renewal = setInterval(() => {
      void requestAccountToken(platform.pods.core, ACCOUNT, audience).then((text) => (kubernetesToken = text));
    }, 480_000);
    const { data = {} } = await platform.pods.core.readNamespacedSecret({ name: "kafka-client-pods", namespace });
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    const client: KafkaTestClient = {
      brokers: text("bootstrap.servers").split(","),
      tls: { ca: text("ca.crt") },
      tlsServerName: true,
      sasl: { mechanism: "OAUTHBEARER", token: () => (usesOldKey ? signJwt(oldKey, claims, 30) : kubernetesToken) },
    };
    const seconds = MINUTES * 60;
    try {
      // A client authenticates again only when its token is about to expire. It therefore starts with tokens that are
      // valid for 30 seconds, and changes to the ten-minute tokens of Kubernetes, which have another signing key.
      await setKeyTrusted(oldKey, true);
      const load = await startLoad({
        ...client,
        topic: TOPIC,
        ratePerSecond: RECORDS_PER_SECOND,
        maxSeconds: seconds + 600,
      });
      await load.more(RECORDS_PER_SECOND * 75, 300);
      usesOldKey = false;
      await load.more(RECORDS_PER_SECOND * 45, 300);
      await setKeyTrusted(oldKey, false);
      await load.more(300);
      await platform.up({ ...WITH_TOKENS, kafka: { jvmOptions: ["-Dkafka-platform.roll=1"] } });
      const { succeeded, log } = await pod;
      assert.equal(succeeded, true, log);
      // The last line of the log counts all acknowledged records.
      assert.match(log, new RegExp(`^${records} records sent`, "m"), log);
      const slowestWriteMs = Number([...log.matchAll(/([\d.]+) ms max latency/g)].at(-1)?.[1]);
      console.log(`      The slowest write of the Java producer took ${slowestWriteMs} ms.`);
      assert.ok(slowestWriteMs < 60_000, log);
      assertIntactDelivery(await load.stop(), 600, "Tokens expire, the signing key changes and the brokers restart");
    } finally {
      clearInterval(renewal);
    }
    await pollUntil("the brokers trust only the keys of Kubernetes", 60, async () => {
      const found = await platform.pods.exec("kafka-0", ["cat", tokenKeysFilePath("client")]);
      return found.code === 0 && !found.output.includes(oldKey.id);
    });
  });

  it("disabling tokens causes a rolling restart, which the preview shows and which does not affect clients with passwords", async () => {
    await platform.up(WITH_TOKENS);
    const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 40 });
    await load.more(300);
    // The rule tokens-in-use requires a deployment in which no user has tokens, but brokers still accept them.
    await platform.up({ ...PASSWORDS_ONLY, security: WITH_TOKENS.security });
    assert.match((await platform.preview(PASSWORDS_ONLY)).restartPlan.join("\n"), /security\.tokens/);
    await platform.up(PASSWORDS_ONLY);
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "Token authentication is disabled");
  });
});
