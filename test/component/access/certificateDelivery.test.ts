/** The objects that issue users' certificates and deliver them to the client namespaces. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { DELIVERY_PLAN_KEY, type DeliveryPlan } from "../../../components/clientCertificates/job/plan.ts";
import { listEnabledAlerts } from "../../../components/monitoring/alerts/ruleGroups.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { resolveDeferredValues } from "../../../components/shared/deferred.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { recordProgram } from "../../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, resourceKind } from "../../support/mocks/world.ts";
import { readPageSettings } from "../../support/pages/clientCertificates.ts";
import { OFFICE_LISTENER } from "../../support/settings/additionalListeners.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const NAME = "kafka-certificate-delivery";
const BASE = deepMergeSettings(readPageSettings("Issue a certificate"), {
  clients: { namespaces: { billing: {} } },
  users: {
    items: {
      orders: { password: true },
      Audit_Log: { certificate: true, namespaces: ["billing"], roles: [{ role: "consumer", topics: ["orders"] }] },
    },
  },
});
const settingsWith = (change: SettingsInput) => loadTestSettings(deepMergeSettings(BASE, change)).settings;
const withOrders = (user: object): SettingsInput => ({ users: { items: { orders: user } } });
const OVERLAP = withOrders({ credential: { generation: 2, keepPrevious: true } });

async function resourcesWith(change: SettingsInput) {
  const settings = settingsWith(change);
  const program = () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
  return (await recordProgram(program, { stack: "dev" })).resources;
}

/** Returns the component's Kubernetes objects by kind, namespace and name. A Job's digest is left out. */
async function objectsWith(change: SettingsInput = {}) {
  const entries = (await resourcesWith(change))
    .filter(({ type, name }) => type.startsWith("kubernetes:") && name.startsWith("client-certificates-"))
    .map((resource) => {
      const path = ["namespace", "name"].map((key) => String(inputAt(resource, `metadata.${key}`))).join("/");
      return [`${resourceKind(resource)} ${path.replace(/-[0-9a-f]{8}$/, "")}`, resource] as const;
    });
  return new Map<string, (typeof entries)[number][1]>(entries);
}

async function inputOf(object: string, path: string, change?: SettingsInput): Promise<unknown> {
  const resource = (await objectsWith(change)).get(object);
  assert.ok(resource, object);
  return inputAt(resource, path);
}

/** Returns the objects that are added, changed or removed. */
async function differences(change: SettingsInput): Promise<string[]> {
  const [before, after] = [await objectsWith(), await objectsWith(change)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => !isDeepStrictEqual(before.get(key)?.inputs, after.get(key)?.inputs))
    .sort();
}

/** Returns the plan, in which each value from the cluster is replaced by its name. */
function planWith(change: SettingsInput): DeliveryPlan {
  const configMap = filterByKind(componentSpecsForSettings(settingsWith(change)), "ConfigMap").find(
    ({ name }) => name === NAME,
  );
  const data = resolveDeferredValues(configMap?.body.data, (name) => `<${name}>`) as Record<string, string>;
  return { ...(JSON.parse(data[DELIVERY_PLAN_KEY] ?? "") as DeliveryPlan), ca: data["ca.crt"] ?? "" };
}

