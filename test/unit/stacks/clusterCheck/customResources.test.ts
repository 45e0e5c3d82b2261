import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ClusterFacts } from "../../../../stacks/clusterCheck/facts.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { check } from "./support.ts";

const TLS: SettingsInput = { security: { mode: "scram-tls" } };
const MONITORED: SettingsInput = { monitoring: { enabled: true } };
const ROUTED: SettingsInput = {
  ...TLS,
  externalAccess: {
    enabled: true,
    gateway: { name: "edge" },
    hostTemplate: "b{id}.corp.test",
    bootstrapHost: "kafka.corp.test",
  },
};
const CERT_MANAGER = { "cert-manager.io/v1": ["Certificate", "Issuer"] };

const serves =
  (kinds: Record<string, string[]> = {}) =>
  ({ customKinds }: ClusterNeeds): ClusterFacts => ({
    servedKinds: Object.fromEntries(customKinds.map(({ apiVersion }) => [apiVersion, kinds[apiVersion] ?? []])),
  });

describe("the check of CRDs", () => {
  it("refuses a new stack, and lists all missing CRDs", async () => {
    const text = await check({ ...ROUTED, ...MONITORED }, serves());
    assert.match(
      text,
      /error \[cert-manager-missing\].*no cert-manager.*Issuer in cert-manager\.io\/v1.*certManager=install/,
    );
    assert.match(text, /error \[prometheus-operator-missing\].*PodMonitor.*monitoring\.operator=false/);
    assert.match(text, /error \[gateway-api-missing\].*no Gateway API.*1\.5 or later/);
  });

  it("refuses the first routes of a running stack until the cluster serves TLSRoute v1", async () => {
    const gatewayApi = (...kinds: string[]) => serves({ "gateway.networking.k8s.io/v1": kinds });
    assert.match(
      await check(ROUTED, gatewayApi("Gateway", "HTTPRoute"), { before: TLS }),
      /^error .*Gateway API has no TLSRoute/,
    );
    assert.equal(await check(ROUTED, gatewayApi("Gateway", "TLSRoute"), { before: TLS }), "");
  });

  it("lists only the kinds that the cluster lacks", async () => {
    const partial = serves({ ...CERT_MANAGER, "monitoring.coreos.com/v1": ["PodMonitor"] });
    assert.match(
      await check({ ...TLS, ...MONITORED }, partial),
      /has no PrometheusRule, expected PrometheusRule in \S+ —/,
    );
  });

  it("accepts a stack that needs no new kind, or installs cert-manager itself", async () => {
    assert.equal(await check({ monitoring: { enabled: true, operator: false } }, serves()), "");
    assert.equal(await check(ROUTED, serves(), { before: ROUTED }), "");
    assert.equal(await check({ ...TLS, certificates: { certManager: "install" } }, serves()), "");
  });

  it("reports nothing if the API server cannot be queried", async () => {
    assert.equal(await check(TLS, { servedKinds: { "cert-manager.io/v1": undefined } }), "");
    assert.equal(await check(TLS, {}, { readFacts: () => Promise.reject(new Error("connection refused")) }), "");
  });

  it("only warns inside another Pulumi program, which may install the CRDs itself", async () => {
    assert.match(
      await check(TLS, serves(), { isWholeProgram: false }),
      /^warning \[cert-manager-missing.*unless this program provides it/,
    );
  });

  it("only warns if the rule is overridden", async () => {
    const allowUnsafe = [{ rule: "cert-manager-missing", reason: "another pipeline is installing it" }];
    assert.match(await check({ ...TLS, allowUnsafe }, serves()), /^warning .*allowed: another pipeline/);
  });
});
