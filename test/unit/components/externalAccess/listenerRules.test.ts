/** The rules of external access apply to each additional listener, and their remedies refer to that listener. */
import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import {
  getAtPath,
  type JsonObject,
  parseSettingPath,
  withValueAtPath,
} from "../../../../components/shared/settings/path.ts";
import {
  APPS_LISTENER,
  OFFICE_LISTENER,
  stackWithListeners,
  withApps,
  withOffice,
} from "../../../support/settings/additionalListeners.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const OFFICE = "listeners.additional.office";
const APPS = "listeners.additional.apps";
const AWS_NAME = "service.beta.kubernetes.io/aws-load-balancer-name";
const ISSUER = { name: "company", kind: "ClusterIssuer" };
const ADDRESSES = ["192.0.2.1", "192.0.2.2", "192.0.2.3"];
const EXTERNAL = { enabled: true, hostTemplate: "b{id}.corp.test", bootstrapHost: "kafka.corp.test" };
const ALONGSIDE = {
  mode: "scram",
  listeners: { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } },
} as const;

const withValue = (input: SettingsInput, path: string, value: unknown): JsonObject =>
  withValueAtPath(input, parseSettingPath(path), value);
const typed = (...pairs: string[]) => Object.fromEntries(parseSetOverrides(pairs));

function onlyProblem(input: SettingsInput | JsonObject) {
  const [problem, ...others] = settingsProblems(input);
  assert.ok(problem, "there is no problem");
  assert.deepEqual(others, []);
  return problem;
}

