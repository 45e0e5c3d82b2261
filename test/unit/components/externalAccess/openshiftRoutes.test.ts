import assert from "node:assert/strict";
import { brokerObjects } from "../../../../components/brokers/objects.ts";
import { externalClientConfig } from "../../../../components/externalAccess/clientSettings.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { brokersArgs, testCluster } from "../../../support/mocks/fixtures.ts";
import { loadTestSettings, settingsProblems } from "../../../support/settings/load.ts";

const ROUTES = {
  enabled: true,
  type: "route",
  hostTemplate: "b{id}.apps.corp.test",
  bootstrapHost: "Kafka.apps.corp.test",
} as const;
const stackWith = (change: object = {}, others: SettingsInput = {}): SettingsInput => ({
  preset: "none",
  kafka: { replicas: 2 },
  security: { mode: "scram-tls", networkPolicies: true },
  externalAccess: { ...ROUTES, ...change },
  ...others,
});
const objectsOf = (input: SettingsInput) => componentSpecsForSettings(loadTestSettings(input).settings);
const routesOf = (input: SettingsInput) =>
  filterByKind(objectsOf(input), "CustomResource").filter(({ body }) => body.kind === "Route");
const problemsOf = (change: object): string =>
  settingsProblems(stackWith(change))
    .filter(({ severity }) => severity === "error")
    .map(formatProblem)
    .join("\n");

describe("access through OpenShift Routes", () => {
  it("passes each host through to the named port of a ClusterIP Service", () => {
    const routes = routesOf(stackWith());
    assert.deepEqual(
      routes.map(({ name, body }) => [name, body.spec]),
      [
        ["kafka.apps.corp.test", "kafka-external"],
        ["b0.apps.corp.test", "kafka-0-external"],
        ["b1.apps.corp.test", "kafka-1-external"],
      ].map(([host, name]) => [
        host,
        {
          host,
          to: { kind: "Service", name, weight: 100 },
          port: { targetPort: "tcp-external" },
          tls: { termination: "passthrough" },
          wildcardPolicy: "None",
        },
      ]),
    );
    const service = filterByKind(objectsOf(stackWith()), "Service").find(({ name }) => name === "kafka-1-external");
    assert.deepEqual(service?.body.spec, {
      type: "ClusterIP",
      publishNotReadyAddresses: true,
      selector: { "statefulset.kubernetes.io/pod-name": "kafka-1" },
      ports: [{ name: "tcp-external", port: 443, targetPort: "tcp-external", protocol: "TCP" }],
    });
  });

  it("advertises port 443, unless the router has another port", () => {
    const bootstrapOf = (change: object) =>
      externalClientConfig(loadTestSettings(stackWith(change)).settings.externalAccess, 2)?.bootstrap;
    assert.equal(bootstrapOf({}), "Kafka.apps.corp.test:443");
    assert.equal(bootstrapOf({ advertisedPort: 8443 }), "Kafka.apps.corp.test:8443");
    assert.match(JSON.stringify(filterByKind(objectsOf(stackWith()), "ConfigMap")), /\.apps\.corp\.test:443/);
  });

  it("gives the brokers of a pool a Route and a name in the certificate", () => {
    const input = stackWith({}, { kafka: { replicas: 1, pools: { large: { replicas: 1, firstId: 20 } } } });
    assert.deepEqual(getAtPath(routesOf(input).at(-1), ["body", "spec", "to", "name"]), "kafka-large-0-external");
    const certificates = filterByKind(objectsOf(input), "CustomResource").filter(
      ({ body }) => body.kind === "Certificate",
    );
    assert.match(JSON.stringify(certificates), /"b20\.apps\.corp\.test"/);
  });

  it("starts brokers after their Routes, and keeps the Route of a removed broker", () => {
    const objects = brokerObjects(brokersArgs({ cluster: testCluster({ externalAccess: ROUTES }) }), 4);
    const routes = filterByKind(objects, "CustomResource");
    assert.equal(routes.at(-1)?.name, "b3.apps.corp.test");
    for (const { id } of routes) assert.ok(filterByKind(objects, "StatefulSet")[0]?.after?.includes(id), id);
  });

  it("gives every Route the labels, annotations and source ranges, including the Route of the shared host", () => {
    const routes = routesOf(
      stackWith({
        sharedHost: "kafka.corp.test",
        routeLabels: { router: "internal" },
        annotations: { note: "{host}" },
        sourceRanges: ["10.1.0.0/16", "10.2.0.0/16"],
      }),
    );
    assert.equal(routes.length, 4);
    for (const { name, labels, annotations = {} } of routes) {
      assert.deepEqual([labels["router"], labels["app"]], ["internal", "kafka"]);
      assert.equal((annotations["note"] as string).toLowerCase(), name);
      assert.equal(annotations["haproxy.router.openshift.io/ip_allowlist"], "10.1.0.0/16 10.2.0.0/16");
      assert.equal(annotations["haproxy.router.openshift.io/ip_whitelist"], "10.1.0.0/16 10.2.0.0/16");
      assert.equal("external-dns.kubernetes.io/controller" in annotations, name === "kafka.corp.test");
    }
  });

  it("admits only routers in the network policy, whatever the source ranges are", () => {
    const policy = filterByKind(objectsOf(stackWith({ sourceRanges: ["10.1.0.0/16"] })), "NetworkPolicy").find(
      ({ name }) => name === "kafka-external-access",
    );
    assert.deepEqual(getAtPath(policy, ["body", "spec", "ingress"]), [
      {
        from: ["ingress", "host-network"].map((group) => ({
          namespaceSelector: { matchLabels: { [`policy-group.network.openshift.io/${group}`]: "" } },
        })),
        ports: [{ protocol: "TCP", port: 9094 }],
      },
    ]);
  });

  it("refuses a source range with an IPv6 zone, because a router would ignore it and admit every client", () => {
    assert.match(problemsOf({ sourceRanges: ["fe80::%eth0/64"] }), /^\[external-source-range\].*=\[fe80::\/64\]$/);
    assert.equal(problemsOf({ sourceRanges: ["fe80::/64"] }), "");
  });

  it("waits two minutes for a router, unless an annotation sets another time", () => {
    const key = "pulumi.com/timeoutSeconds";
    const routes = routesOf(stackWith({ bootstrapAnnotations: { [key]: "600" } }));
    assert.deepEqual(
      // Pulumi's own option would take precedence over the annotation.
      routes.map(({ annotations, options }) => options?.customTimeouts ?? annotations?.[key]),
      ["600", "120", "120"],
    );
  });

  it("refuses the settings that Routes cannot honour", () => {
    assert.equal(problemsOf({}), "");
    assert.match(problemsOf({ mirrorPort: 9095 }), /^\[mirror-port-unreachable\].*listeners\.additional$/);
    assert.match(problemsOf({ gateway: { name: "edge" } }), /^\[listener-setting-wrong-type\].*type to gateway$/);
    assert.match(problemsOf({ type: "loadBalancer", routeLabels: { a: "b" } }), /wrong-type\].*routeLabels/);
    assert.match(problemsOf({ routeLabels: { router: "not valid" } }), /^\[label-invalid\]/);
    assert.match(problemsOf({ type: "openshift" }), /did you mean route\?/);
  });
});
