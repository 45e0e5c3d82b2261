/** Runs index.ts as the Pulumi engine does, with a configuration as its input and the stack outputs as its result. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { DEFAULT_CERT_MANAGER_VERSION } from "../../../components/certificates/release.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readPulumiConfig } from "../../../stacks/settings/files/source.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { workloadsWithPods } from "../../support/mocks/invariants.ts";
import { GOLDEN_STACKS, recordedStack, STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { projectPath } from "../../support/paths.ts";

const yaml = (file: string) => parse(readFileSync(projectPath(file), "utf8")) as Record<string, unknown>;

/**
 * Returns the configuration that the engine passes to the program. The stack file's values override the defaults in
 * Pulumi.yaml, and all values are strings.
 */
function engineConfig(stack: string, change: Record<string, unknown> = {}): Record<string, string> {
  const declared = yaml("Pulumi.yaml")["config"] as Record<string, { default: unknown }>;
  const defaults = Object.entries(declared).map(([key, { default: value }]) => [`kafka-platform:${key}`, value]);
  const own = yaml(`Pulumi.${stack}.yaml`)["config"] as Record<string, unknown>;
  const merged = { ...Object.fromEntries(defaults), ...own, ...change } as Record<string, unknown>;
  return Object.fromEntries(
    Object.entries(merged).map(([key, value]) => [key, typeof value === "string" ? value : JSON.stringify(value)]),
  );
}

/** @param constructed receives the name of every resource that the program creates, even if the program fails */
const runProgram = async (
  config: Record<string, string>,
  constructed: string[] = [],
  lastOutputs: Record<string, unknown> = {},
  preview = false,
  steps?: RolloutRecord,
  state: StateResources = {},
) => {
  const { kafkaPlatform } = await import("../../../index.ts");
  return runWithMocks(
    () => {
      pulumi.runtime.registerStackTransformation(({ name }) => {
        constructed.push(name);
        return undefined;
      });
      return kafkaPlatform(readPulumiConfig, () => Promise.resolve({ claims: [] }));
    },
    { stack: "dev", config, lastOutputs, preview, steps, state },
  );
};

describe("the program", function () {
  // The first run bundles the agent.
  this.timeout(240_000);

  describe("with certManager: install", () => {
    const urn =
      "urn:pulumi:dev::kafka-platform::kafka:index:KafkaCertManager$kubernetes-cert-manager:index:CertManager$kubernetes:helm.sh/v3:Release::cert-manager-release-helm";
    const installed = { name: "cert-manager-release-helm-0a1b2c3d", version: "v1.21.1" };
    const deploy = async (state: StateResources, certificates = {}, lastOutputs = {}) => {
      const config = {
        "kafka-platform:security": JSON.stringify({ mode: "scram-tls" }),
        "kafka-platform:certificates": JSON.stringify({ certManager: "install", ...certificates }),
      };
      const { one, outputs } = await runProgram(config, [], lastOutputs, false, undefined, state);
      return { inputs: one("CertManager").inputs, outputs };
    };
    const inputsFor = (release: object) => ({
      installCRDs: true,
      helmOptions: { namespace: "cert-manager", createNamespace: true, ...release },
    });

    it("gives a new release a fixed name and version, and keeps those of an installed release", async () => {
      const first = await deploy({});
      assert.deepEqual(first.inputs, inputsFor({ name: "cert-manager", version: `v${DEFAULT_CERT_MANAGER_VERSION}` }));
      assert.deepEqual(
        (await deploy({ [urn]: { outputs: installed } }, {}, first.outputs)).inputs,
        inputsFor(installed),
      );
    });

    it("keeps the name from an unfinished first deployment, and upgrades if the stack specifies a version", async () => {
      const { inputs } = await deploy({ [urn]: { outputs: installed } }, { certManagerVersion: "1.22.0" });
      assert.deepEqual(inputs, inputsFor({ ...installed, version: "v1.22.0" }));
    });
  });

  it("registers the resources that its stack file describes", async () => {
    const [dev] = GOLDEN_STACKS;
    assert.ok(dev);
    // A first deployment enables the repair.
    const settings = { ...dev.settings(), repair: { ...dev.settings().repair, enabled: true } };
    const direct = await recordedStack({ title: dev.title, settings: () => settings });
    const constructed: string[] = [];
    const { resources } = await runProgram(engineConfig("dev"), constructed);
    assert.ok(constructed.includes("brokers-nodes"));
    // The name of the agent's bundle contains its digest, and `direct` uses a different bundle.
    const plain = (name: string) => name.replace(/^agent-bundle-.*/, "agent-bundle");
    const names = (of: readonly RecordedResource[]) => of.map(({ type, name }) => `${type} ${plain(name)}`).sort();
    // The resources that let the stack's identity outlive its state are not part of a rendered stack.
    const own = ["SecretPatch", "Stash"].map((kind) =>
      resources.find(({ type, name }) => type.endsWith(kind) && name.startsWith("identity")),
    );
    assert.deepEqual(names(resources.filter((resource) => !own.includes(resource))), names(direct.resources));
  });

  it("R-PRG-14 exports addresses, names and the applied settings, but no outputs of disabled components", async () => {
    const { outputs } = await runProgram(engineConfig("dev"));
    assert.deepEqual(Object.keys(outputs).sort(), [
      "appliedShape",
      "bootstrap",
      "brokers",
      "clientConfigMaps",
      "clientSecrets",
      "clusterId",
      "connect",
      "ksqldb",
      "namespace",
      "podTemplates",
      "schemaRegistry",
      "stepsFinished",
      "ui",
    ]);
    assert.equal(outputs["namespace"], "kafka");
    assert.equal(outputs["bootstrap"], "kafka.kafka.svc.cluster.local:9092");
    assert.equal(outputs["brokers"], "kafka-0.kafka-headless.kafka.svc.cluster.local:9092");
    assert.deepEqual(outputs["clientConfigMaps"], { selfmonitor: "selfmonitor/kafka-client" });
    const preview = await runProgram(engineConfig("dev"), [], {}, true);
    // A reviewer sees the settings before anything is applied.
    for (const seen of [outputs, preview.outputs]) assert.match(String(seen["appliedShape"]), /^kafka\.replicas = 1$/m);
  });

  it("R-PRG-17 refuses wrong settings with every problem at once, before anything is registered", async () => {
    const wrong = engineConfig("dev", {
      "kafka-platform:kafka": { replicas: 2, heapp: "1g" },
      "kafka-platform:topics": { items: { "bad topic": {} } },
    });
    const constructed: string[] = [];
    await assert.rejects(runProgram(wrong, constructed), (error: Error) => {
      assert.match(error.message, /heapp/);
      assert.match(error.message, /bad topic/);
      assert.equal((error as { __pulumiRunError?: boolean }).__pulumiRunError, true, "shown without a stack trace");
      return true;
    });
    assert.deepEqual(constructed, []);
  });
});

