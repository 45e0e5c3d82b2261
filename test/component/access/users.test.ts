import assert from "node:assert/strict";
import { KafkaClients } from "../../../compat/classes/clients.ts";
import { KafkaPlatformLogins, KafkaUsers, type UserArgs } from "../../../compat/classes/users.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { platformUserAcls } from "../../../components/users/platformAcls.ts";
import type { PlatformPasswordRotation } from "../../../kafka/access/platformLogins.ts";
import { parseUserFile } from "../../../kafka/access/userFile.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import { expectPlain, expectSecret, inputAt, runWithMocks } from "../../support/mocks/world.ts";

const BROKERS = "kafka-0.kafka-headless.kafka.svc.cluster.local:9092";
const READER: UserArgs = {
  acls: [{ permission: "allow", operation: "Read", resource: "topic", pattern: "literal", name: "orders", host: "*" }],
  quotas: { "": { consumer_byte_rate: 1024 } },
  credential: { generation: 1, keepPrevious: false },
  namespaces: ["shop"],
  state: "present",
};
const shared = { namespace: "kafka", labels: platformLabels("kafka-agent", testIdentity), prefix: "kafka" };
const NOBODY = { users: {}, passwords: { generation: 1, rotation: "done" } } as const;
const users = (change: Partial<UserArgs> = {}) =>
  runWithMocks(() => {
    const made = new KafkaUsers("users", {
      ...shared,
      clientPrefix: "kafka-client",
      users: { reader: { ...READER, ...change } },
      platform: NOBODY,
    });
    new KafkaClients("clients", {
      labels: platformLabels("kafka", testIdentity),
      name: "kafka-client",
      connection: { brokers: BROKERS, bootstrap: BROKERS, securityProtocol: "SASL_PLAINTEXT" },
      topics: [],
      producer: {},
      consumer: {},
      namespaces: { shop: {}, office: {} },
      logins: made.logins,
      platformNamespace: "kafka",
      deletionProtection: false,
    });
    return made;
  });

describe("KafkaUsers", () => {
  it("R-USR-03 generates one password per user, and marks it as secret in both Secrets", async () => {
    const { all, one } = await users();
    assert.deepEqual(
      all("RandomPassword").map(({ name }) => name),
      ["users-reader-1"],
    );
    const passwords = one("Secret", "users-passwords");
    assert.ok(inputAt(passwords, "stringData.reader"));
    for (const secret of [passwords, one("Secret", "clients-shop-user-reader")]) expectSecret(secret, "stringData");
  });

  it("generates no password for a user with passwordFrom, and keeps the existing password secret", async () => {
    const { all, one } = await users({ passwordFrom: "main-passwords" });
    assert.deepEqual(all("RandomPassword"), []);
    expectSecret(one("Secret", "users-passwords"), "stringData");
    // `kubectl apply` repeats the data in an annotation.
    const read = all("Secret").filter(({ read }) => read);
    assert.deepEqual(
      read.map(({ options }) => options.additionalSecretOutputs.includes("metadata")),
      [true],
    );
  });

  it("R-USR-03 writes a user's ACLs and quotas to a ConfigMap, without the password", async () => {
    const { one } = await users();
    const files = one("ConfigMap", "users-files");
    expectPlain(files);
    assert.equal(
      inputAt(files, "data.reader"),
      'allow Read on topic "orders" from "*"\nquota consumer_byte_rate 1024\nlogin reader\n',
    );
  });

  it("R-LIB-06 puts a Secret with client.properties into the user's namespaces only", async () => {
    const { all, one } = await users();
    assert.deepEqual(
      all("Secret")
        .map(({ name }) => name)
        .filter((name) => name.includes("reader")),
      ["clients-shop-user-reader"],
    );
    const own = one("Secret", "clients-shop-user-reader");
    assert.equal(inputAt(own, "metadata.name"), "kafka-client-reader");
    assert.match(
      String(inputAt(own, "stringData[client.properties]")),
      /^bootstrap\.servers=kafka-0\S+:\d+\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=.*ScramLoginModule required username="reader" password="/,
    );
  });

  it("R-USR-11 rotates a password under a second username, and keeps the old one while keepPrevious is set", async () => {
    const { all, one } = await users({ credential: { generation: 2, keepPrevious: true } });
    assert.deepEqual(
      all("RandomPassword").map(({ name }) => name),
      ["users-reader-2", "users-reader-1"],
    );
    assert.match(String(inputAt(one("ConfigMap", "users-files"), "data.reader")), /login reader\.2\nlogin reader\n$/);
    assert.match(
      String(inputAt(one("Secret", "clients-shop-user-reader"), "stringData[client.properties]")),
      /username="reader\.2"/,
    );
    const later = await users({ credential: { generation: 2, keepPrevious: false } });
    assert.deepEqual(
      later.all("RandomPassword").map(({ name }) => name),
      ["users-reader-2"],
    );
  });

  it("splits users across several ConfigMaps if they do not fit into one", async () => {
    const [entry] = READER.acls;
    assert.ok(entry);
    const acls = Array.from({ length: 500 }, (_, index) => ({ ...entry, name: `transaction.events.${index}` }));
    const many = Array.from({ length: 50 }, (_, index) => [`user-${index}`, { ...READER, acls }] as const);
    const { all, result } = await runWithMocks(
      () =>
        new KafkaUsers("users", {
          ...shared,
          clientPrefix: "kafka-client",
          users: Object.fromEntries(many),
          platform: NOBODY,
        }),
    );
    const files = all("ConfigMap");
    assert.deepEqual(files.map((file) => inputAt(file, "metadata.name")).sort(), result.sources.files);
    const data = files.map((file) => inputAt(file, "data") as Record<string, string>);
    assert.equal(data.flatMap(Object.keys).length, 50);
    for (const one of data) assert.ok(Object.values(one).join("").length < 2 ** 20);
  });

  it("creates no password and no login Secret for an absent user, and marks the user as absent for the agent", async () => {
    const { all, one } = await users({ state: "absent" });
    assert.deepEqual(all("RandomPassword"), []);
    assert.deepEqual(
      all("Secret")
        .map(({ name }) => name)
        .sort(),
      ["clients-office-secret", "clients-shop-secret", "users-passwords"],
    );
    assert.deepEqual(inputAt(one("Secret", "users-passwords"), "stringData"), {});
    assert.match(String(inputAt(one("ConfigMap", "users-files"), "data.reader")), /^absent\n/);
  });
});