describe("additional listeners in a stack file", () => {
  it("pass with every key of their type", () => {
    const office = {
      ...OFFICE_LISTENER,
      advertisedPort: 443,
      loadBalancerClass: "service.k8s.aws/nlb",
      annotations: { "external-dns.kubernetes.io/hostname": "{host}" },
      bootstrapAnnotations: { tier: "bootstrap" },
      brokerAnnotations: [{ tier: "first" }, {}, {}],
      sourceRanges: ["192.0.2.0/24"],
      addresses: { brokers: ADDRESSES },
      addressTimeout: null,
      trafficPolicy: "Local" as const,
      certificate: { secret: "corp-tls" },
    };
    const apps = { ...APPS_LISTENER, namespaces: ["shop"], certificate: { issuer: ISSUER, wildcard: true } };
    const rest = { externalAccess: EXTERNAL, security: { networkPolicies: true } };
    assert.deepEqual(settingsProblems(stackWithListeners({ office, apps }, rest)), []);
  });

  it("only warns about the annotations of a removed broker, so that they do not prevent scaling down", () => {
    const brokerAnnotations = [{}, {}, {}, { tier: "removed" }];
    const stack = withOffice({ brokerAnnotations }, { externalAccess: { ...EXTERNAL, brokerAnnotations } });
    assert.deepEqual(
      settingsProblems(stack).map(({ severity, path }) => `${severity} ${path}`),
      ["warning externalAccess.brokerAnnotations", `warning ${OFFICE}.brokerAnnotations`],
    );
  });

  const mistakes: readonly (readonly [rule: string, path: string, input: SettingsInput | JsonObject])[] = [
    [
      "external-host-missing",
      `${OFFICE}.hostTemplate`,
      stackWithListeners({ office: { type: "loadBalancer", port: 9095, addresses: { brokers: ADDRESSES } } }),
    ],
    ["external-host-shared", `${OFFICE}.hostTemplate`, withOffice({ hostTemplate: "192.0.2.1" })],
    ["external-host-example", `${OFFICE}.hostTemplate`, withOffice({ hostTemplate: "b{id}.example.com" })],
    ["external-addresses", `${OFFICE}.addresses.brokers`, withOffice({ addresses: { brokers: ["192.0.2.1"] } })],
    [
      "external-addresses",
      `${OFFICE}.addresses.bootstrap`,
      withOffice({ addresses: { brokers: ADDRESSES, bootstrap: "192.0.2.1" } }),
    ],
    [
      "external-addresses-on-aws",
      `${OFFICE}.addresses`,
      withOffice({ addresses: { brokers: ADDRESSES }, annotations: { [AWS_NAME]: "shop-{id}" } }),
    ],
    ["external-broker-annotations", `${OFFICE}.brokerAnnotations`, withOffice({ brokerAnnotations: [{}] })],
    [
      "external-proxy-protocol",
      `${OFFICE}.annotations["load-balancer.hetzner.cloud/uses-proxyprotocol"]`,
      withOffice({ annotations: { "load-balancer.hetzner.cloud/uses-proxyprotocol": "true" } }),
    ],
    [
      "external-dns-annotation-old",
      `${OFFICE}.annotations["external-dns.alpha.kubernetes.io/ttl"]`,
      withOffice({ annotations: { "external-dns.alpha.kubernetes.io/ttl": "60" } }),
    ],
    ["annotation-invalid", `${OFFICE}.annotations["elastic ip"]`, withOffice({ annotations: { "elastic ip": "a" } })],
    [
      "annotations-too-large",
      `${OFFICE}.bootstrapAnnotations`,
      withOffice({ annotations: { a: "a ".repeat(70_000) }, bootstrapAnnotations: { b: "b ".repeat(70_000) } }),
    ],
    [
      "outside-certificate-hosts",
      `${OFFICE}.certificate`,
      withOffice({ bootstrapHost: "192.0.2.1", certificate: { issuer: ISSUER } }),
    ],
    [
      "issuer-kind-unknown",
      `${APPS}.certificate.issuer.kind`,
      withApps({ certificate: { issuer: { ...ISSUER, kind: "Isuer" } } }),
    ],
    [
      "issuer-public",
      `${APPS}.certificate.issuer`,
      withApps({ certificate: { issuer: { ...ISSUER, name: "letsencrypt" } } }),
    ],
    ["listener-port-clash", `${APPS}.port`, withApps({ port: 9092 })],
    ["listener-port-clash", `${OFFICE}.port`, withOffice({ port: 9094 }, { externalAccess: EXTERNAL })],
    [
      "listener-port-clash",
      `${OFFICE}.port`,
      stackWithListeners({ office: OFFICE_LISTENER, apps: { ...APPS_LISTENER, port: 9095 } }),
    ],
    ["alongside-external-access", "security.alongside", withApps({}, { security: { alongside: ALONGSIDE } })],
    ["invalid-value", "listeners.additional.token", stackWithListeners({ token: APPS_LISTENER })],
    ["invalid-value", "listeners.additional.Office", stackWithListeners({ Office: APPS_LISTENER })],
    ["invalid-value", `${OFFICE}.loadBalancerClass`, withOffice({ loadBalancerClass: "" })],
    ["invalid-value", `${APPS}.namespaces[0]`, withApps({ namespaces: ["Shop"] })],
  ];
  for (const [rule, path, input] of mistakes)
    it(`get ${rule} at ${path}`, () => {
      const problem = onlyProblem(input);
      assert.deepEqual([problem.rule, problem.path], [rule, path]);
      assert.doesNotMatch(problem.remedy, /externalAccess/);
    });

  const remedies: readonly (readonly [input: SettingsInput, remedy: string])[] = [
    [
      withOffice({ hostTemplate: "b{nodeId}.corp.test:443" }),
      "set hostTemplate=b{id}.corp.test, and set advertisedPort=443",
    ],
    [withOffice({ hostTemplate: "broker-0.corp.test" }), "set hostTemplate=broker-{id}.corp.test"],
    [withOffice({ addresses: { bootstrap: "192.0.2.9/32" } }), "set addresses.bootstrap=192.0.2.9"],
    [
      withOffice({ addresses: { brokers: ADDRESSES, bootstrap: "192.0.2.1" } }),
      "reserve another address, or set addresses.bootstrap=null",
    ],
    [withOffice({ sourceRanges: ["203.0.113.7"] }), "set sourceRanges=[203.0.113.7/32]"],
    [withOffice({ annotations: { [AWS_NAME]: "shop" } }), `set annotations["${AWS_NAME}"]=shop-{id}`],
    [withOffice({ annotations: { [AWS_NAME]: "shop-{nodeId}" } }), `set annotations["${AWS_NAME}"]=shop-{id}`],
    [withOffice({ annotations: { [AWS_NAME]: "shop_{id}" } }), `set annotations["${AWS_NAME}"]=shop-{id}`],
    [
      withOffice(
        { annotations: { [AWS_NAME]: "shop-{id}" } },
        { externalAccess: { ...EXTERNAL, annotations: { [AWS_NAME]: "shop-{id}" } } },
      ),
      `set annotations["${AWS_NAME}"]=office-shop-{id}`,
    ],
    [
      withOffice({ hostTemplate: EXTERNAL.hostTemplate }, { externalAccess: EXTERNAL }),
      "set hostTemplate=office-b{id}.corp.test",
    ],
    [
      withOffice({ bootstrapHost: "b1.corp.test" }, { externalAccess: EXTERNAL }),
      "set bootstrapHost=office-b1.corp.test",
    ],
    [
      withOffice({ hostTemplate: "b{id}.test", certificate: { issuer: ISSUER, wildcard: true } }),
      "set certificate.wildcard=false",
    ],
  ];
  for (const [input, expected] of remedies)
    it(`are fixed by "${expected}"`, () => {
      const { remedy } = onlyProblem(input);
      assert.equal(remedy.replaceAll(`${OFFICE}.`, ""), expected);
      const pairs = (remedy.match(/\S+=\S+/g) ?? []).map((pair) => pair.replace(/,$/, ""));
      assert.deepEqual(settingsProblems(input, typed(...pairs)), []);
    });

  it("get a working remedy for each choice if a certificate has both an issuer and a Secret", () => {
    const input = withOffice({ certificate: { issuer: ISSUER, secret: "corp-tls" } });
    const pairs = onlyProblem(input).remedy.match(/\S+=null/g) ?? [];
    assert.equal(pairs.length, 2);
    for (const pair of pairs) assert.deepEqual(settingsProblems(input, typed(pair)), []);
  });

  it("may advertise an IP address with a certificate from a Secret", () => {
    assert.deepEqual(
      violatedRules(withOffice({ bootstrapHost: "192.0.2.1", certificate: { secret: "corp-tls" } })),
      [],
    );
  });

  it("are reported as open in a stack without authentication", () => {
    const problems = settingsProblems(withOffice({}, { security: { mode: "plaintext" } }));
    assert.equal(problems.find(({ rule }) => rule === "external-access-open")?.path, `${OFFICE}.sourceRanges`);
  });

  it("count as a way in for clients, unless they admit only the client namespaces", () => {
    const closed = { clients: { namespaces: {} }, security: { networkPolicies: true } };
    const isClosed = (input: SettingsInput) => violatedRules(input).includes("no-client-gets-in");
    const stacks = [withOffice({}, closed), withApps({ namespaces: ["shop"] }, closed), withApps({}, closed)];
    assert.deepEqual(stacks.map(isClosed), [false, false, true]);
  });

  it("cannot be overridden in kafka.config", () => {
    const config = { "listener.name.extra_apps.ssl.client.auth": "required" };
    const { rule, remedy } = onlyProblem(withApps({}, { kafka: { config } }));
    assert.deepEqual([rule, remedy], ["owned-broker-key", "use listeners.additional.apps.clientCa instead"]);
  });

  it("take annotations with dots in their keys from --set", () => {
    const maps = ["annotations", "bootstrapAnnotations", "brokerAnnotations[0]"];
    const set = typed(...maps.map((map) => `${OFFICE}.${map}.corp.test/tier=gold`));
    const { settings } = loadTestSettings(withOffice({ brokerAnnotations: [{}, {}, {}] }), set);
    const gold = { "corp.test/tier": "gold" };
    assert.deepEqual(settings.listeners.additional?.["office"], {
      ...OFFICE_LISTENER,
      annotations: gold,
      bootstrapAnnotations: gold,
      brokerAnnotations: [gold, {}, {}],
    });
  });
});

