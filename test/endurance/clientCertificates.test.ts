/**
 * Checks that users' certificates are issued, delivered and renewed, and that clients connect as
 * docs/security/client-certificates.md describes.
 */
import assert from "node:assert/strict";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { CERTIFICATE_DELIVERY_NAME } from "../../components/clientCertificates/deliveries.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { topicNames } from "../support/clients/kafkaAdmin.ts";
import { type AccessQuery, isAccountAllowed } from "../support/cluster/accounts.ts";
import { CertificatePlatform, type DeliveredCertificate, USER_SECRET } from "../support/cluster/certificatePlatform.ts";
import { readPageBlocks, readPageSettings } from "../support/pages/clientCertificates.ts";
import { projectPath } from "../support/paths.ts";
import { installConfluentKafka, PYTHON } from "../support/processes/programs.ts";
import { createTestCa } from "../support/security/certificates.ts";

const COMPANY_SECTION = "Use your company's CA";

/** Returns the forms in which a text could contain a private key. */
function keyFragments({ files }: DeliveredCertificate): string[] {
  const key = files["tls.key"] ?? "";
  // The first line is mostly the name of the algorithm, so take the second.
  const line = key.split("\n")[2] ?? "";
  assert.equal(line.length, 64);
  return [line, Buffer.from(key).toString("base64")];
}
const containsKey = (text: string, delivered: DeliveredCertificate) =>
  keyFragments(delivered).some((fragment) => text.includes(fragment));

