/** Tests pods that log in with the tokens of their ServiceAccounts. A real API server issues the tokens. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureKafkaHome } from "../../../bench/tools.ts";
import { withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { type KafkaTestClient, readTopic } from "../../support/clients/topicReader.ts";
import { SECURED_PLATFORM, TOKEN_ACCOUNT } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { createServiceAccount, requestAccountToken, tokenPod } from "../../support/cluster/tokenPods.ts";
import { installConfluentKafka, PYTHON, withClusterNames } from "../../support/processes/programs.ts";
import { jwtClaims, signingKey, signJwt } from "../../support/security/jwt.ts";

const TOPIC = "user.events";
const [NAMESPACE = ""] = TOKEN_ACCOUNT.split("/");
const STRANGER = `${NAMESPACE}/stranger`;
const SECRET = "kafka-client-pods";

describe("pods that authenticate with ServiceAccount tokens", function () {
  this.timeout(600_000);
  const platform = usePlatform(SECURED_PLATFORM);
  let audience: string;
  const core = () => platform().pods.core;
  const tokenOf = (account: string, made = audience) => requestAccountToken(core(), account, made);
  const client = async (token: string): Promise<KafkaTestClient> => {
    return { ...(await platform().login("kafka-client-app")), sasl: { mechanism: "OAUTHBEARER", token } };
  };
  const listing = async (token: string) =>
    withAdmin({ ...(await client(token)), retries: 0 } as KafkaTestClient, (one) => one.listTopics());

  before(async () => {
    audience = `kafka.${platform().stack.namespace}`;
    for (const account of [TOKEN_ACCOUNT, STRANGER]) await createServiceAccount(core(), account);
  });

  it("a pod writes and reads with Kafka's console tools, without a password in its manifest", async () => {
    const value = `by a token at ${new Date().toISOString()}`;
    const script = [
      `echo '${value}' | ./kafka-console-producer.sh $at --topic ${TOPIC}`,
      `./kafka-console-consumer.sh $at --topic ${TOPIC} --group load-pod --from-beginning --max-messages 1`,
    ];
    const pod = tokenPod(TOKEN_ACCOUNT, audience, SECRET, script.join("\n"));
    const { succeeded, log } = await platform().runPod("by-token", pod, NAMESPACE);
    assert.equal(succeeded, true, log);
    assert.match(log, /Processed a total of 1 messages/);
    const records = await readTopic(await platform().login("kafka-client-app"), TOPIC);
    assert.ok(records.some((record) => record.value === value));
  });

  it("the Java, Node.js and librdkafka examples connect with a token file next to the files of the user's Secret", async () => {
    const folder = mkdtempSync(join(tmpdir(), "mounted-"));
    try {
      const { data = {} } = await core().readNamespacedSecret({ name: SECRET, namespace: NAMESPACE });
      for (const [key, value] of Object.entries(data)) writeFileSync(join(folder, key), Buffer.from(value, "base64"));
      writeFileSync(join(folder, "token"), await tokenOf(TOKEN_ACCOUNT));
      const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
      const librdkafka = await installConfluentKafka();
      const args = [folder, TOPIC, "load-example"];
      const example = (file: string) => join(import.meta.dirname, "../../../examples/clients", file);
      const said = [
        await withClusterNames(process.execPath, [example("node.mjs"), ...args]),
        await withClusterNames(PYTHON, [example("librdkafka.py"), ...args], { PYTHONPATH: librdkafka }),
        await withClusterNames("java", ["-Xmx128m", "-cp", `${libs}/*`, example("Java.java"), ...args]),
      ];
      for (const line of said) assert.match(line, /^read back from user\.events/m);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("a ServiceAccount sees its user's topics, an unlisted ServiceAccount sees none, and passwords still work", async () => {
    assert.deepEqual(await listing(await tokenOf(TOKEN_ACCOUNT)), [TOPIC]);
    assert.deepEqual(await listing(await tokenOf(STRANGER)), []);
    const byPassword = await platform().login("kafka-client-app");
    assert.deepEqual(await withAdmin(byPassword, (one) => one.listTopics()), [TOPIC]);
  });

  it("a token is rejected if it is for another audience, or if Kubernetes has not signed it", async () => {
    const valid = await tokenOf(TOKEN_ACCOUNT);
    const forged = signJwt(signingKey("unknown"), jwtClaims(valid));
    for (const [what, token] of Object.entries({ audience: await tokenOf(TOKEN_ACCOUNT, "kafka.elsewhere"), forged }))
      await assert.rejects(listing(token), Error, what);
    assert.deepEqual(await listing(valid), [TOPIC]);
  });

  it("brokers log why they rejected a token, but never the token", async () => {
    const { namespace } = platform().stack;
    const logs = await Promise.all(
      (await platform().pods.list("kafka")).flatMap(({ metadata }) =>
        ["kafka", "sidecar"].map((container) =>
          core().readNamespacedPodLog({ namespace, name: metadata?.name ?? "", container }),
        ),
      ),
    );
    const all = logs.join("\n");
    assert.match(all, /OAuthBearerValidatorCallbackHandler/);
    assert.match(all, /[Aa]udience/);
    assert.match(all, /\(token\)/, "without the pattern a whole one would stand there");
    assert.doesNotMatch(all, /eyJ[\w-]{10}/);
  });
});
