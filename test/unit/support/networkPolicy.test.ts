import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  type ConnectionEndpoint,
  isConnectionAllowed,
  matchesSelector,
  type PolicyManifest,
  type PolicyPeer,
  type PolicyPod,
} from "../../support/security/networkPolicy.ts";

const pod = (app: string, namespace = "kafka", ip = "10.0.0.1"): PolicyPod => ({
  namespace,
  namespaceLabels: { "kubernetes.io/metadata.name": namespace },
  labels: { app },
  ip,
});

describe("the tests' evaluator of network policies", () => {
  const policy = (spec: PolicyManifest["spec"]): PolicyManifest => ({
    metadata: { namespace: "kafka", name: "p" },
    spec,
  });
  const reach = (spec: PolicyManifest["spec"], from: ConnectionEndpoint, port = 80, to = pod("web")) =>
    isConnectionAllowed([policy(spec)], from, to, port);
  const web = { podSelector: { matchLabels: { app: "web" } } };

  it("allows all ingress to a pod that no policy selects, and none to a pod that an empty policy selects", () => {
    assert.ok(isConnectionAllowed([], pod("a"), pod("web"), 80));
    assert.ok(reach({ podSelector: { matchLabels: { app: "db" } } }, pod("a")));
    assert.ok(!reach(web, pod("a")));
    assert.ok(!reach({ podSelector: {} }, pod("a")));
    assert.ok(reach({ podSelector: {} }, pod("a"), 80, pod("web", "elsewhere")), "policies hold in their namespace");
  });

  it("treats an empty rule as any source on any port, and peers as alternatives", () => {
    assert.ok(reach({ ...web, ingress: [{}] }, { ip: "192.0.2.1" }));
    assert.ok(reach({ ...web, ingress: [{ from: [] }] }, { ip: "192.0.2.1" }));
    const either: PolicyPeer[] = [{ podSelector: { matchLabels: { app: "a" } } }, { namespaceSelector: {} }];
    assert.ok(reach({ ...web, ingress: [{ from: either }] }, pod("b", "elsewhere")));
    assert.ok(!reach({ ...web, ingress: [{ from: either.slice(0, 1) }] }, pod("a", "elsewhere")));
    const both: PolicyPeer[] = [{ podSelector: { matchLabels: { app: "a" } }, namespaceSelector: {} }];
    assert.ok(!reach({ ...web, ingress: [{ from: both }] }, pod("b", "elsewhere")));
    assert.ok(reach({ ...web, ingress: [{ from: both }] }, pod("a", "elsewhere")));
  });

  it("evaluates ports, port ranges and protocols", () => {
    const ports = (...list: NonNullable<NonNullable<PolicyManifest["spec"]["ingress"]>[number]["ports"]>) => ({
      ...web,
      ingress: [{ ports: list }],
    });
    assert.ok(reach(ports({ port: 80 }), pod("a")));
    assert.ok(!reach(ports({ port: 81 }), pod("a")));
    assert.ok(!reach(ports({ port: 80, protocol: "UDP" }), pod("a")));
    assert.ok(reach(ports({ port: 70, endPort: 80 }), pod("a")));
    assert.ok(!reach(ports({ port: 70, endPort: 79 }), pod("a")));
    assert.throws(() => reach(ports({ port: "http" }), pod("a")), /named port http/);
  });

  it("evaluates IP blocks and their exceptions", async () => {
    const block = (cidr: string, ...except: string[]) => ({
      ...web,
      ingress: [{ from: [{ ipBlock: { cidr, except } }] }],
    });
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 255 }), fc.integer({ min: 24, max: 32 }), (last, prefix) => {
        const size = 2 ** (32 - prefix);
        const expected = last < size;
        assert.equal(reach(block(`192.0.2.0/${prefix}`), { ip: `192.0.2.${last}` }), expected);
        assert.equal(reach(block("192.0.2.0/24", `192.0.2.0/${prefix}`), { ip: `192.0.2.${last}` }), !expected);
      }),
    );
    assert.ok(!reach(block("0.0.0.0/0"), { ip: "2001:db8::1" }));
  });

  it("also evaluates the egress of a selected pod", () => {
    const out = policy({ podSelector: {}, policyTypes: ["Egress"], egress: [{ ports: [{ port: 53 }] }] });
    assert.ok(isConnectionAllowed([out], pod("a"), pod("b"), 53));
    assert.ok(!isConnectionAllowed([out], pod("a"), pod("b"), 80));
    assert.ok(isConnectionAllowed([out], pod("a", "elsewhere"), pod("b"), 80));
  });

  it("matches labels and expressions", () => {
    const expression = (operator: "In" | "NotIn" | "Exists" | "DoesNotExist", labels: Record<string, string>) =>
      matchesSelector({ matchExpressions: [{ key: "app", operator, values: ["a"] }] }, labels);
    assert.deepEqual(
      (["In", "NotIn", "Exists", "DoesNotExist"] as const).map((operator) => [
        expression(operator, { app: "a" }),
        expression(operator, { app: "b" }),
        expression(operator, {}),
      ]),
      [
        [true, false, false],
        [false, true, true],
        [true, true, false],
        [false, false, true],
      ],
    );
  });
});