describe("client certificates", function () {
  this.timeout(400_000);
  const companyCa = createTestCa("the company's issuing CA");
  let test: CertificatePlatform;
  let programs: Record<string, string>;
  const write = (file: string, text: string) => {
    writeFileSync(join(test.folder, file), text, { mode: 0o600 });
  };
  const deliverNow = () => test.run(readPageBlocks("Delivery", "sh").join(""));

  before(async () => {
    const withPassword = { certificate: true, roles: [{ role: "consumer" as const, topics: ["orders"] }] };
    test = await CertificatePlatform.open(
      "client-certificates",
      deepMergeSettings(readPageSettings(COMPANY_SECTION, { companyCa: companyCa.cert }), {
        users: { items: { audit: withPassword } },
      }),
    );
    const [KAFKA_HOME, PYTHONPATH] = await Promise.all([
      ensureKafkaHome(join(test.folder, "kafka"), console.log),
      installConfluentKafka(),
      test.platform.up(),
    ]);
    programs = { KAFKA_HOME, PYTHONPATH };
  });
  after(() => test.close());

  it("let a Java client and a librdkafka client connect as documented", async () => {
    const [copy = "", java = ""] = readPageBlocks("Connect a client", "sh");
    assert.match(await test.run(copy), /^subject=CN ?= ?orders:1\nnotAfter=/);
    for (const file of ["Java.java", "librdkafka.py"])
      copyFileSync(projectPath("examples/clients", file), join(test.folder, file));
    assert.match(await test.run(java, programs), /^read back from orders/m);
    write("page.py", readPageBlocks("Connect a client", "python").join(""));
    assert.equal(await test.run(`${PYTHON} page.py`, programs), "written\n");
    assert.match(
      await test.run(`${PYTHON} librdkafka.py orders-tls orders orders`, programs),
      /^read back from orders/,
    );
  });

  it("let a Java client connect as documented if they come from a company's CA", async () => {
    write("company.crt", companyCa.cert);
    write("company.key", companyCa.key);
    write("ca.crt", String(test.platform.outputs["ca"]));
    await test.run(`
      openssl genrsa -traditional -out billing.key 2048
      openssl req -new -key billing.key -subj /O=Example/OU=Pay/CN=billing |
        openssl x509 -req -CA company.crt -CAkey company.key -days 1 -out billing.crt`);
    const output = await test.run(readPageBlocks(COMPANY_SECTION, "sh").join(""));
    assert.equal(output, "subject=CN=billing,OU=Pay,O=Example\n");
    write("billing.properties", test.localize(readPageBlocks(COMPANY_SECTION, "properties").join("")));
    const consume = `"$KAFKA_HOME/bin/kafka-console-consumer.sh" --consumer.config billing.properties \
      --bootstrap-server kafka.kafka.svc.cluster.local:9097 --topic orders --group billing \
      --from-beginning --max-messages 1 --timeout-ms 45000`;
    assert.match(await test.run(consume, programs), /^from (Java|librdkafka)/m);
  });

  it("work for a user that also has a password, whose Secret has no settings for the mTLS listeners", async () => {
    const { pods, clientNamespace: namespace } = test.platform;
    const { data = {} } = await pods.core.readNamespacedSecret({ name: "kafka-client-audit", namespace });
    assert.deepEqual(
      Object.keys(data).filter((key) => key.endsWith(".properties")),
      ["client.properties"],
    );
    assert.deepEqual(await topicNames((await test.delivered("kafka-client-audit-tls")).client), ["orders"]);
  });

  it("are delivered by a ServiceAccount that can access only the source and target Secrets, and no CA's Secret", async () => {
    const { stack, clientNamespace } = test.platform;
    const secret = (verb: string, name?: string, namespace = stack.namespace): AccessQuery => ({
      verb,
      resource: "secrets",
      namespace,
      ...(name === undefined ? {} : { name }),
    });
    const allowed = [secret("get", "kafka-user-orders-1"), secret("patch", USER_SECRET, clientNamespace)];
    const refused = [
      ...["kafka-clients-ca", "kafka-ca", "kafka-admin", "kafka-certificate"].map((name) => secret("get", name)),
      secret("patch", "kafka-user-orders-1"),
      secret("list"),
      secret("get", "kafka-client-audit", clientNamespace),
      ...["create", "delete"].map((verb) => secret(verb, USER_SECRET, clientNamespace)),
      { verb: "patch", resource: "configmaps", name: CERTIFICATE_DELIVERY_NAME },
      ...["certificates", "certificaterequests"].map((kind) => ({
        verb: "create",
        resource: `${kind}.cert-manager.io`,
      })),
    ];
    const account = `${stack.namespace}/${CERTIFICATE_DELIVERY_NAME}`;
    for (const query of [...allowed, ...refused])
      assert.equal(
        await isAccountAllowed(stack.kubeconfig, account, query),
        allowed.includes(query),
        JSON.stringify(query),
      );
  });

  it("are delivered after a renewal without a deployment, and no key is logged", async () => {
    const previous = await test.delivered();
    await test.run(readPageBlocks("Renewal", "sh").join(""));
    const log = await deliverNow();
    const renewed = await test.delivered();
    assert.notEqual(renewed.certificate.serialNumber, previous.certificate.serialNumber);
    assert.deepEqual(log.match(/(?<=Secret \S+\/)[\w-]+(?=: delivered)/g), [USER_SECRET]);
    assert.ok(!containsKey(log, renewed));
    for (const { client } of [previous, renewed]) assert.deepEqual(await topicNames(client), ["orders"]);
  });

  it("are delivered for a new generation and deleted for a removed user, with no key in the state", async () => {
    const { platform } = test;
    const previous = await test.delivered();
    platform.keep({
      users: { items: { orders: { credential: { generation: 2, keepPrevious: true } }, audit: { state: "absent" } } },
    });
    await platform.up();
    const current = await test.delivered();
    assert.equal(current.certificate.subject, "CN=orders:2");
    for (const { client } of [previous, current]) assert.deepEqual(await topicNames(client), ["orders"]);
    await assert.rejects(test.delivered("kafka-client-audit-tls"), { code: 404 });

    const state = await platform.stack.openState();
    const password = (await platform.login("kafka-admin", platform.stack.namespace)).sasl?.password;
    assert.ok(typeof password === "string" && state.includes(password), "the state is decrypted");
    assert.ok(!containsKey(state, previous) && !containsKey(state, current));
  });

  it("stay in their Secret during a refresh, which stores the key only in encrypted form", async () => {
    const { platform } = test;
    const delivered = await test.delivered();
    await platform.up({}, { refresh: true, expectNoChanges: true });
    assert.deepEqual((await test.delivered()).files, delivered.files);
    assert.ok(containsKey(await platform.stack.openState(), delivered), "the page says that a refresh reads the key");
    assert.ok(!containsKey(JSON.stringify([platform.stack.state(), platform.events]), delivered));
  });
});
