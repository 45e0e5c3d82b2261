/**
 * Clients go on past the end of their tokens, of which each lives for ten minutes: a pod with Kafka's own producer, through a roll of all
 * brokers, and a client beside it, through a change of the signing key. A whole run takes 40 minutes; TOKEN_MINUTES has them write for
 * another time than 30 minutes, of which the first renewal is in the ninth.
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
const A_SECOND = 20;
const ACCOUNT = "test-tokens-app/writer";
const APP = { roles: loadRoles(TOPIC) };
const BY_PASSWORD: SettingsInput = { security: { mode: "scram-tls" }, users: { items: { app: APP } } };
const SETTINGS: SettingsInput = {
  security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
  users: { items: { app: APP, pods: { roles: loadRoles(TOPIC), serviceAccounts: [ACCOUNT], password: false } } },
};

describe(`tokens of ten minutes, for ${MINUTES} minutes`, function () {
  this.timeout((MINUTES + 30) * 60_000);
  let platform: PlatformUnderTest;
  const audience = "kafka.test-tokens";

  before(async () => {
    platform = await PlatformUnderTest.open("tokens", SELFMONITOR_STAGING);
    await platform.up(BY_PASSWORD);
  });
  after(() => platform.close());

  /** Has every broker know these keys beside those of Kubernetes, or in their place, as after a change there. */
  const publish = async (own: SigningKey, besideOthers: boolean) => {
    const script = `const fs = require("fs"); const file = ${JSON.stringify(tokenKeysFilePath("client"))};
      const { keys } = JSON.parse(fs.readFileSync(file)); const own = ${JSON.stringify(own.jwk)};
      const others = keys.filter(({ kid }) => kid !== own.kid);
      fs.writeFileSync(file + ".test", JSON.stringify({ keys: ${besideOthers ? "[...others, own]" : "others"} }));
      fs.renameSync(file + ".test", file);`;
    for (const { metadata } of await platform.pods.list("kafka")) {
      const place = { namespace: platform.stack.namespace, pod: metadata?.name ?? "", container: "sidecar" };
      const { code, output } = await execInContainer(platform.stack.kubeconfig, place, ["node", "-e", script], 60);
      assert.equal(code, 0, output);
    }
  };

  it("brokers take tokens after a roll that clients with passwords don't notice", async () => {
    const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 40 });
    await load.more(300);
    await platform.up(SETTINGS);
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "Token authentication is enabled");
    await createServiceAccount(platform.pods.core, ACCOUNT);
  });

  it("no write fails, while tokens end, keys change and brokers roll", async () => {
    const records = MINUTES * 60 * A_SECOND;
    const script = `./kafka-producer-perf-test.sh $at --topic ${TOPIC} --num-records ${records} --record-size 100 --throughput ${A_SECOND}`;
    const [namespace = ""] = ACCOUNT.split("/");
    const pod = platform.runPod(
      "writer",
      tokenPod(ACCOUNT, audience, "kafka-client-pods", script),
      namespace,
      (MINUTES + 10) * 60,
    );

    // The client beside it asks for a token at each login, as the file of a pod would have one.
    const own = signingKey("another");
    const [real, rotated] = [{ text: await requestAccountToken(platform.pods.core, ACCOUNT, audience) }, { on: false }];
    const claims = jwtIdentity(real.text);
    const renewal = setInterval(() => {
      void requestAccountToken(platform.pods.core, ACCOUNT, audience).then((text) => (real.text = text));
    }, 480_000);
    const { data = {} } = await platform.pods.core.readNamespacedSecret({ name: "kafka-client-pods", namespace });
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    const client: KafkaTestClient = {
      brokers: text("bootstrap.servers").split(","),
      tls: { ca: text("ca.crt") },
      tlsServerName: true,
      sasl: { mechanism: "OAUTHBEARER", token: () => (rotated.on ? signJwt(own, claims, 30) : real.text) },
    };
    const seconds = MINUTES * 60;
    try {
      const load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: A_SECOND, maxSeconds: seconds + 600 });
      await load.more(300);
      await publish(own, true);
      rotated.on = true;
      // Sessions by the former key end with their tokens; these live for half a minute.
      await load.more(A_SECOND * 75, 300);
      rotated.on = false;
      await load.more(A_SECOND * 45, 300);
      await publish(own, false);
      await load.more(300);
      await platform.up({ ...SETTINGS, kafka: { jvmOptions: ["-Dkafka-platform.roll=1"] } });
      const { succeeded, log } = await pod;
      assert.equal(succeeded, true, log);
      // The last line counts all that were acknowledged.
      assert.match(log, new RegExp(`^${records} records sent`, "m"), log);
      assertIntactDelivery(await load.stop(), 600, "Tokens expire, the signing key changes and the brokers restart");
    } finally {
      clearInterval(renewal);
    }
    await pollUntil("the brokers' own keys are back", 60, async () => {
      const found = await platform.pods.exec("kafka-0", ["cat", tokenKeysFilePath("client")]);
      return found.code === 0 && !found.output.includes(own.id);
    });
  });

  it("brokers take none after another roll, which the preview announces and clients with passwords don't notice", async () => {
    await platform.up(SETTINGS);
    const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 40 });
    await load.more(300);
    // For one `up` nobody has a token, and brokers still take them.
    await platform.up({ ...BY_PASSWORD, security: SETTINGS.security });
    assert.match((await platform.preview(BY_PASSWORD)).restartPlan.join("\n"), /security\.tokens/);
    await platform.up(BY_PASSWORD);
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "Token authentication is disabled");
  });
});
