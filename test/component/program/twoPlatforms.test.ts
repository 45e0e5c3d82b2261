/** Tests platforms with names, parents and providers in a user's own Pulumi program. */
import "../../support/mocks/fastSdk.ts";
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setImmediate } from "node:timers/promises";
import { inspect } from "node:util";
import { Provider as AwsProvider } from "@pulumi/aws/provider.js";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../../../components/schema.ts";
import { KafkaPlatform, type KafkaPlatformComponent, kafkaPlatform } from "../../../index.ts";
import { loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { expectSecret, inputAt, type MockedRun, runWithMocks } from "../../support/mocks/world.ts";

/** Creates a provider whose cluster the checks cannot query. Providers with the same folder count as one cluster. */
const offline = (name: string, folder = name) => new k8s.Provider(name, { renderYamlToDirectory: folder });
const region = (opts: pulumi.ComponentResourceOptions = {}) =>
  new pulumi.ComponentResource("test:index:Region", "region", {}, opts);
const inNamespace = (name: string, more: SettingsInput = {}): SettingsInput =>
  deepMergeSettings({ preset: "none", environment: "dev", namespace: { name }, kafka: { replicas: 1 } }, more);
const volume = (data: string): SettingsInput => ({ kafka: { storage: { data } } });

/** Returns a program that creates the named platforms in one cluster. */
const platforms = (all: Readonly<Record<string, SettingsInput>>) => async () => {
  const provider = offline("cluster");
  await Promise.all(Object.entries(all).map(([name, one]) => kafkaPlatform(one, { name, provider })));
};

const stateOf = (run: MockedRun<unknown>): StateResources =>
  Object.fromEntries(run.resources.map((one) => [one.urn, { outputs: run.outputsOf(one) ?? one.inputs }]));
const urnsOf = ({ resources }: MockedRun<unknown>): string[] => resources.map(({ urn }) => urn).sort();

describe("platforms in a custom Pulumi program", function () {
  // The first run bundles the agent.
  this.timeout(240_000);
  const both = { a: inNamespace("a", volume("10Gi")), b: inNamespace("b", volume("20Gi")) };
  let first: MockedRun<unknown>;
  before(async () => {
    first = await runWithMocks(platforms(both));
  });

  it("share no URN, even with TLS and a bucket in two clusters, and store generated values under unprefixed keys", async () => {
    const settings = inNamespace("kafka", {
      security: { mode: "scram-tls" },
      certificates: { certManager: "install" },
      backup: { enabled: true, region: "eu-west-1", secret: "keys" },
    });
    const run = await runWithMocks(() => {
      for (const name of ["a", "b"]) new KafkaPlatform(name, settings, { providers: [offline(name)] });
    });
    assert.equal(new Set(urnsOf(run)).size, run.resources.length);
    assert.deepEqual([run.all("Bucket").length, run.all("CertManager").length], [2, 2]);
    const outside = run.resources.filter(({ urn }) => !urn.includes(":KafkaPlatform"));
    assert.deepEqual(outside.map(({ name }) => name).sort(), ["a", "b"], "all but the two providers is inside");
    assert.ok(Object.hasOwn(inputAt(run.one("SecretPatch", "b-identity"), "data") as object, "cluster-id"));
  });

  it("are each checked against their own last deployment, even if the program returns no outputs", async () => {
    const state = stateOf(first);
    const next = await runWithMocks(platforms({ ...both, a: inNamespace("a", volume("15Gi")) }), { state });
    assert.equal(inputAt(next.one("Stash", "b-steps"), "input.number"), 1);
    await assert.rejects(
      runWithMocks(platforms({ ...both, b: inNamespace("b", volume("15Gi")) }), { state }),
      /Platform "b" is refused:\n1 problem with the change\n\nerror: .*\n +\[volume-shrunk\] .*\n +Found: +15Gi/,
    );
  });

  it("resume only the platform whose deployment was interrupted, and no other resource of the program", async () => {
    const { urn, inputs } = first.one("Stash", "a-steps");
    const input = { ...(inputs["input"] as RolloutRecord), number: 2 };
    const program = async () => {
      await platforms(both)();
      new k8s.core.v1.ConfigMap("own", { metadata: { name: "own" } });
    };
    const { resources } = await runWithMocks(program, { state: { ...stateOf(first), [urn]: { outputs: { input } } } });
    const resumed = resources.filter((one) => inputAt(one, "metadata.annotations[kafka-platform/resumed]") === "1");
    assert.ok(resumed.some(({ name }) => name === "a-brokers-nodes"));
    assert.deepEqual(
      resumed.filter(({ name }) => !name.startsWith("a-")),
      [],
    );
  });

  it("are refused if they have the same name, or would create the same object in one cluster", async () => {
    const twice = () => ["a", "a"].map((name) => new KafkaPlatform(name, both.a, { provider: offline("cluster") }));
    await assert.rejects(runWithMocks(twice), /\[platform-twice\] name\n +Found: +platform "a" twice/);
    await assert.rejects(runWithMocks(platforms({ "a::b": both.a })), /\[platform-name\]/);
    const apps = (create: boolean) => ({ clients: { namespaces: { apps: { create } } } });
    const tls: SettingsInput = { security: { mode: "scram-tls" }, certificates: { certManager: "install" } };
    for (const [more, path] of [
      [{ namespace: { name: "one" } }, "namespace.name"],
      [apps(true), "clients.namespaces.apps.create"],
      [apps(false), "names.client"],
      [tls, "certificates.certManager"],
    ] as const) {
      const program = platforms({ a: inNamespace("a", more), b: inNamespace("b", more) });
      await assert.rejects(runWithMocks(program), new RegExp(`\\[platforms-collide\\] ${path}\n`));
    }
  });

  it("are refused if a running platform gains, loses or changes its name or parent", async () => {
    const run = (options: () => object, last?: MockedRun<unknown>) =>
      runWithMocks(() => kafkaPlatform(both.a, { provider: offline("cluster"), ...options() }), {
        state: last ? stateOf(last) : {},
        lastOutputs: last?.outputs ?? {},
      });
    const [bare, named] = [await run(() => ({})), await run(() => ({ name: "a" }))];
    for (const [last, options, says] of [
      [bare, () => ({ name: "a" }), "name\n +Found: .* the platform without a name"],
      [bare, () => ({ parent: region() }), "name\n +Found: .* the platform without a name"],
      [named, () => ({}), 'name\n +Found: .* platform "a"'],
      [named, () => ({ name: "b" }), 'name\n +Found: .* platform "a"'],
      [named, () => ({ name: "a", parent: region() }), 'parent\n +Found: .* platform "a"'],
    ] as const)
      await assert.rejects(run(options, last), new RegExp(`\\[platform-moved\\] ${says}`));
    await run(() => ({ name: "b", provider: offline("other") }), named);
  });

  it("keep their URNs and applied settings if an unnamed platform is given a provider", async () => {
    const before = await runWithMocks(() => kafkaPlatform(both.b, () => Promise.resolve({ claims: [] })));
    const next = (settings: SettingsInput) =>
      runWithMocks(() => kafkaPlatform(settings, { providers: [offline("given")] }), {
        state: stateOf(before),
        lastOutputs: { clusterId: "of a cluster of the program's own" },
      });
    const after = await next(both.b);
    assert.deepEqual(
      urnsOf(after).filter((urn) => !urn.endsWith("::given")),
      urnsOf(before),
    );
    assert.equal(after.outputs["clusterId"], before.outputs["clusterId"]);
    await assert.rejects(next(inNamespace("b", volume("15Gi"))), /\[volume-shrunk\]/);
  });

  it("query the cluster of the parent's provider, and keep its kubeconfig secret", async () => {
    const asked: string[] = [];
    const api = createServer(({ url = "" }, response) => {
      asked.push(url);
      response.writeHead(404).end();
    });
    await once(api.listen(0, "127.0.0.1"), "listening");
    const cluster = {
      server: `http://127.0.0.1:${(api.address() as AddressInfo).port}`,
      "insecure-skip-tls-verify": true,
    };
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "own", cluster }],
      users: [{ name: "own", user: {} }],
      contexts: [{ name: "own", context: { cluster: "own", user: "own" } }],
    });
    const run = await runWithMocks(() => {
      const provider = new k8s.Provider("own", { kubeconfig: pulumi.secret(kubeconfig), context: "own" });
      return new KafkaPlatform("a", both.a, { parent: region({ providers: [provider] }) });
    }).finally(() => api.close());
    assert.ok(asked.includes("/api/v1/namespaces/a/secrets/kafka-identity"), asked.join());
    const made = run.one("kubernetes", "a-kubernetes");
    expectSecret(made, "kubeconfig");
    assert.deepEqual([made.inputs["context"], made.inputs["enableSecretMutable"]], ["own", "true"]);
    assert.ok(run.one("StatefulSet", "a-brokers-nodes").options.provider.startsWith(made.urn));
  });

  it("protect the brokers but no Job, and make their dependants wait for the whole deployment", async () => {
    const run = await runWithMocks(() => {
      const options = { provider: offline("cluster"), parent: region({ protect: true }) };
      const dependsOn = new KafkaPlatform("a", { ...both.a, deletionProtection: true }, options);
      new k8s.core.v1.ConfigMap("own", {}, { dependsOn });
    });
    assert.equal(run.one("StatefulSet", "a-brokers-nodes").options.protect, true);
    assert.ok(run.all("Job").every(({ options }) => !options.protect));
    assert.ok(run.one("ConfigMap", "own").options.dependsOn.includes(run.one("Stash", "a-applied").urn));
  });

  it("depend on their provider and on the sources of their settings, so that they are deleted first", async () => {
    const run = await runWithMocks(() => {
      const { id } = new k8s.core.v1.ConfigMap("source", {});
      const settings = { ...both.a, namespace: { name: id.apply(() => "a") } };
      return new KafkaPlatform("a", settings, { provider: offline("cluster") });
    });
    const dependencies = run.one("kubernetes", "a-kubernetes").options.dependsOn;
    assert.deepEqual(dependencies.map((urn) => urn.split("::").at(-1)).sort(), ["cluster", "source"]);
  });

  it("do not start if another platform's setting is refused, and Node.js adds no warning to the refusal", async () => {
    const warnings: string[] = [];
    const note = ({ name }: Error) => warnings.push(name);
    process.on("warning", note);
    let a: KafkaPlatformComponent | undefined;
    const program = () => {
      const provider = offline("cluster");
      a = new KafkaPlatform("a", both.a, { provider });
      new KafkaPlatform("b", { ...both.b, namespace: { name: pulumi.secret("b") } }, { provider });
      return Promise.allSettled([a.outputs]);
    };
    await assert.rejects(runWithMocks(program), /\[setting-is-secret\]/);
    await assert.rejects(async () => a?.outputs, /Platform "b" is refused/);
    // The Pulumi SDK makes this call for a resource that the program declares later.
    await assert.rejects(async () => a && pulumi.isSecret(a.brokers));
    await setImmediate();
    process.off("warning", note);
    assert.ok(!warnings.includes("PromiseRejectionHandledWarning"));
  });

  it("print nothing of a kubeconfig that can't be read", () => {
    assert.throws(
      () => loadKubeconfig({ kubeconfig: "users:\n- user: {token: hidden\n- name: x" }),
      (error) => !inspect(error).includes("hidden"),
    );
  });

  it("refuse options that the settings contradict", async () => {
    const backup = { enabled: true, region: "eu-west-1", secret: "keys" };
    const aws = () => ({ providers: [new AwsProvider("aws", { region: "us-east-1" })] });
    for (const [more, options, path] of [
      [{ kubernetes: { context: "other" } }, () => ({}), "kubernetes"],
      [{ deletionProtection: false }, () => ({ protect: true }), "deletionProtection"],
      [{ backup }, aws, "backup.region"],
    ] as const) {
      const program = () =>
        kafkaPlatform(inNamespace("a", more), { name: "a", provider: offline("own"), ...options() });
      await assert.rejects(runWithMocks(program), new RegExp(`\\[options-disagree\\] ${path}\n`));
    }
  });

  it("accept Outputs as settings, unless they are secret or unknown in a preview", async () => {
    const run = (name: () => pulumi.Input<string>) =>
      runWithMocks(() => kafkaPlatform({ ...both.a, namespace: { name: name() } }, { provider: offline("own") }), {
        preview: true,
      });
    assert.equal(inputAt((await run(() => pulumi.output("given"))).one("Namespace"), "metadata.name"), "given");
    await assert.rejects(
      run(() => pulumi.secret("hidden")),
      ({ message }: Error) => message.includes("[setting-is-secret] namespace.name\n") && !message.includes("hidden"),
    );
    await assert.rejects(
      run(() => new k8s.core.v1.Namespace("new").id),
      /\[setting-not-known\] namespace\.name\n/,
    );
  });
});
