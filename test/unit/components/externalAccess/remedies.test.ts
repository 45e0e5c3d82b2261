/** Each mistake in the settings of external access gets one finding, whose remedy leads to a stack without findings. */
import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const AWS_NAME = "service.beta.kubernetes.io/aws-load-balancer-name";
const HOSTNAME = "external-dns.kubernetes.io/hostname";
const GATEWAY = { type: "gateway", gateway: { name: "edge" }, advertisedPort: 443 };

const stack = (access: JsonObject, rest: JsonObject = {}): JsonObject => ({
  security: { mode: "scram-tls" },
  topics: { items: { orders: {} } },
  clients: { namespaces: { shop: {} } },
  users: { items: { app: { roles: [{ role: "consumer", topics: ["orders"] }] } } },
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", bootstrapHost: "kafka.corp.test", ...access },
  ...rest,
});

function onlyRemedy(input: JsonObject): string {
  const problems = settingsProblems(input);
  assert.equal(problems.length, 1, JSON.stringify(problems));
  return problems[0]?.remedy ?? "";
}

/** Checks the remedy, and applies its `key=value` pairs as `--set` does. */
function assertFixedBy(input: JsonObject, expected: string): void {
  const remedy = onlyRemedy(input);
  assert.equal(remedy.replaceAll("externalAccess.", ""), expected);
  const pairs = (remedy.match(/\S+=\S+/g) ?? []).map((pair) => pair.replace(/,$/, ""));
  assert.deepEqual(settingsProblems(input, Object.fromEntries(parseSetOverrides(pairs))), []);
}