describe("a change", function () {
  this.timeout(240_000);
  const smaller = { "kafka-platform:kafka": { storage: { data: "1Gi" } } };

  it("R-PRG-17 is checked against the stack's outputs, and refused before anything is registered", async () => {
    const { outputs } = await runProgram(engineConfig("dev"));
    const constructed: string[] = [];
    await assert.rejects(runProgram(engineConfig("dev", smaller), constructed, outputs), (error: Error) => {
      assert.match(
        error.message,
        /^1 problem with the change\n\nerror: .*\n +\[volume-shrunk\] kafka\.storage\.data.*\n +Found: +1Gi/,
      );
      assert.equal((error as { __pulumiRunError?: boolean }).__pulumiRunError, true, "shown without a stack trace");
      return true;
    });
    assert.deepEqual(constructed, []);
  });

  it("R-PRG-17 is checked against the record in the state if a custom program returned other outputs", async () => {
    const input = (await runProgram(engineConfig("dev"))).one("Stash", "applied").inputs["input"];
    const state = { "urn:pulumi:dev::kafka-platform::pulumi:index:Stash::applied": { outputs: { input } } };
    await assert.rejects(
      runProgram(engineConfig("dev", smaller), [], { brokers: "kafka-0:9092" }, false, undefined, state),
      /\[volume-shrunk\]/,
    );
  });

  it("may keep an already applied setting that a rule of a newer release refuses", async () => {
    const override = { rule: "email-without-server", reason: "Alertmanager has the server" };
    const mailbox = (allowUnsafe: unknown[]) =>
      engineConfig("dev", {
        "kafka-platform:monitoring": { enabled: true, notify: { email: { to: "kafka@example.com" } } },
        "kafka-platform:allowUnsafe": allowUnsafe,
      });
    const { outputs } = await runProgram(mailbox([override]));
    await assert.rejects(runProgram(mailbox([])), /\[email-without-server\]/);
    await assert.rejects(
      runProgram(mailbox([]), [], outputs),
      /\[email-without-server\]/,
      "its override was taken out",
    );
    const shape = String(outputs["appliedShape"]).replace(/^allowUnsafe.*\n/gm, "");
    const { inventory } = await runProgram(mailbox([]), [], { ...outputs, appliedShape: `${shape}allowUnsafe = []\n` });
    assert.ok(inventory().includes("StatefulSet brokers-nodes"));
  });

  it("R-PRG-17 is also checked against the steps of an interrupted deployment", async () => {
    const beside = (port: number) => ({
      "kafka-platform:security": {
        alongside: {
          mode: "scram",
          listeners: { client: { port }, replication: { port: port - 1 }, controller: { port: port + 1 } },
        },
      },
    });
    const { outputs } = await runProgram(engineConfig("dev"));
    const begun = (await runProgram(engineConfig("dev", beside(9192)), [], outputs)).one("Stash", "steps");
    const record = begun.inputs["input"] as RolloutRecord;
    const constructed: string[] = [];
    await assert.rejects(
      runProgram(engineConfig("dev", beside(9292)), constructed, outputs, false, record),
      /\[security-in-one-step\] security\.alongside.*\n +Found: .* compared with an interrupted deployment/,
    );
    assert.deepEqual(constructed, []);
    for (const change of [{}, beside(9192)]) {
      const again = await runProgram(engineConfig("dev", change), [], outputs, false, record);
      const { begun: places, number, resumed } = again.one("Stash", "steps").inputs["input"] as RolloutRecord;
      assert.deepEqual([places, resumed], [record.begun, (record.resumed ?? 0) + 1]);
      assert.equal(again.outputs["stepsFinished"], number);
    }
  });

  it("R-PRG-17 is also checked against an update with --target, which leaves the record of the steps unchanged", async () => {
    const rotated = (rotation: string) =>
      engineConfig("dev", {
        "kafka-platform:security": { mode: "scram", platformPasswords: { generation: 2, rotation } },
      });
    const record = (run: Awaited<ReturnType<typeof runProgram>>) =>
      run.one("Stash", "steps").inputs["input"] as RolloutRecord;
    const applied = await runProgram(rotated("use"));
    const targeted = record(await runProgram(rotated("done"), [], applied.outputs, false, record(applied)));
    const left = { ...applied.outputs, stepsFinished: targeted };
    await assert.rejects(
      runProgram(rotated("trust"), [], left, false, record(applied)),
      /compared with an interrupted deployment/,
    );
    const whole = await runProgram(rotated("done"), [], left, false, record(applied));
    assert.equal(whole.outputs["stepsFinished"], record(whole).number);
    assert.ok(record(whole).number > targeted.number);
  });

  it("R-PRG-15 runs the preflight, restart and settle Jobs once more after an interrupted deployment", async () => {
    const change = engineConfig("dev", { "kafka-platform:kafka": { heap: "264m" } });
    const { outputs } = await runProgram(engineConfig("dev"));
    const jobs = (run: Awaited<ReturnType<typeof runProgram>>) =>
      ["preflight-check", "brokers-restart", "settle-run"].map((name) =>
        inputAt(run.one("Job", name), "metadata.name"),
      );
    const record = (run: Awaited<ReturnType<typeof runProgram>>) =>
      run.one("Stash", "steps").inputs["input"] as RolloutRecord;
    const cutShort = await runProgram(change, [], outputs);
    const resumed = await runProgram(change, [], outputs, false, record(cutShort));
    const idle = await runProgram(change, [], resumed.outputs, false, record(resumed));
    const [first, second] = [jobs(cutShort), jobs(resumed)];
    for (const [index, name] of first.entries()) assert.notEqual(second[index], name);
    const marks = (run: typeof cutShort) =>
      run.resources
        .filter(({ type }) => type.startsWith("kubernetes:") && !/:(Job|PodDisruptionBudget|SecretPatch)$/.test(type))
        .map((resource) => inputAt(resource, "metadata.annotations[kafka-platform/resumed]"));
    assert.deepEqual([new Set(marks(cutShort)), new Set(marks(resumed))], [new Set([undefined]), new Set(["1"])]);
    // The restart Job has no work now, so Pulumi ignores its new name.
    assert.deepEqual(jobs(idle).toSpliced(1, 1), second.toSpliced(1, 1));
    assert.deepEqual(idle.one("Job", "brokers-restart").options.ignoreChanges, ["metadata", "spec"]);
    assert.deepEqual(record(idle), record(resumed));
    // Without a new generation, the provider may store a version of the object from before the change.
    const again = await runProgram(change, [], outputs, false, record(resumed));
    const waits = [cutShort, resumed, again].map((run) =>
      inputAt(run.one("StatefulSet", "brokers-nodes"), "spec.minReadySeconds"),
    );
    assert.deepEqual(waits, [undefined, 1, undefined]);
  });

  it("applies the tolerations to every pod, but only the OS and architecture selectors to the pods of Jobs", async () => {
    const tolerations = [{ key: "dedicated", operator: "Equal", value: "kafka", effect: "NoSchedule" }];
    const nodeSelector = { pool: "kafka", "kubernetes.io/arch": "arm64" };
    const ofJobs = { "kubernetes.io/os": "linux", "kubernetes.io/arch": "arm64" };
    const change = { "kafka-platform:scheduling": { tolerations, nodeSelector } };
    const { resources } = await runProgram(engineConfig("dev", change));
    const found = workloadsWithPods(resources).map(({ pod }) => pod);
    assert.ok(found.length > 5);
    for (const pod of found) {
      const { nodeSelector: where, restartPolicy } = pod;
      assert.deepEqual(pod.tolerations, tolerations);
      assert.deepEqual(where, restartPolicy === "Never" ? ofJobs : { ...ofJobs, ...nodeSelector });
    }
  });

  it("R-PRG-17 is recorded before any Kubernetes object is touched", async () => {
    for (const stack of GOLDEN_STACKS) {
      const { resources } = await recordedStack(stack);
      const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
      const after = (urn: string): boolean => {
        const { options, type } = byUrn.get(urn) ?? {};
        if (type === "pulumi:index:Stash") return true;
        return options !== undefined && [...options.dependsOn, options.parent].some(after);
      };
      const early = resources.filter(({ type, urn }) => type.startsWith("kubernetes:") && !after(urn));
      assert.deepEqual(
        early.map(({ type, name }) => `${type} ${name}`),
        [],
        stack.title,
      );
    }
  });

  it("passes if the stack has no outputs yet, no applied settings, or the same settings", async () => {
    const { outputs } = await runProgram(engineConfig("dev"));
    for (const last of [{}, { brokers: "kafka-0:9092" }, outputs]) {
      const { inventory } = await runProgram(engineConfig("dev"), [], last);
      assert.ok(inventory().includes("StatefulSet brokers-nodes"));
    }
  });
});

