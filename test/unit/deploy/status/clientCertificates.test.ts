/** Tests how `status` and `verify` check users' certificates, against an API server on loopback. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { DELIVERY_ANNOTATIONS } from "../../../../components/clientCertificates/deliveries.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { checkClientCertificates } from "../../../../deploy/cluster/clientCertificates/checks.ts";
import { createStatusContext } from "../../../../deploy/status/context.ts";
import { formatStatus } from "../../../../deploy/status/format.ts";
import { collectStatus } from "../../../../deploy/status/status.ts";
import { DAY_MS, HOUR_MS } from "../../../../kafka/values/units.ts";
import { createKubernetesClient } from "../../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../../stacks/apiServer/kubeconfig.ts";
import { kafkaPod } from "../../../support/fakes/fakePortForwards.ts";
import { createTestCa } from "../../../support/security/certificates.ts";
import { certificateStack } from "../../../support/settings/certificateUsers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const [CERTIFICATE, SECRET] = ["kafka-user-orders-2", "kafka-client-orders-tls"];
const fromNow = (ms: number): string => new Date(Date.now() + ms).toISOString().replace(/\.\d+/, "");
const EXPIRY = fromNow(300 * DAY_MS);

const stack = (companyCa = ""): SettingsInput =>
  certificateStack(
    companyCa,
    { orders: { certificate: true, credential: { generation: 2 } } },
    { namespace: { name: "kafka" }, kafka: { replicas: 1 }, clients: { namespaces: { shop: {}, web: {} } } },
  );
const source = (issuedAgoMs = DAY_MS) => ({
  metadata: { name: CERTIFICATE },
  status: { notBefore: fromNow(-issuedAgoMs), notAfter: EXPIRY },
});
const copy = (notAfter = EXPIRY, certificate = CERTIFICATE) => ({
  metadata: {
    name: SECRET,
    annotations: { [DELIVERY_ANNOTATIONS.certificate]: certificate, [DELIVERY_ANNOTATIONS.notAfter]: notAfter },
  },
});

describe("the copies of users' certificates", function () {
  this.timeout(30_000);
  let server: Server;
  let access: KubeconfigSource;
  /** The objects, or the status code of the response, by `namespace/resource`. */
  let lists: Record<string, readonly object[] | number>;
  /** The Accept header of each request for Secrets. */
  let secretRequests: string[];

  beforeEach(async () => {
    lists = {
      "kafka/pods": [kafkaPod("kafka-0")],
      "kafka/certificates": [source()],
      "shop/secrets": [copy()],
      "web/secrets": [copy()],
    };
    secretRequests = [];
    server = createServer(({ url = "", headers }, response) => {
      const [, key = ""] = /\/namespaces\/(\w+\/\w+)/.exec(url) ?? [];
      if (key.endsWith("/secrets")) secretRequests.push(headers.accept ?? "");
      const items = lists[key] ?? [];
      response.writeHead(typeof items === "number" ? items : 200, { "content-type": "application/json" });
      // The API server sends an empty list of metadata as null.
      const isNull = key.endsWith("/secrets") && typeof items !== "number" && items.length === 0;
      response.end(JSON.stringify(typeof items === "number" ? { kind: "Status" } : { items: isNull ? null : items }));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "fake", cluster: { server: address, "insecure-skip-tls-verify": true } }],
      users: [{ name: "fake", user: {} }],
      contexts: [{ name: "fake", context: { cluster: "fake", user: "fake" } }],
      "current-context": "fake",
    });
    access = { kubeconfig };
  });
  afterEach(() => {
    server.closeAllConnections();
    server.close();
  });

  async function verify(input = stack()): Promise<string> {
    const kubernetes = createKubernetesClient(access);
    const { results, warnings } = await checkClientCertificates(kubernetes, uncheckedSettings(input), {
      stack: "shop",
    });
    return [
      ...results.map(({ state, detail }) => `${state} ${detail}`),
      ...warnings.map((line) => `warn ${line}`),
    ].join("\n");
  }
  function status(input = stack()) {
    const context = createStatusContext({
      stack: "shop",
      access,
      settings: uncheckedSettings(input),
      timeoutMs: 2_000,
    });
    const withBrokers = () => Promise.reject(new Error("no Kafka"));
    return collectStatus({ ...context, withBrokers }, Promise.resolve(undefined));
  }
  const about = (findings: readonly { readonly message: string }[], subject: string): string[] =>
    findings.map(({ message }) => message).filter((message) => message.includes(subject));

  it("pass if they match the Certificate, and only their metadata is requested", async () => {
    assert.equal(await verify(), "ok 2 Secrets");
    const result = await status();
    assert.deepEqual(about([...result.problems, ...result.warnings], SECRET), []);
    assert.match(formatStatus(result), /^Client certificates +2 of 2 Secrets up to date$/m);
    assert.notEqual(secretRequests.length, 0);
    for (const accept of secretRequests) assert.match(accept, /^application\/json;as=PartialObjectMetadataList;[^,]+$/);
  });

  const faults: Readonly<Record<string, readonly [secrets: readonly object[], says: RegExp]>> = {
    missing: [[], /Found no Secret web\/kafka-client-orders-tls .* up shop --refresh$/],
    empty: [[{ metadata: { name: SECRET } }], /has been delivered to Secret web\/.* create job --from=cronjob\//],
    expired: [[copy(fromNow(-HOUR_MS))], /in Secret web\/\S+ has expired/],
    superseded: [
      [copy(EXPIRY, "kafka-user-orders-1")],
      /in Secret web\/\S+ does not match the user's current credential\.generation/,
    ],
  };
  for (const [state, [secrets, says]] of Object.entries(faults)) {
    it(`fail if one is ${state}`, async () => {
      lists["web/secrets"] = secrets;
      assert.match(await verify(), new RegExp(`^FAIL .*${says.source}`));
      const { problems, certificateCopies } = await status();
      assert.deepEqual(
        certificateCopies?.map((found) => found.state),
        ["current", state],
      );
      assert.equal(about(problems, `web/${SECRET}`).length, 1);
    });
  }

  it("get a warning if a renewal was not delivered within two hours", async () => {
    lists["web/secrets"] = [copy(fromNow(100 * DAY_MS))];
    assert.match(await verify(), /^ok .*\nwarn A renewed client certificate has not been delivered to Secret web\//);
    assert.equal(about((await status()).warnings, `web/${SECRET}`).length, 1);
    lists["kafka/certificates"] = [source(HOUR_MS)];
    assert.equal(await verify(), "ok 2 Secrets");
  });

  it("get a warning if the stack file is ahead of the cluster", async () => {
    Object.assign(lists, { "kafka/certificates": [], "shop/secrets": [], "web/secrets": [] });
    assert.match(
      await verify(),
      /^warn The Certificate that the stack file declares for Secrets shop\/.* does not exist/,
    );
  });

  it("are skipped without permission, unless a readable copy is broken", async () => {
    lists["shop/secrets"] = 403;
    assert.match(await verify(), /^skip .*permission to list secrets in namespace shop/);
    const { unseen } = await status();
    assert.match(unseen.find(({ what }) => what.includes("client certificates"))?.reason ?? "", /list secrets/);
    lists["web/secrets"] = [];
    assert.match(await verify(), /^FAIL Found no Secret web\//);
  });

  it("are not checked in a stack without certificate users", async () => {
    const input: SettingsInput = { preset: "none", namespace: { name: "kafka" }, security: { mode: "scram-tls" } };
    assert.equal(await verify(input), "");
    assert.equal("certificateCopies" in (await status(input)), false);
    assert.deepEqual(secretRequests, []);
  });

  it("come with a warning if a company's CA is about to expire", async () => {
    const input = stack(createTestCa("Issuing CA").cert);
    assert.match(await verify(input), /\nwarn The certificate "CN=Issuing CA" of company CA company expires on /);
    assert.equal(about((await status(input)).warnings, "CN=Issuing CA").length, 1);
  });
});