describe("the remedies for external access", () => {
  it("split a Gateway's namespace from its name", () => {
    assertFixedBy(
      stack({ type: "loadBalancer", gateway: { name: "gateways/edge" } }),
      "set gateway.name=edge, and set gateway.namespace=gateways",
    );
  });

  it("keep the other attributes of a target group when they switch off the PROXY protocol", () => {
    const key = "service.beta.kubernetes.io/aws-load-balancer-target-group-attributes";
    const withValue = (value: string) => stack({ annotations: { [key]: value } });
    const remedy = onlyRemedy(withValue("preserve_client_ip.enabled=true,proxy_protocol_v2.enabled=true"));
    assert.match(remedy, /^write proxy_protocol_v2\.enabled=false in it;/);
    assert.deepEqual(
      settingsProblems(withValue("preserve_client_ip.enabled=true,proxy_protocol_v2.enabled=false")),
      [],
    );
  });

  it("are not needed if every Service asks kube-vip for an address from DHCP", () => {
    assert.deepEqual(settingsProblems(stack({ annotations: { "kube-vip.io/loadbalancerIPs": "0.0.0.0,::" } })), []);
  });

  it("point from a Gateway's port and section to their settings", () => {
    const remedy = onlyRemedy(stack({ ...GATEWAY, gateway: { name: "edge", port: 8443 } }));
    assert.match(remedy, /set externalAccess\.advertisedPort=8443/);
    const section = onlyRemedy(stack({ ...GATEWAY, gateway: { name: "edge", sectionName: "kafka" } }));
    assert.match(section, /set externalAccess\.gateway\.listener=kafka/);
  });

  for (const placeholder of ["{nodeId}", "{{id}}", "{{ .BrokerId }}", `$\{id}`, "$(POD_INDEX)", "%d", "{ID}", "<id>"])
    it(`replace ${placeholder} with {id}`, () => {
      assertFixedBy(
        stack({ ...GATEWAY, hostTemplate: `b${placeholder}.corp.test` }),
        "set hostTemplate=b{id}.corp.test",
      );
      assertFixedBy(
        stack({ annotations: { [AWS_NAME]: `shop-${placeholder}` } }),
        `set annotations["${AWS_NAME}"]=shop-{id}`,
      );
    });

  const addresses = (last: string) => ({ addresses: { brokers: ["192.0.2.1", "192.0.2.2", last] } });
  const corrected = "set addresses.brokers=[192.0.2.1,192.0.2.2,192.0.2.3]";
  const cases: readonly (readonly [JsonObject, string])[] = [
    [{ hostTemplate: "{nodePodName}.corp.test" }, "set hostTemplate=kafka-{id}.corp.test"],
    [{ hostTemplate: "*.corp.test" }, "set hostTemplate=b{id}.corp.test"],
    [{ hostTemplate: "broker-0.corp.test" }, "set hostTemplate=broker-{id}.corp.test"],
    [{ hostTemplate: "b_{id}.corp.test." }, "set hostTemplate=b-{id}.corp.test"],
    [{ hostTemplate: "SASL_SSL://corp.test:9094" }, "set hostTemplate=kafka-{id}.corp.test"],
    [{ hostTemplate: "b{id}.corp.test:443" }, "set hostTemplate=b{id}.corp.test, and set advertisedPort=443"],
    [{ bootstrapHost: "b{id}.corp.test" }, "set bootstrapHost=bootstrap.corp.test"],
    [
      { type: "nodePort", nodePorts: { first: 30_092 }, bootstrapHost: "kafka.corp.test:30090" },
      "set bootstrapHost=kafka.corp.test, and set nodePorts.bootstrap=30090",
    ],
    [addresses("192.0.2.3/32"), corrected],
    [{ ...addresses("tcp://192.0.2.3:9094"), hostTemplate: null }, corrected],
    [
      { addresses: { bootstrap: "[2001:db8::9]:443" } },
      "set addresses.bootstrap=2001:db8::9, and set advertisedPort=443",
    ],
    [{ sourceRanges: ["192.0.2.0/24, 203.0.113.7"] }, "set sourceRanges=[192.0.2.0/24,203.0.113.7/32]"],
    [{ annotations: { [AWS_NAME]: "shop" } }, `set annotations["${AWS_NAME}"]=shop-{id}`],
    [
      { annotations: { [AWS_NAME]: "shop-production-kafka-cluster-{id}" } },
      `set annotations["${AWS_NAME}"]=shop-production-kafka-{id}`,
    ],
    [{ gateway: { name: "edge" }, advertisedPort: 443 }, "set type=gateway"],
  ];
  for (const [access, remedy] of cases)
    it(`correct ${JSON.stringify(access)}`, () => {
      assertFixedBy(stack(access), remedy);
    });

  it("move a public issuer to the external listener", () => {
    assertFixedBy(
      stack({}, { certificates: { issuer: { name: "letsencrypt-prod", kind: "ClusterIssuer" } } }),
      "set certificates.issuer=null, and set certificate.issuer.name=letsencrypt-prod and certificate.issuer.kind=ClusterIssuer",
    );
  });

  it("refer to advertisedPort for a port that brokers cannot open", () => {
    assert.equal(
      onlyRemedy(stack({ port: 443 })),
      "remove externalAccess.port, and set externalAccess.advertisedPort=443",
    );
  });

  it("keep a shared DNS name as the bootstrap host", () => {
    assert.equal(
      onlyRemedy(stack({ bootstrapHost: null, annotations: { [HOSTNAME]: "kafka.corp.test" } })),
      'write "{host}" instead, and set externalAccess.bootstrapHost=kafka.corp.test',
    );
  });

  it("do not guess what an unknown placeholder stands for", () => {
    assert.match(onlyRemedy(stack({ hostTemplate: "b{id}.{domain}" })), /^replace \{domain\} with/);
    assert.match(onlyRemedy(stack({ annotations: { [AWS_NAME]: "{env}-kafka" } })), /^replace \{env\} with/);
  });

  it("are only warnings for an address that a provider may ignore", () => {
    const severity = (access: JsonObject) => settingsProblems(stack(access))[0]?.severity;
    assert.equal(severity(addresses("192.0.2.3/32")), "warning");
    assert.equal(severity({ ...addresses("192.0.2.3/32"), hostTemplate: null }), "error");
  });

  it("are not needed for annotations that only look like mistakes", () => {
    const annotations = {
      "cloud.google.com/neg": '{"exposed_ports":{"9094":{}}}',
      note: "%%host%% 100%done {{ .Name }}",
    };
    const nodePorts = { type: "nodePort", nodePorts: { first: 30_092 }, hostTemplate: "kafka.corp.test" };
    for (const access of [{ annotations }, { ...nodePorts, annotations: { [HOSTNAME]: "kafka.corp.test" } }])
      assert.deepEqual(settingsProblems(stack(access)), []);
  });
});
