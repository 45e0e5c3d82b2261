import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { check } from "./support.ts";

const stackWith = (change: SettingsInput["externalAccess"] = {}, replicas = 1): SettingsInput => ({
  namespace: { name: "shop" },
  kafka: { replicas },
  security: { mode: "scram-tls" },
  externalAccess: {
    enabled: true,
    type: "route",
    hostTemplate: "b{id}.corp.test",
    bootstrapHost: "kafka.apps.corp.test",
    sharedHost: "kafka.corp.test",
    ...change,
  },
});
const FACTS = { routes: { domains: ["apps.corp.test"], otherRoutes: [] } };

describe("the check of the hosts of OpenShift Routes", () => {
  it("suggests a host in the cluster's ingress domain, but not for the shared host", async () => {
    assert.match(
      await check(stackWith(), FACTS),
      /^warning \[route-host-outside-domain\].*b0\.corp\.test.*set externalAccess\.hostTemplate=b\{id\}\.shop\.apps\.corp\.test,.*$/,
    );
    assert.equal(await check(stackWith({ hostTemplate: "b{id}.shop.apps.corp.test" }), FACTS), "");
  });

  it("accepts any domain for another router, for a running stack, and if the domain is unknown", async () => {
    assert.equal(await check(stackWith({ routeLabels: { router: "internal" } }), FACTS), "");
    assert.equal(await check(stackWith({}, 2), FACTS, { before: stackWith() }), "");
    assert.equal(await check(stackWith(), { routes: { domains: [], otherRoutes: [] } }), "");
  });

  it("refuses a new broker whose host belongs to another Route", async () => {
    const text = await check(
      stackWith({}, 2),
      ({ routeHosts }) => ({
        routes: { domains: [], otherRoutes: routeHosts.map((host) => ({ host, route: "a/web" })) },
      }),
      { before: stackWith() },
    );
    assert.match(text, /^error \[route-host-claimed\].*hostTemplate.*found b1\.corp\.test in Route a\/web,.*$/);
  });
});
