import assert from "node:assert/strict";
import { describeUnadmittedRoute } from "../../../../deploy/cluster/network/openshiftRoutes.ts";
import { checkRoutes } from "../../../../deploy/cluster/rejectedRoutes.ts";
import type { KubernetesClient } from "../../../../stacks/apiServer/client.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

describe("the explanation of an OpenShift Route that is not admitted", () => {
  const host = "b0.apps.corp.test";
  const admitted = { host, routerName: "internal", conditions: [{ type: "Admitted", status: "True" }] };
  const rejected = {
    host,
    routerName: "default",
    conditions: [
      { type: "UnservableInFutureVersions", status: "True" },
      { type: "Admitted", status: "False", reason: "HostAlreadyClaimed", message: "taken" },
    ],
  };
  const explain = (ingress: (typeof admitted)[] | null): string =>
    describeUnadmittedRoute({
      metadata: { namespace: "kafka", name: host },
      spec: { host },
      status: { ingress },
    }).join("\n");

  it("is empty if any router has admitted the Route", () => {
    assert.equal(explain([rejected, admitted]), "");
  });

  it("gives the router's reason and the remedy", () => {
    assert.match(
      explain([rejected]),
      /^Router default rejects Route kafka\/b0\.apps\.corp\.test: HostAlreadyClaimed \(taken\)\. An older Route/,
    );
  });

  it("reports that no router has answered if the status is empty or is for another host", () => {
    for (const ingress of [null, [{ ...admitted, host: "old.apps.corp.test" }]])
      assert.match(explain(ingress), /^No router has answered .*routeLabels/);
  });
});

describe("the check of a stack's OpenShift Routes on a cluster with several routers", () => {
  const DOMAINS = { default: "apps.corp.test", internal: "internal.corp.test", nested: "eu.apps.corp.test" };
  type Router = keyof typeof DOMAINS;
  const LABELLED = { routeLabels: { router: "internal" } };

  /** @param answers whether each router that selects the Routes has admitted them */
  async function check(domain: string, answers: Partial<Record<Router, boolean>>, change: object = {}) {
    const [bootstrapHost, hostTemplate] = [`kafka.${domain}`, `b{id}.${domain}`];
    const { settings } = loadTestSettings({
      preset: "none",
      kafka: { replicas: 1, replicationFactor: 1 },
      security: { mode: "scram-tls" },
      externalAccess: { enabled: true, type: "route", hostTemplate, bootstrapHost, ...change },
    });
    const items = [bootstrapHost, `b0.${domain}`].map((host) => ({
      metadata: { namespace: "kafka", name: host },
      spec: { host },
      status: {
        ingress: Object.entries(answers).map(([routerName, isAdmitted]) => ({
          host,
          routerName,
          routerCanonicalHostname: `router-${routerName}.${DOMAINS[routerName as Router]}`,
          conditions: [{ type: "Admitted", status: isAdmitted ? "True" : "False" }],
        })),
      },
    }));
    const custom = { listNamespacedCustomObject: () => Promise.resolve({ items }) };
    const { problems, warnings } = await checkRoutes({ custom } as unknown as KubernetesClient, settings);
    return [...problems, ...warnings.map((text) => `warning: ${text}`)].join("\n");
  }

  it("reports a rejection by the router of the hosts' domain, even if another router has admitted the Routes", async () => {
    assert.match(await check(DOMAINS.internal, { default: true, internal: false }), /^Router internal rejects/);
    assert.match(await check(DOMAINS.nested, { default: true, nested: false }), /^Router nested rejects/);
    assert.equal(await check(DOMAINS.nested, { default: false, nested: true }), "");
    assert.equal(await check("own.test", { default: false, internal: true }), "");
  });

  it("warns once if the labels select no router of the hosts' domain", async () => {
    assert.match(await check(DOMAINS.internal, { default: true }, LABELLED), /^warning: Only the default router .*$/);
    assert.equal(await check(DOMAINS.default, { default: true }, LABELLED), "");
    assert.equal(await check("own.test", { default: true }), "");
  });

  it("warns if the default router also serves the labelled Routes, and admits every address", async () => {
    const both = { default: true, internal: true };
    assert.match(
      await check(DOMAINS.internal, both, LABELLED),
      /^warning: .* in addition to internal, .*sourceRanges.*$/,
    );
    assert.equal(await check(DOMAINS.internal, both, { ...LABELLED, sourceRanges: ["10.0.0.0/8"] }), "");
    assert.equal(await check(DOMAINS.internal, { internal: true }, LABELLED), "");
    assert.equal(await check(DOMAINS.default, both, LABELLED), "");
  });
});
