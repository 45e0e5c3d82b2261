import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { formatProblem } from "../../../../../components/shared/settings/problem.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import {
  assertCustomResourcesServed,
  type ServedKindsLookup,
} from "../../../../../stacks/state/rules/customResources.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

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
  (kinds: Record<string, string[]> = {}): ServedKindsLookup =>
  (_settings, apiVersion) =>
    Promise.resolve(kinds[apiVersion] ?? []);

async function check(input: SettingsInput, lookup: ServedKindsLookup, before?: SettingsInput, isWholeProgram = true) {
  const previous = before ? { applied: flattenAppliedSettings(loadTestSettings(before).settings) } : {};
  const warnings = await assertCustomResourcesServed(
    previous,
    loadTestSettings(input).settings,
    lookup,
    isWholeProgram,
  );
  return warnings.map(formatProblem).join("\n");
}

describe("a cluster that lacks a kind of custom resource", () => {
  it("refuses a new stack, and lists everything that is missing", async () => {
    await assert.rejects(check({ ...ROUTED, ...MONITORED }, serves()), ({ message }: Error) => {
      assert.match(
        message,
        /\[cert-manager-missing\].*no cert-manager.*Issuer in cert-manager\.io\/v1.*certManager=install/,
      );
      assert.match(message, /\[prometheus-operator-missing\].*PodMonitor.*monitoring\.operator=false/);
      assert.match(message, /\[gateway-api-missing\].*no Gateway API.*1\.5 or later/);
      return true;
    });
  });

  it("refuses the first routes of a running stack until it serves TLSRoute v1", async () => {
    const gatewayApi = (...kinds: string[]) => serves({ "gateway.networking.k8s.io/v1": kinds });
    await assert.rejects(check(ROUTED, gatewayApi("Gateway", "HTTPRoute"), TLS), /Gateway API has no TLSRoute/);
    assert.equal(await check(ROUTED, gatewayApi("Gateway", "TLSRoute"), TLS), "");
  });

  it("lists only the kinds that it lacks", async () => {
    const partial = serves({ ...CERT_MANAGER, "monitoring.coreos.com/v1": ["PodMonitor"] });
    await assert.rejects(
      check({ ...TLS, ...MONITORED }, partial),
      /has no PrometheusRule, expected PrometheusRule in \S+ —/,
    );
  });

  it("accepts a stack that adds no kind, or installs cert-manager itself", async () => {
    assert.equal(await check({ monitoring: { enabled: true, operator: false } }, serves()), "");
    assert.equal(await check(ROUTED, serves(), ROUTED), "");
    assert.equal(await check({ ...TLS, certificates: { certManager: "install" } }, serves()), "");
  });

  it("is not assumed if the API server cannot be asked", async () => {
    assert.equal(await check(TLS, () => Promise.reject(new Error("connection refused"))), "");
  });

  it("only warns in another program, which may install the CRDs itself", async () => {
    assert.match(await check(TLS, serves(), undefined, false), /cert-manager-missing.*unless this program installs it/);
  });

  it("only warns if the rule is overridden", async () => {
    const allowUnsafe = [{ rule: "cert-manager-missing", reason: "another pipeline is installing it" }];
    assert.match(await check({ ...TLS, allowUnsafe }, serves()), /allowed: another pipeline/);
  });
});
