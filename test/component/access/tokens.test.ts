import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { parseUserFile } from "../../../kafka/access/userFile.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const TOKENS = { client: { issuer: "kubernetes" } } as const;
const make = (input: SettingsInput) => {
  const { settings } = loadTestSettings({
    clients: { namespaces: { shop: {} } },
    topics: { items: { orders: {} } },
    ...input,
  });
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
};
const roles = [{ role: "producer" as const, topics: ["orders"] }];
const byToken = (user: object = {}): SettingsInput => ({
  security: { mode: "scram-tls", tokens: TOKENS },
  users: { items: { orders: { roles, serviceAccounts: ["shop/orders"], ...user } } },
});

interface Container {
  readonly name: string;
  readonly command: readonly string[];
  readonly volumeMounts: readonly { readonly name: string; readonly readOnly?: boolean }[];
}
const podOf = (set: RecordedResource) =>
  inputAt(set, "spec.template.spec") as { containers: Container[]; volumes: { name: string; projected?: object }[] };
const filesOf = (map: RecordedResource) => inputAt(map, "data") as Record<string, string>;

describe("token authentication", () => {
  it("enables OAUTHBEARER in addition to SCRAM, on the client listener only", async () => {
    const { one } = await make(byToken());
    const properties = filesOf(one("ConfigMap", "brokers-config"))["server.properties"] ?? "";
    const lines = properties.split("\n").filter((line) => /oauthbearer/i.test(line));
    const key = "listener.name.client_tls";
    const java = "org.apache.kafka.common.security.oauthbearer";
    assert.deepEqual(lines, [
      `${key}.sasl.enabled.mechanisms=SCRAM-SHA-512,OAUTHBEARER`,
      `${key}.oauthbearer.sasl.jaas.config=${java}.OAuthBearerLoginModule required;`,
      `${key}.oauthbearer.sasl.server.callback.handler.class=${java}.OAuthBearerValidatorCallbackHandler`,
      `${key}.sasl.oauthbearer.jwt.validator.class=Issuers`,
      `${key}.sasl.oauthbearer.jwks.endpoint.url=file:///run/kafka-token-keys/client.json`,
      `${key}.sasl.oauthbearer.expected.audience=kafka.kafka`,
      `${key}.sasl.oauthbearer.expected.issuer=@TOKEN_ISSUER@`,
    ]);
    assert.match(filesOf(one("ConfigMap", "brokers-config"))["init.sh"] ?? "", /s\|@TOKEN_ISSUER@\|\$issuer\|g/);
    const controllers = Object.values(filesOf(one("ConfigMap", "controllers-config"))).join("");
    assert.doesNotMatch(controllers, /oauthbearer|token/i);
  });

  it("mounts the API token only into the sidecar, and lets the broker read signing keys from one file only", async () => {
    const { one } = await make(byToken());
    const { containers, volumes } = podOf(one("StatefulSet", "brokers-nodes"));
    const holding = volumes.filter(({ projected }) => JSON.stringify(projected ?? {}).includes("serviceAccountToken"));
    assert.equal(holding.length, 1);
    const mounts = (volume: string | undefined) =>
      containers.flatMap(({ name, volumeMounts }) =>
        volumeMounts.filter((mount) => mount.name === volume).map(({ readOnly = false }) => [name, readOnly]),
      );
    assert.deepEqual(mounts(holding[0]?.name), [["sidecar", true]]);
    assert.deepEqual(mounts("token-keys"), [
      ["kafka", true],
      ["sidecar", false],
    ]);
    const urls = "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file:///run/kafka-token-keys/client.json";
    assert.ok(containers[0]?.command.some((word) => word.includes(` ${urls}`)));
    assert.match(filesOf(one("ConfigMap", "brokers-config"))["log4j2.properties"] ?? "", /replace\{%m\}\{eyJ/);
  });

  it("has the agent grant the user's ACLs to its ServiceAccount, and clean up accounts that no user lists", async () => {
    const { all, one } = await make(byToken());
    const spec = parseUserFile("orders", filesOf(one("ConfigMap", "users-files"))["orders"] ?? "");
    assert.deepEqual([spec.logins, spec.accounts], [["orders"], ["system:serviceaccount:shop:orders"]]);
    const [job] = all("Job").filter(({ name }) => name === "topics-reconcile");
    assert.ok(job);
    assert.deepEqual(readCommandInput(reconcileCommand, job).users?.owned, ["system:serviceaccount:"]);
    const gone = await make(byToken({ state: "absent" }));
    assert.equal(filesOf(gone.one("ConfigMap", "users-files"))["orders"]?.includes("account"), false);
  });

  it("enables an external issuer on the external listener, and prefixes its subjects with oidc:", async () => {
    const external = { issuer: "https://id.test/shop", keys: "https://id.test/keys", audience: "kafka", claim: "azp" };
    const { one } = await make({
      security: { mode: "scram-tls", tokens: { external } },
      externalAccess: { enabled: true, hostTemplate: "kafka-{id}.shop.test" },
      users: { items: { partner: { roles, subjects: ["f2c0"], password: false } } },
    });
    const config = one("ConfigMap", "brokers-config");
    const properties = filesOf(config)["server.properties"] ?? "";
    const key = "listener.name.external";
    for (const line of [
      `${key}.sasl.enabled.mechanisms=SCRAM-SHA-512,OAUTHBEARER`,
      `${key}.sasl.oauthbearer.jwt.validator.class=Subjects`,
      `${key}.sasl.oauthbearer.jwks.endpoint.url=file:///run/kafka-token-keys/external.json`,
      `${key}.sasl.oauthbearer.expected.issuer=https://id.test/shop`,
      `${key}.sasl.oauthbearer.sub.claim.name=azp`,
      "listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512",
    ])
      assert.ok(properties.split("\n").includes(line), line);
    assert.deepEqual(Object.keys(inputAt(config, "binaryData") as object), ["subjects-1.jar"]);
    const { containers } = podOf(one("StatefulSet", "brokers-nodes"));
    assert.match(containers[0]?.command.join(" ") ?? "", / -javaagent:\/etc\/kafka-platform\/subjects-1\.jar /);
    assert.match(JSON.stringify(containers[1]), /TOKEN_KEYS.*https:\/\/id\.test\/keys/);
    const file = filesOf(one("ConfigMap", "users-files"))["partner"] ?? "";
    assert.deepEqual(parseUserFile("partner", file).accounts, ["oidc:f2c0"]);
  });

  it("needs no password, so the user's Secret contains connection settings but no credentials", async () => {
    const { all, one } = await make(byToken({ password: false }));
    assert.ok(!all("RandomPassword").some(({ name }) => name.startsWith("users-orders")));
    const secret = inputAt(one("Secret", "clients-shop-user-orders"), "stringData") as Record<string, string>;
    assert.deepEqual(
      Object.keys(secret).filter((key) => /password|username|jaas/.test(key)),
      ["truststore.password"].filter((key) => key in secret),
    );
    assert.equal(secret["client.properties"], secret["token.properties"]);
    assert.match(
      secret["client.properties"] ?? "",
      /^bootstrap\.servers=kafka-0.*\nsecurity\.protocol=SASL_SSL\nsasl\.mechanism=OAUTHBEARER\n[^]*token\.endpoint\.url=file:\/\/\/run\/secrets\/kafka\/token\n/,
    );
    const both = inputAt((await make(byToken())).one("Secret", "clients-shop-user-orders"), "stringData") as object;
    assert.match(String((both as Record<string, string>)["client.properties"]), /SCRAM-SHA-512/);
  });
});
