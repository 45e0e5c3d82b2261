/** The objects that `autoRestart` adds to Kafka Connect and MirrorMaker 2. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { V1PodSpec } from "@kubernetes/client-node";
import { restartConnectorsCommand } from "../../../components/connect/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { recordProgram } from "../../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, resourceKind } from "../../support/mocks/world.ts";
import { flowSettings, flowWorld } from "../../support/security/flowMatrix.ts";
import { isConnectionAllowed } from "../../support/security/networkPolicy.ts";

const SINK = { class: "org.example.Sink", topics: ["orders"] };
const WITHOUT_RESTARTS: SettingsInput = {
  podDefaults: 2,
  security: { mode: "scram-tls", networkPolicies: true },
  topics: { items: { orders: {} } },
  connect: { enabled: true, connectors: { copy: SINK } },
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } } },
};
const BOTH: SettingsInput = { connect: { autoRestart: true }, mirrorMaker: { autoRestart: true } };

const settingsWith = (change: SettingsInput) => flowSettings({ input: deepMergeSettings(WITHOUT_RESTARTS, change) });

/** Returns the stack's Kubernetes objects by kind and name. */
async function objectsWith(change: SettingsInput) {
  const settings = settingsWith(change);
  const program = () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
  const { resources } = await recordProgram(program, { stack: "dev" });
  return new Map(
    resources
      .filter(({ type }) => type.startsWith("kubernetes:"))
      .map((resource) => [`${resourceKind(resource)} ${String(inputAt(resource, "metadata.name"))}`, resource]),
  );
}

/** Returns the objects that are added, changed or removed. */
async function differences(from: SettingsInput, to: SettingsInput): Promise<string[]> {
  const [before, after] = [await objectsWith(from), await objectsWith(to)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => !isDeepStrictEqual(before.get(key)?.inputs, after.get(key)?.inputs))
    .sort();
}

describe("the objects for automatic restarts of connectors", () => {
  for (const [section, workers] of [
    ["connect", "kafka-connect"],
    ["mirrorMaker", "kafka-mirror-maker"],
  ] as const) {
    it(`${section}.autoRestart adds a Deployment and allows it in the network policy, but changes no worker or Job`, async () => {
      assert.deepEqual(await differences({}, { [section]: { autoRestart: true } }), [
        `Deployment ${workers}-restarts`,
        `NetworkPolicy ${workers}-rest`,
      ]);
    });

    it(`${section}.autoRestart: false scales the Deployment to zero, and does not allow it in the network policy`, async () => {
      const off = { [section]: { autoRestart: false } };
      assert.deepEqual(await differences({}, off), [`Deployment ${workers}-restarts`]);
      const deployment = (await objectsWith(off)).get(`Deployment ${workers}-restarts`);
      assert.ok(deployment);
      assert.equal(inputAt(deployment, "spec.replicas"), 0);
      assert.doesNotMatch(deployment.options.dependsOn.join("\n"), /:Job::.*(connect|mirror-maker)-reconcile/);
    });

    it(`${workers}-restarts is one pod without credentials, which does not wait for the connectors' Job`, async () => {
      const deployment = (await objectsWith(BOTH)).get(`Deployment ${workers}-restarts`);
      assert.ok(deployment);
      assert.partialDeepStrictEqual(inputAt(deployment, "spec"), { replicas: 1, strategy: { type: "Recreate" } });
      const pod = inputAt(deployment, "spec.template.spec") as V1PodSpec;
      assert.equal(pod.automountServiceAccountToken, false);
      assert.doesNotMatch(JSON.stringify(pod.volumes), /secret|serviceAccountToken/);
      assert.equal(pod.affinity?.podAntiAffinity, undefined);

      const { url, connectors, port } = readCommandInput(restartConnectorsCommand, deployment);
      assert.equal(url, `http://${workers}.kafka.svc.cluster.local:8083`);
      assert.equal(pod.containers[0]?.readinessProbe?.httpGet?.port, port);
      const mount = pod.containers[0].volumeMounts?.find(({ mountPath }) => mountPath === connectors);
      assert.deepEqual(pod.volumes?.find(({ name }) => name === mount?.name)?.projected?.sources, [
        { configMap: { name: `${workers}-connectors` } },
      ]);

      const dependencies = deployment.options.dependsOn.join("\n");
      assert.match(dependencies, /:ConfigMap::.*-connectors$/m);
      assert.match(dependencies, /:NetworkPolicy::.*-rest$/m);
      assert.doesNotMatch(dependencies, /:Job::.*(connect|mirror-maker)-reconcile/);
    });
  }

  it("lets each pod reach only its own workers, and nobody reach the pod, also in a shared namespace", async () => {
    for (const create of [true, false]) {
      const { policies, sources, targets, ports } = await flowWorld(settingsWith({ ...BOTH, namespace: { create } }));
      const allowed = Object.entries(sources).flatMap(([source, from]) =>
        Object.entries(targets)
          .filter(([target]) => target !== "neighbour" && [source, target].some((app) => app.endsWith("-restarts")))
          .flatMap(([target, to]) =>
            [...ports, 8080]
              .filter((port) => isConnectionAllowed(policies, from, to, port))
              .map((port) => `${source} to ${target}:${port}`),
          ),
      );
      // In a shared namespace, every pod may use the brokers' client port.
      assert.deepEqual(allowed.filter((flow) => create || !flow.includes(" to kafka:")).sort(), [
        "kafka-connect-restarts to kafka-connect:8083",
        "kafka-mirror-maker-restarts to kafka-mirror-maker:8083",
      ]);
    }
  });

  const withConnector = (change: object) =>
    deepMergeSettings(BOTH, { connect: { connectors: { copy: { ...SINK, ...change } } } });

  it("writes an opt-out next to the connector's config, and replaces only the restart pod", async () => {
    const optedOut = withConnector({ autoRestart: false });
    assert.deepEqual(await differences(BOTH, optedOut), [
      "ConfigMap kafka-connect-connectors",
      "Deployment kafka-connect-restarts",
    ]);
    const fileWith = async (change: SettingsInput) => {
      const data = (await objectsWith(change)).get("ConfigMap kafka-connect-connectors")?.inputs["data"];
      return JSON.parse((data as Record<string, string>)["copy.json"] ?? "") as object;
    };
    assert.deepEqual(await fileWith(optedOut), { ...(await fileWith(BOTH)), autoRestart: false });
    assert.deepEqual(await differences(BOTH, withConnector({ autoRestart: true })), []);
  });

  it("keeps the restart pod, and therefore its backoff, if only a connector's config changes", async () => {
    const changed = await differences(BOTH, withConnector({ config: { "tasks.max": 2 } }));
    assert.ok(changed.includes("ConfigMap kafka-connect-connectors"));
    assert.ok(!changed.includes("Deployment kafka-connect-restarts"));
  });
});
