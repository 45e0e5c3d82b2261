/** The agent command that copies users' certificates, against an API server in memory. */
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { deliverCertificates } from "../../../../components/clientCertificates/job/deliver.ts";
import { DELIVERY_PLAN_KEY, type DeliveryPlan } from "../../../../components/clientCertificates/job/plan.ts";
import type { ApiServerClient, ApiServerResponse } from "../../../../components/shared/runtime/apiServer.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { clientCertificate, createTestCa, type SignedCertificate } from "../../../support/security/certificates.ts";

type StringMap = Record<string, string>;
interface StoredObject {
  metadata: { resourceVersion: string; annotations?: StringMap };
  data?: StringMap;
}
interface Patch {
  metadata: Partial<StoredObject["metadata"]>;
  data: Record<string, string | null>;
}

const ISSUER = "kafka-clients-ca";
const [SHOP, BILLING] = ["shop/kafka-client-orders-tls", "billing/kafka-client-orders-tls"];
const APPS = { name: "apps", bootstrap: "kafka-0:9096", properties: [], trustsClusterCa: true };
const OFFICE = {
  name: "office",
  bootstrap: "kafka.corp.test:9095",
  properties: [["connections.max.idle.ms", "180000"] as const],
  trustsClusterCa: false,
};
const deliveryOf = (generation: number, user = "orders") => ({
  user,
  certificate: `kafka-user-${user}-${generation}`,
  commonName: `${user}:${generation}`,
  secret: `kafka-client-${user}-tls`,
  namespaces: ["shop", "billing"],
});
const base64 = (text: string) => Buffer.from(text).toString("base64");

class FakeApiServer implements ApiServerClient {
  readonly namespace = "kafka";
  readonly objects = new Map<string, StoredObject>();
  readonly patched: string[] = [];
  /** Runs before each request, and may answer it instead. */
  intercept: (method: string, path: string, body: unknown) => Promise<ApiServerResponse<object> | undefined> = () =>
    Promise.resolve(undefined);

  readonly send: ApiServerClient["send"] = async (method, { namespace = this.namespace, name = "" }, body) => {
    const path = `${namespace}/${name}`;
    return ((await this.intercept(method, path, body)) ?? this.#answer(method, path, body as Patch)) as never;
  };

  #answer(method: string, path: string, patch: Patch): ApiServerResponse<object> {
    const object = this.objects.get(path);
    if (object === undefined) return { code: 404, body: {} };
    if (method === "GET") return { code: 200, body: structuredClone(object) };
    const { resourceVersion, annotations } = object.metadata;
    if ((patch.metadata.resourceVersion ?? resourceVersion) !== resourceVersion) return { code: 409, body: {} };
    const entries = Object.entries({ ...object.data, ...patch.data });
    object.data = Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== null));
    object.metadata = {
      resourceVersion: String(Number(resourceVersion) + 1),
      annotations: { ...annotations, ...patch.metadata.annotations },
    };
    this.patched.push(path);
    return { code: 200, body: {} };
  }

  setPlan({ ca = "brokers' CA\n", ...change }: Partial<DeliveryPlan> = {}): void {
    const plan = { issuer: ISSUER, trustStore: "trust", listeners: [APPS], deliveries: [deliveryOf(1)], ...change };
    const data = { [DELIVERY_PLAN_KEY]: JSON.stringify(plan), "ca.crt": ca };
    this.objects.set("kafka/plan", { metadata: { resourceVersion: "1" }, data });
  }

  issue(name: string, { key, cert }: SignedCertificate, issuer = ISSUER): void {
    this.objects.set(`kafka/${name}`, {
      metadata: { resourceVersion: "1", annotations: { "cert-manager.io/issuer-name": issuer } },
      data: { "tls.key": base64(key), "tls.crt": base64(cert), "ca.crt": base64("clients' CA") },
    });
  }

  files(path: string): StringMap {
    const entries = Object.entries(this.objects.get(path)?.data ?? {});
    return Object.fromEntries(entries.map(([key, value]) => [key, Buffer.from(value, "base64").toString()]));
  }
}