describe("KafkaPlatformLogins", () => {
  const logins = (passwords: PlatformPasswordRotation) =>
    runWithMocks(() => {
      const made = new KafkaPlatformLogins("logins", {
        ...shared,
        brokers: BROKERS,
        protocol: "SASL_PLAINTEXT",
        passwords,
      });
      new KafkaUsers("users", {
        ...shared,
        clientPrefix: "kafka-client",
        users: {},
        platform: { users: made.users, passwords },
      });
    });

  it("R-USR-03 generates separate passwords for brokers, controllers, the admin and the verify Job", async () => {
    const { all, one } = await logins({ generation: 1, rotation: "done" });
    assert.equal(all("RandomPassword").length, 4);
    const nodes = one("Secret", "logins-nodes");
    expectSecret(nodes, "stringData");
    const values = Object.values(inputAt(nodes, "stringData") as Record<string, string>);
    assert.equal(new Set(values).size, 3);
    assert.equal(inputAt(one("Secret", "logins-admin"), "stringData.username"), "kafka-admin");
  });

  it("R-USR-14 gives the verify Job a dedicated Secret whose password the nodes do not get, and declares its ACLs", async () => {
    const { one } = await logins({ generation: 1, rotation: "done" });
    const own = one("Secret", "logins-verify");
    expectSecret(own, "stringData");
    const { username, password } = inputAt(own, "stringData") as Record<string, string>;
    assert.equal(username, "kafka-verify");
    assert.match(String(inputAt(own, "stringData[client.properties]")), /username="kafka-verify" password="/);
    assert.ok(!Object.values(inputAt(one("Secret", "logins-nodes"), "stringData") as object).includes(password));
    assert.equal(inputAt(one("Secret", "users-passwords"), "stringData[kafka-verify]"), password);
    const { acls, logins: names } = parseUserFile(
      "kafka-verify",
      String(inputAt(one("ConfigMap", "users-files"), "data[kafka-verify]")),
    );
    assert.deepEqual([acls, names], [platformUserAcls("kafka-verify"), ["kafka-verify"]]);
  });

  it("R-USR-11 keeps the old and the new passwords during a rotation, and lists the valid usernames for the agent", async () => {
    const files = ["broker-password", "controller-password", "admin-password"];
    const newer = files.map((file) => `${file}-2`);
    const steps = [
      ["trust", [...files, ...newer], "kafka-admin", /^login kafka-broker\.2\nlogin kafka-broker\n$/],
      ["use", [...files, ...newer], "kafka-admin.2", /^login kafka-broker\.2\nlogin kafka-broker\n$/],
      ["done", newer, "kafka-admin.2", /^login kafka-broker\.2\n$/],
    ] as const;
    for (const [rotation, inSecret, admin, names] of steps) {
      const { all, one } = await logins({ generation: 2, rotation });
      const nodes = inputAt(one("Secret", "logins-nodes"), "stringData") as Record<string, string>;
      assert.deepEqual(Object.keys(nodes).sort(), inSecret.toSorted(), rotation);
      assert.equal(new Set(Object.values(nodes)).size, inSecret.length, rotation);
      const verification = inputAt(one("ConfigMap", "users-files"), "data[kafka-verify]") as string;
      const open = [...verification.matchAll(/^login (.*)$/gm)].map(([, login]) => login);
      assert.deepEqual(open, rotation === "done" ? ["kafka-verify.2"] : ["kafka-verify.2", "kafka-verify"], rotation);
      assert.equal(all("RandomPassword").length, inSecret.length + open.length, rotation);
      assert.equal(inputAt(one("Secret", "logins-admin"), "stringData.username"), admin, rotation);
      const suffix = admin.endsWith(".2") ? "-2" : "";
      const { username, password } = inputAt(one("Secret", "logins-verify"), "stringData") as Record<string, string>;
      assert.equal(username, admin.replace("admin", "verify"), rotation);
      assert.equal(inputAt(one("Secret", "users-passwords"), `stringData[${username}]`), password, rotation);
      assert.equal(inputAt(one("Secret", "logins-admin"), "stringData.password"), nodes[`admin-password${suffix}`]);
      assert.match(String(inputAt(one("ConfigMap", "users-files"), "data[kafka-broker]")), names, rotation);
      expectSecret(one("Secret", "users-passwords"), "stringData");
    }
  });
});