describe("the restart plan", function () {
  this.timeout(240_000);
  const larger = { "kafka-platform:kafka": { ioThreads: 9, terminationGrace: "301s" } };

  it("is an output of a change that affects pods, is the same in its preview, and stays until the next such change", async () => {
    const { outputs: last } = await runProgram(engineConfig("dev"));
    const after = async (change: Record<string, unknown>, preview: boolean, before = last) =>
      (await runProgram(engineConfig("dev", change), [], before, preview)).outputs["restartPlan"];
    const [line = "", ...because] = (await after(larger, true)) as string[];
    assert.match(line, /^brokers: kafka-0 restarts, with downtime, because of$/);
    assert.ok(
      because.some((why) => /kafka\.terminationGrace: 1m → 301s/.test(why)),
      because.join("\n"),
    );
    assert.deepEqual(
      await after(larger, false),
      [line, ...because],
      "an approved plan is refused where outputs differ",
    );
    assert.equal(await after({}, true), undefined);
    assert.deepEqual(await after({}, true, { ...last, restartPlan: ["of before"] }), ["of before"]);
    assert.equal(await after(larger, true, {}), undefined);
  });
});

describe("the providers", () => {
  it("are explicit, and replace nothing for another context or a changed ConfigMap or Secret", async () => {
    const cluster = { context: "lab", kubeconfig: null };
    const { resources } = await runWithMocks(() => createProviders({ kubernetes: cluster }));
    const inputs = Object.fromEntries(resources.map(({ type, inputs }) => [type, inputs]));
    assert.deepEqual(inputs["pulumi:providers:kubernetes"], {
      context: "lab",
      kubeconfig: "",
      clusterIdentifier: "kafka-platform",
      enableConfigMapMutable: "true",
      enableSecretMutable: "true",
      upsertExistingObjects: "true",
      enablePatchForce: "true",
    });
    assert.deepEqual(inputs["pulumi:providers:random"], {});
  });
});