describe("deliver-certificates", () => {
  let api: FakeApiServer;
  let first: SignedCertificate;
  let renewed: SignedCertificate;
  let second: SignedCertificate;
  let expired: SignedCertificate;
  let untrusted: SignedCertificate;
  let trustedCas: string;
  /** @param retryMs how long the command may retry. By default it tries once. */
  const deliver = (retryMs = 0, tolerates?: "renewals" | "all") =>
    runAgentCommand((out) =>
      deliverCertificates(api, "plan", { deadline: Date.now() + retryMs, say: out.progress }, out, tolerates),
    );
  const deliveredCertificates = () => [SHOP, BILLING].map((path) => api.files(path)["tls.crt"]);
  /** Runs `action` once, just before the first request that matches. */
  const beforeRequest = (request: string, action: () => unknown) => {
    api.intercept = async (method, path) => {
      if (`${method} ${path}` !== request) return undefined;
      api.intercept = () => Promise.resolve(undefined);
      await action();
      return undefined;
    };
  };

  before(() => {
    const ca = createTestCa(ISSUER);
    first = clientCertificate(ca, "orders:1", -1, 1);
    renewed = clientCertificate(ca, "orders:1", -1, 2);
    second = clientCertificate(ca, "orders:2", -1, 1);
    expired = clientCertificate(ca, "orders:1", -2, -1);
    untrusted = clientCertificate(createTestCa(ISSUER), "orders:1", -1, 2);
    trustedCas = createTestCa("other").cert + ca.cert;
  });
  beforeEach(() => {
    api = new FakeApiServer();
    api.setPlan();
    api.objects.set("kafka/trust", { metadata: { resourceVersion: "1" }, data: { "ca.crt": trustedCas } });
    api.issue("kafka-user-orders-1", first);
    for (const path of [SHOP, BILLING]) api.objects.set(path, { metadata: { resourceVersion: "1" } });
  });

  it("fills each target with the key, the brokers' CA and the properties of each listener", async () => {
    api.setPlan({ listeners: [APPS, OFFICE] });
    assert.equal((await deliver()).code, 0);
    const inline = (pem: string) => pem.replaceAll("\n", "\\n");
    const keystore = `ssl.keystore.type=PEM\nssl.keystore.key=${inline(first.key)}\nssl.keystore.certificate.chain=${inline(first.cert)}\n`;
    const apps = `bootstrap.servers=kafka-0:9096\nsecurity.protocol=SSL\n${keystore}ssl.truststore.type=PEM\nssl.truststore.certificates=brokers' CA\\n\n`;
    for (const path of [SHOP, BILLING]) {
      assert.deepEqual(api.files(path), {
        "tls.key": first.key,
        "tls.crt": first.cert,
        "tls-combined.pem": first.key + first.cert,
        "ca.crt": "brokers' CA\n",
        "bootstrap.servers": "kafka-0:9096",
        "client.properties": apps,
        "apps.bootstrap.servers": "kafka-0:9096",
        "apps.properties": apps,
        "office.bootstrap.servers": "kafka.corp.test:9095",
        "office.properties": `bootstrap.servers=kafka.corp.test:9095\nsecurity.protocol=SSL\nconnections.max.idle.ms=180000\n${keystore}`,
      });
    }
    const { "kafka-platform/not-after": notAfter = "", ...others } = api.objects.get(SHOP)?.metadata.annotations ?? {};
    assert.deepEqual(others, { "kafka-platform/certificate": "kafka-user-orders-1" });
    assert.match(notAfter, /:\d\dZ$/);
    assert.equal(Date.parse(notAfter), Date.parse(new X509Certificate(first.cert).validTo));
  });

  it("writes nothing the second time, and writes again after a renewal or a new CA of the brokers", async () => {
    await deliver();
    assert.equal((await deliver()).code, 0);
    assert.deepEqual(api.patched, [SHOP, BILLING]);
    api.issue("kafka-user-orders-1", renewed);
    await deliver();
    assert.deepEqual(deliveredCertificates(), [renewed.cert, renewed.cert]);
    api.setPlan({ ca: "new CA\nbrokers' CA\n" });
    await deliver();
    assert.equal(api.files(BILLING)["ca.crt"], "new CA\nbrokers' CA\n");
  });

  it("removes the files of a listener that no longer exists", async () => {
    api.setPlan({ listeners: [APPS, OFFICE] });
    await deliver();
    api.setPlan();
    await deliver();
    assert.doesNotMatch(Object.keys(api.files(SHOP)).join(), /office/);
  });

  it("finishes the work of a run that was interrupted", async () => {
    beforeRequest(`PATCH ${BILLING}`, () => Promise.reject(new Error("connection lost")));
    assert.equal((await deliver()).code, 1);
    assert.deepEqual(deliveredCertificates(), [first.cert, undefined]);
    assert.equal((await deliver()).code, 0);
    assert.deepEqual(api.patched, [SHOP, BILLING]);
  });

  it("waits until the new issuer has signed", async () => {
    api.setPlan({ issuer: `${ISSUER}-2` });
    beforeRequest("GET kafka/kafka-user-orders-1", () => {
      beforeRequest("GET kafka/plan", () => {
        api.issue("kafka-user-orders-1", renewed, `${ISSUER}-2`);
      });
    });
    assert.equal((await deliver(5_000)).code, 0);
    assert.deepEqual(deliveredCertificates(), [renewed.cert, renewed.cert]);
    assert.equal(api.patched.length, 2);
  });

  it("keeps the delivered certificate and reports the reason if the source is unusable", async () => {
    await deliver();
    const name = "kafka-user-orders-1";
    const sources: readonly (readonly [SignedCertificate | undefined, string, RegExp])[] = [
      [undefined, ISSUER, /has not issued it yet/],
      [renewed, "old-ca", /still signed by old-ca, expected kafka-clients-ca/],
      [second, ISSUER, /subject is "CN=orders:2", expected "CN=orders:1"/],
      [{ ...renewed, key: second.key }, ISSUER, /the matching key/],
      [{ ...renewed, cert: "not PEM" }, ISSUER, /the matching key/],
      [expired, ISSUER, /expired at \d{4}-/],
    ];
    for (const [source, issuer, reason] of sources) {
      if (source) api.issue(name, source, issuer);
      else api.objects.delete(`kafka/${name}`);
      const { code, lines } = await deliver();
      assert.equal(code, 1, String(reason));
      assert.match(lines.join("\n"), reason);
      assert.match(lines.join("\n"), /kubectl -n kafka describe certificate kafka-user-orders-1/);
      assert.deepEqual(deliveredCertificates(), [first.cert, first.cert]);
    }
  });

  it("never delivers a certificate from a CA that has the right name but another key", async () => {
    api.issue("kafka-user-orders-1", untrusted);
    for (const tolerates of [undefined, "renewals"] as const) {
      const { code, lines } = await deliver(0, tolerates);
      assert.equal(code, 1);
      assert.match(lines.join("\n"), /do not trust the CA .* `kubectl -n kafka delete secret kafka-user-orders-1`/);
    }
    assert.equal((await deliver(0, "all")).code, 0);
    assert.deepEqual(api.patched, []);
  });

  it("keeps a working certificate instead of an untrusted renewal, which fails only the scheduled run", async () => {
    await deliver();
    api.issue("kafka-user-orders-1", untrusted);
    api.setPlan({ ca: "new CA\n" });
    const { code, lines } = await deliver(0, "renewals");
    assert.equal(code, 0);
    assert.match(lines.join("\n"), /^warning: Certificate kafka-user-orders-1 was not delivered/m);
    assert.equal(api.files(SHOP)["ca.crt"], "new CA\n");
    assert.equal((await deliver()).code, 1);
    assert.deepEqual(deliveredCertificates(), [first.cert, first.cert]);
  });

  it("delivers the other certificates if a source or a target is missing", async () => {
    api.setPlan({ deliveries: [{ ...deliveryOf(1, "audit"), namespaces: ["shop"] }, deliveryOf(1)] });
    api.objects.set("shop/kafka-client-audit-tls", { metadata: { resourceVersion: "1" } });
    api.objects.delete(SHOP);
    const { code, lines } = await deliver();
    assert.equal(code, 1);
    assert.deepEqual(api.patched, [BILLING]);
    assert.match(
      lines.join("\n"),
      /failed: Certificate kafka-user-audit-1: .*\nfailed: Secret shop\/.* `up --refresh`/,
    );
  });

  for (const [when, request] of [
    ["before it has read the targets", `GET ${SHOP}`],
    ["just before it writes", `PATCH ${SHOP}`],
  ] as const) {
    it(`never brings back the previous generation if a deployment delivers ${when}`, async () => {
      beforeRequest(request, async () => {
        api.issue("kafka-user-orders-2", second);
        api.setPlan({ deliveries: [deliveryOf(2)] });
        await deliver();
      });
      assert.equal((await deliver(5_000)).code, 0);
      assert.deepEqual(deliveredCertificates(), [second.cert, second.cert]);
      assert.equal(api.patched.length, 2);
    });
  }

  it("succeeds if a deployment removes the user during the run", async () => {
    beforeRequest(`PATCH ${SHOP}`, () => {
      api.setPlan({ deliveries: [] });
      for (const path of [SHOP, BILLING]) api.objects.delete(path);
    });
    assert.equal((await deliver(5_000)).code, 0);
    assert.deepEqual(api.patched, []);
  });

  it("prints no key, even if a refusal quotes the patch", async () => {
    api.intercept = (method, _, body) =>
      Promise.resolve(
        method === "PATCH"
          ? { code: 400, body: { message: `denied: ${JSON.stringify(body)} ${first.key}` } }
          : undefined,
      );
    const { code, lines, report } = await deliver();
    assert.equal(code, 1);
    const output = JSON.stringify([lines, report]);
    assert.match(output, /answered 400 denied/);
    for (const part of [base64(first.key), ...first.key.split("\n").slice(1, -2)]) assert.ok(!output.includes(part));
  });
});