describe("the listener settings of other tools", () => {
  const settings: readonly (readonly [key: string, value: unknown, setting: string, expected: unknown])[] = [
    ["class", "service.k8s.aws/nlb", "loadBalancerClass", "service.k8s.aws/nlb"],
    ["externalTrafficPolicy", "Local", "trafficPolicy", "Local"],
    ["brokerCertChainAndKey", { secretName: "corp-tls", key: "tls.key" }, "certificate.secret", "corp-tls"],
    ["existingSecret", "corp-tls", "certificate.secret", "corp-tls"],
    ["certificate.secretName", "corp-tls", "certificate.secret", "corp-tls"],
  ];
  for (const listener of [OFFICE, "externalAccess"])
    for (const [key, value, setting, expected] of settings)
      it(`turn ${listener}.${key} into ${setting}`, () => {
        const stack = withOffice({}, { externalAccess: EXTERNAL });
        const path = `${listener}.${key}`;
        const problem = settingsProblems(withValue(stack, path, value)).find((found) => found.path === path);
        const loaded = loadTestSettings(stack, typed(/\S+=\S+/.exec(problem?.remedy ?? "")?.[0] ?? "none=none"));
        assert.equal(getAtPath(loaded.settings, parseSettingPath(`${listener}.${setting}`)), expected);
      });

  const advice: readonly (readonly [path: string, value: unknown, remedy: string])[] = [
    ["listeners.extraListeners", [{ name: "VPN", containerPort: 9097 }], "use listeners.additional instead"],
    ["listeners.vpn", APPS_LISTENER, "move it under listeners.additional"],
    [`${OFFICE}.loadBalancerAnnotations`, [{}], `use ${OFFICE}.brokerAnnotations instead`],
    [`${OFFICE}.loadBalancerSourceRanges`, [], `use ${OFFICE}.sourceRanges instead`],
    [`${OFFICE}.protocol`, "SASL_SSL", "remove it, because an additional listener uses TLS"],
    [`${OFFICE}.mirrorPort`, 9099, "remove it, because only externalAccess supports mirrorPort"],
    [`${OFFICE}.type`, "loadbalancer", "did you mean loadBalancer?"],
    [`${OFFICE}.type`, "cluster-ip", `set ${OFFICE}.type=internal`],
    [`${OFFICE}.type`, "nodeport", "use externalAccess instead"],
    [`${OFFICE}.certificate.secret`, "certs/corp-tls", "write only the name of a Secret"],
    [`${OFFICE}.port`, 443, `also set ${OFFICE}.advertisedPort=443`],
  ];
  for (const [path, value, expected] of advice)
    it(`get advice for ${path}: ${JSON.stringify(value)}`, () => {
      const { remedy } = onlyProblem(withValue(withOffice(), path, value));
      assert.ok(remedy.includes(expected), remedy);
    });
});