describe("the delivery of client certificates", () => {
  it("creates a client-only Certificate for each generation that is still valid", async () => {
    const certificates = [...(await objectsWith(OVERLAP)).keys()].filter((key) => key.startsWith("Certificate "));
    assert.deepEqual(
      certificates.sort(),
      ["audit-log-1", "orders-1", "orders-2"].map((name) => `Certificate kafka/kafka-user-${name}`),
    );
    assert.partialDeepStrictEqual(await inputOf("Certificate kafka/kafka-user-audit-log-1", "spec"), {
      secretName: "kafka-user-audit-log-1",
      commonName: "Audit_Log:1",
      duration: "8760h",
      renewBefore: "2880h",
      privateKey: { encoding: "PKCS8", rotationPolicy: "Always" },
      issuerRef: { kind: "Issuer", name: "kafka-clients-ca" },
    });
    const usages = await inputOf("Certificate kafka/kafka-user-orders-1", "spec.usages");
    assert.deepEqual(usages, ["digital signature", "client auth"]);
  });

  it("may read only the newest source Secrets, and write only the target Secrets of each namespace", async () => {
    const rule = (resource: string, resourceNames: string[], ...verbs: string[]) => ({
      apiGroups: [""],
      resources: [resource],
      resourceNames,
      verbs,
    });
    const roles = [...(await objectsWith(OVERLAP))].filter(([key]) => key.startsWith("Role "));
    assert.deepEqual(Object.fromEntries(roles.map(([key, role]) => [key, inputAt(role, "rules")])), {
      [`Role kafka/${NAME}`]: [
        rule("configmaps", [NAME, "kafka-clients-trust-1"], "get"),
        rule("secrets", ["kafka-user-orders-2", "kafka-user-audit-log-1"], "get"),
      ],
      "Role shop-apps/kafka-client-tls-writer": [rule("secrets", ["kafka-client-orders-tls"], "get", "patch")],
      "Role billing/kafka-client-tls-writer": [
        rule("secrets", ["kafka-client-orders-tls", "kafka-client-audit-log-tls"], "get", "patch"),
      ],
    });
    const pod = await inputOf(`Job kafka/${NAME}`, "spec.template.spec");
    assert.partialDeepStrictEqual(pod, { serviceAccountName: NAME });
    assert.doesNotMatch(JSON.stringify(pod), /secretName/);
    const scheduledPod = await inputOf(`CronJob kafka/${NAME}`, "spec.jobTemplate.spec.template.spec");
    assert.equal(
      JSON.stringify(scheduledPod),
      JSON.stringify(pod).replace(/,\\"toleratesUntrusted\\":\\"renewals\\"/, ""),
    );
  });

  it("has no Role and no alert if no namespace receives a certificate", async () => {
    const nowhere = { users: { items: { orders: { namespaces: [] }, Audit_Log: { state: "absent" as const } } } };
    assert.deepEqual([...(await objectsWith(nowhere)).keys()], ["Certificate kafka/kafka-user-orders-1"]);
    const hasAlert = (change: SettingsInput) =>
      listEnabledAlerts(settingsWith(change)).some(([name]) => name === "KafkaCertificateDeliveryFailed");
    assert.deepEqual([hasAlert({}), hasAlert(nowhere)], [true, false]);
  });

  it("runs the Job again for each new certificate or CA, but updates no target, because Pulumi would read the key", async () => {
    const always = [`ConfigMap kafka/${NAME}`, `Job kafka/${NAME}`];
    const reissued = ["audit-log", "orders"].map((user) => `Certificate kafka/kafka-user-${user}-1`);
    assert.deepEqual(await differences(OVERLAP), [
      "Certificate kafka/kafka-user-orders-2",
      ...always,
      `Role kafka/${NAME}`,
    ]);
    const clientCa = (rotation: "trust" | "sign") => ({
      certificates: { clients: { authority: { generation: 2, rotation } } },
    });
    assert.deepEqual(await differences(clientCa("trust")), [...always, `Role kafka/${NAME}`]);
    assert.deepEqual(await differences(clientCa("sign")), [...reissued, ...always, `Role kafka/${NAME}`]);
    assert.equal(planWith(clientCa("sign")).issuer, "kafka-clients-ca-2");
    const brokersCa = { certificates: { authority: { generation: 2, rotation: "trust" as const } } };
    assert.ok((await differences(brokersCa)).includes(`Job kafka/${NAME}`));
    assert.equal(planWith(brokersCa).ca, "<certificates-issued-2><certificates-issued>");
    assert.deepEqual(await differences(withOrders({ state: "locked" })), []);
  });

  it("removes an absent user's Certificate and targets, and a Role that has no target left", async () => {
    const [before, after] = [await objectsWith(), await objectsWith(withOrders({ state: "absent" }))];
    assert.deepEqual([...before.keys()].filter((key) => !after.has(key)).sort(), [
      "Certificate kafka/kafka-user-orders-1",
      "Role shop-apps/kafka-client-tls-writer",
      "RoleBinding shop-apps/kafka-client-tls-writer",
      "Secret billing/kafka-client-orders-tls",
      "Secret shop-apps/kafka-client-orders-tls",
    ]);
  });

  it("starts after the ACLs, changes the plan after its sources and targets, and is part of a finished deployment", async () => {
    const resources = await resourcesWith({});
    const dependenciesOf = (name: string) =>
      resources.find((resource) => resource.name === name)?.options.dependsOn.join("\n") ?? "";
    assert.match(dependenciesOf("client-certificates"), /::topics-reconcile$/m);
    for (const kind of ["Certificate", "Secret", "RoleBinding"])
      assert.match(dependenciesOf("client-certificates-plan"), new RegExp(`:${kind}::`));
    assert.match(dependenciesOf("client-certificates-deliver"), /::client-certificates-plan$/m);
    assert.match(dependenciesOf("applied"), /::client-certificates-deliver$/m);
  });

  it("lists only the platform CA's listeners, internal ones first, and leaves them out of the Secrets with passwords", () => {
    const additional = {
      alpha: { ...OFFICE_LISTENER, clientCa: "platform", certificate: { secret: "corp-tls" } },
      scram: { type: "internal", port: 9099 },
    } as const;
    const change = { listeners: { additional } };
    assert.deepEqual(
      planWith(change).listeners.map(({ name, bootstrap, trustsClusterCa }) => [
        name,
        bootstrap.split(":").at(-1),
        trustsClusterCa,
      ]),
      [
        ["apps", "9096", true],
        ["alpha", "9095", false],
      ],
    );
    const secret = filterByKind(componentSpecsForSettings(settingsWith(change)), "Secret").find(
      ({ name }) => name === "kafka-client-audit-log",
    );
    assert.deepEqual(
      Object.keys(secret?.body.stringData ?? {}).filter((key) => /^(alpha|apps|scram)\./.test(key)),
      ["scram.bootstrap.servers", "scram.properties"],
    );
  });
});