describe("the platform", () => {
  const inventory = async (change: Record<string, unknown>) => {
    const base = { preset: "selfmonitor", environment: "dev" } as const;
    const off = { schemaRegistry: false, connect: false, ksqldb: false, ui: false };
    const set = Object.fromEntries(Object.entries(off).map(([key, value]) => [`${key}.enabled`, value]));
    const { settings } = loadSettings(base, {
      today: "2026-11-21",
      set: { "coordination.mode": "kraft", ...set, ...change },
    });
    return (await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS))).inventory();
  };

  it("R-CRD-28 has dedicated controllers if controllers.mode asks for them", async () => {
    assert.ok(!(await inventory({})).includes("KafkaControllers controllers"));
    const dedicated = await inventory({ "controllers.mode": "dedicated" });
    assert.ok(dedicated.includes("StatefulSet controllers-nodes"));
  });

  it("omits the verify Job if verify.enabled is false", async () => {
    assert.ok((await inventory({})).includes("Job verify-check"));
    assert.ok(!(await inventory({ "verify.enabled": false })).some((resource) => resource.includes("verify")));
  });

  it("R-BRK-01 R-PRG-04 has one broker Service for each of kafka.replicas", async () => {
    const brokers = (await inventory({ "kafka.replicas": 3 })).filter((name) =>
      name.startsWith("Service brokers-broker-"),
    );
    assert.equal(brokers.length, 3);
  });
});
