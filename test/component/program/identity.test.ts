/** Checks that a destroyed stack reuses its remaining volumes, with the same cluster id and passwords as before. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { stringify } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import {
  type ExistingVolumes,
  findVolumesInCluster,
  type VolumeLookup,
} from "../../../stacks/state/existingVolumes.ts";
import { inputAt, type MockedRun, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";

const ID = "q-EqHVvndwpJODR2YTw5rQ";
/** A stack with every component that generates random values. */
const STACK: SettingsInput = {
  preset: "selfmonitor",
  environment: "dev",
  security: { mode: "scram-tls" },
  users: { items: { reader: { roles: [{ role: "consumer", topics: ["user.events"], groups: ["reader"] }] } } },
};
const CLAIMS = ["data-kafka-0", "data-postgres-0", "uploads"];
const nothing: VolumeLookup = () => Promise.resolve({ claims: [] });

interface Run {
  readonly stack?: SettingsInput;
  readonly look?: VolumeLookup;
  readonly last?: Readonly<Record<string, unknown>>;
  readonly state?: StateResources;
  readonly preview?: boolean;
}

async function run({ stack = STACK, look = nothing, last = {}, state = {}, preview = false }: Run = {}) {
  const { kafkaPlatform } = await import("../../../index.ts");
  return runWithMocks(() => kafkaPlatform(stack, look), { stack: "dev", lastOutputs: last, state, preview });
}

const secretOf = ({ one }: MockedRun<unknown>): RecordedResource => one("SecretPatch", "identity");
const drawnIn = (found: MockedRun<unknown>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(inputAt(secretOf(found), "data") as Record<string, string>)
      .filter(([key]) => !["podDefaults", "repair.enabled"].includes(key))
      .map(([key, value]) => [key, Buffer.from(value, "base64").toString()]),
  );

/**
 * Returns the claims and generated values that `destroy` leaves behind. The values differ from those of a new state.
 */
async function afterDestroy(): Promise<Required<ExistingVolumes>> {
  const names = Object.keys(drawnIn(await run()));
  const drawn = Object.fromEntries(names.map((name) => [name, name === "cluster-id" ? ID : `former-${name}`]));
  return { drawn, claims: CLAIMS };
}

/** Returns those of the given generated values that appear in any Kubernetes object. */
function inObjects({ resources }: MockedRun<unknown>, values: readonly string[]): string[] {
  const text = JSON.stringify(
    resources.filter(({ type }) => type.startsWith("kubernetes:")).map(({ inputs }) => inputs),
  );
  return values.filter((value) => text.includes(value));
}

const stateAfter = (found: MockedRun<unknown>, without: readonly string[] = []): StateResources =>
  Object.fromEntries(
    found.resources
      .filter(({ name, type }) => !without.includes(name) && !type.startsWith("kafka:"))
      .map(({ urn, inputs }) => [urn, { outputs: inputs }]),
  );

describe("a stack's generated identity (cluster id and passwords)", function () {
  // The first run bundles the agent.
  this.timeout(240_000);

  it("is also stored in the Secret kafka-identity, which is retained on destroy", async () => {
    const first = await run();
    const secret = secretOf(first);
    assert.equal(inputAt(secret, "metadata.name"), "kafka-identity");
    assert.equal(inputAt(secret, "metadata.namespace"), "kafka");
    assert.equal(secret.options.retainOnDelete, true);
    assert.ok(secret.secrets.includes("data"));
    const drawn = first.resources.filter(({ type }) => type.startsWith("random:")).map(({ name }) => name);
    assert.ok(drawn.length > 6, drawn.join(", "));
    assert.deepEqual(Object.keys(drawnIn(first)).sort(), drawn.sort());
    assert.equal(drawnIn(first)["cluster-id"], first.outputs["clusterId"]);
    assert.equal(inputAt(secret, "data.podDefaults"), btoa("2"));
    assert.equal((inputAt(secret, "data") as Record<string, string>)["repair.enabled"], btoa("true"));
  });

  it("is not overwritten by a first deployment that could not read the namespace, or by its retry", async () => {
    const forces = ({ resources }: MockedRun<unknown>) =>
      resources.find(({ type }) => type === "pulumi:providers:kubernetes")?.inputs["enablePatchForce"] === "true";
    assert.equal(forces(await run()), true);
    const look = () => Promise.reject(new Error("connection refused"));
    const first = await run({ look });
    assert.equal(forces(first), false);
    const retry = await run({ look, last: first.outputs, state: stateAfter(first, ["identity"]) });
    assert.equal(forces(retry), false);
  });

  it("is reused by every object if volumes survived a destroy, and the preview reports that", async () => {
    const before = await afterDestroy();
    const fresh = Object.values(drawnIn(await run()));
    const again = await run({ look: () => Promise.resolve(before) });
    assert.equal(again.outputs["clusterId"], ID);
    assert.deepEqual(drawnIn(again), before.drawn);
    assert.deepEqual(inObjects(again, fresh), []);
    const { outputs } = await run({ look: () => Promise.resolve(before), preview: true });
    assert.deepEqual(outputs["volumePlan"], again.outputs["volumePlan"]);
    assert.deepEqual(outputs["volumePlan"], [
      // The ZooKeeper member has no claim.
      "existing claims: data-kafka-0; they are reused, but records may be missing, as the warnings explain",
      `cluster id ${ID}, and passwords from Secret kafka-identity`,
    ]);
  });

  it("is kept by later deployments without another lookup, even if the Secret is gone", async () => {
    const before = await afterDestroy();
    const again = await run({ look: () => Promise.resolve(before) });
    for (const [state, look] of [
      [stateAfter(again), () => Promise.reject(new Error("asked without need"))],
      [stateAfter(again, ["identity"]), nothing],
    ] as const) {
      const next = await run({ last: again.outputs, state, look });
      assert.deepEqual(drawnIn(next), before.drawn);
    }
  });

  it("formats a dynamic quorum with all voters after the loss of the cluster, even if it began with other voters", async () => {
    const stack = { ...STACK, coordination: { mode: "kraft" as const, quorum: "dynamic" as const } };
    const first = await run({ stack });
    const grown = (state: StateResources) =>
      JSON.parse(JSON.stringify(state).replaceAll(/"firstVoters":\[[^\]]*\]/g, '"firstVoters":[]')) as StateResources;
    const begins = ({ resources }: MockedRun<unknown>) =>
      /first,\d+@kafka-/.test(JSON.stringify(resources.filter(({ type }) => type.endsWith(":ConfigMap"))));
    assert.ok(begins(first));
    const last = first.outputs;
    const running = await run({ stack, last, state: grown(stateAfter(first)) });
    assert.ok(!begins(running), "a running one stays as it is");
    const gone = grown(stateAfter(first, ["identity"]));
    assert.ok(begins(await run({ stack, last, state: gone })));
  });

  it("is reused after an interrupted destroy", async () => {
    const first = await run();
    const drawn = { ...drawnIn(first), "logins-admin-password": "former" };
    const state = stateAfter(first, ["identity", "logins-admin-password", "cluster-id"]);
    const look: VolumeLookup = () => Promise.resolve({ drawn, claims: CLAIMS });
    const again = await run({ last: first.outputs, state, look });
    assert.deepEqual(drawnIn(again), drawn);
    // The cluster id is known even if the API server does not respond.
    const alone = await run({
      last: { ...first.outputs, clusterId: ID },
      state,
      look: () => Promise.reject(new Error("gone")),
    });
    assert.equal(alone.outputs["clusterId"], ID);
  });

  it("comes from the state if the Secret belongs to another cluster", async () => {
    const first = await run();
    const stale = await afterDestroy();
    const next = await run({
      last: first.outputs,
      state: stateAfter(first, ["identity"]),
      look: () => Promise.resolve(stale),
    });
    assert.deepEqual(drawnIn(next), drawnIn(first));
    assert.equal(inputAt(secretOf(next), "metadata.annotations[pulumi.com/patchForce]"), "true");
    assert.equal(inputAt(secretOf(first), "metadata.annotations"), undefined);
  });
});

describe("existing volumes that the state does not know", function () {
  this.timeout(240_000);
  const left: VolumeLookup = () => Promise.resolve({ claims: CLAIMS });

  it("cause a warning that lists them and points to coordination.clusterId", async () => {
    const { findClusterIdentity } = await import("../../../stacks/state/identity.ts");
    const { loadSettings } = await import("../../../stacks/settings/load.ts");
    const { settings } = loadSettings(STACK, { today: "2026-12-01" });
    const { warnings, volumePlan } = await findClusterIdentity({}, settings, left);
    assert.deepEqual(
      warnings.map(({ rule, path }) => `${rule} ${path}`),
      ["volumes-of-before coordination.clusterId"],
    );
    assert.match(warnings[0]?.found ?? "", /: data-kafka-0$/);
    assert.match(volumePlan.join("\n"), /reject the volumes of another cluster/);
    const silent = await findClusterIdentity({}, settings, () => Promise.reject(new Error("connect ECONNREFUSED")));
    assert.match(silent.warnings[0]?.found ?? "", /ECONNREFUSED/);
  });

  it("cause a warning if most voters have lost their volumes", async () => {
    const { findClusterIdentity } = await import("../../../stacks/state/identity.ts");
    const { loadSettings } = await import("../../../stacks/settings/load.ts");
    const { settings } = loadSettings({ preset: "none", environment: "prod" }, { today: "2026-12-01" });
    const [brokers, first, second] = [["data-kafka-0"], "data-kafka-controller-0", "data-kafka-controller-1"];
    const rules = async (claims: string[]) => {
      const look: VolumeLookup = () => Promise.resolve({ drawn: { "cluster-id": ID }, claims });
      return (await findClusterIdentity({}, settings, look)).warnings.map(({ rule }) => rule);
    };
    assert.deepEqual(await rules([...brokers, first]), ["voters-without-volumes"]);
    assert.deepEqual(await rules([...brokers, first, second]), []);
    const dynamic = { ...settings, coordination: { ...settings.coordination, quorum: "dynamic" as const } };
    const look: VolumeLookup = () =>
      Promise.resolve({ drawn: { "cluster-id": ID, quorum: "dynamic" }, claims: brokers });
    const { warnings } = await findClusterIdentity({}, dynamic, look);
    assert.match(warnings.map(({ message }) => message).join(), /no leader can be elected/);
  });

  it("keep their kind of quorum, static or dynamic, and the other kind is refused", async () => {
    const stack = { ...STACK, coordination: { mode: "kraft" as const } };
    const dynamic = { ...stack, coordination: { mode: "kraft" as const, quorum: "dynamic" as const } };
    const first = await run({ stack: dynamic });
    const drawn = Object.fromEntries(
      Object.entries(inputAt(secretOf(first), "data") as Record<string, string>).map(([name, value]) => [
        name,
        Buffer.from(value, "base64").toString(),
      ]),
    );
    const look: VolumeLookup = () => Promise.resolve({ drawn, claims: CLAIMS });
    const again = await run({ stack: dynamic, look });
    assert.equal(again.outputs["clusterId"], first.outputs["clusterId"]);
    assert.equal((await run({ stack, look })).outputs["clusterId"], first.outputs["clusterId"], "found by itself");
    const other = { ...stack, coordination: { mode: "kraft" as const, quorum: "static" as const } };
    await assert.rejects(run({ stack: other, look }), /quorum-of-volumes.*set coordination\.quorum=dynamic/s);
    const fixed: VolumeLookup = () => Promise.resolve({ drawn: { "cluster-id": ID }, claims: CLAIMS });
    await assert.rejects(run({ stack: dynamic, look: fixed }), /quorum-of-volumes.*set coordination\.quorum=static/s);
  });

  it("are adopted with coordination.clusterId, which may be removed afterwards but not changed", async () => {
    const stated = { ...STACK, coordination: { clusterId: ID } };
    const up = await run({ stack: stated, look: left });
    assert.equal(up.outputs["clusterId"], ID);
    const next = await run({ last: up.outputs, state: stateAfter(up) });
    assert.equal(next.outputs["clusterId"], ID);
    const other = { ...STACK, coordination: { clusterId: "dbMRNU0vRkV2QgolUbVjNQ" } };
    await assert.rejects(run({ stack: other, last: up.outputs, state: stateAfter(up) }), (error: Error) => {
      assert.match(
        error.message,
        /\[cluster-id-changed\] coordination\.clusterId.*\n +Found: +dbM[^]* remove coordination\.clusterId/,
      );
      assert.equal((error as { __pulumiRunError?: boolean }).__pulumiRunError, true, "shown without a stack trace");
      return true;
    });
  });
});

describe("the lookup of volumes in the namespace", () => {
  const serve = async (answers: Readonly<Record<string, readonly [number, unknown]>>) => {
    const asked: string[] = [];
    const server = createServer(({ url = "" }, response) => {
      asked.push(url);
      const [code, body] = answers[url.split("?")[0] ?? ""] ?? [404, { kind: "Status", code: 404 }];
      response.writeHead(code, { "content-type": "application/json" }).end(JSON.stringify(body));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const kubeconfig = stringify({
      clusters: [{ name: "c", cluster: { server: address, "insecure-skip-tls-verify": true } }],
      users: [{ name: "u", user: {} }],
      contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
      "current-context": "x",
    });
    const settings = { kubernetes: { kubeconfig, context: null }, namespace: { name: "kafka" } } as never;
    const look = () => findVolumesInCluster(settings, "kafka-identity");
    return { asked, kubeconfig, look, stop: () => server.close() };
  };
  const [secret, claims] = ["secrets/kafka-identity", "persistentvolumeclaims"].map(
    (path) => `/api/v1/namespaces/kafka/${path}`,
  ) as [string, string];

  it("finds the Secret and the claims", async () => {
    const { look, stop } = await serve({
      [secret]: [200, { data: { "cluster-id": Buffer.from(ID).toString("base64") } }],
      [claims]: [200, { items: [{ metadata: { name: "data-kafka-0" } }] }],
    });
    try {
      assert.deepEqual(await look(), { drawn: { "cluster-id": ID }, claims: ["data-kafka-0"] });
    } finally {
      stop();
    }
  });

  it("reads the files in KUBECONFIG as the provider does, and skips missing ones", async () => {
    const { kubeconfig, stop } = await serve({ [claims]: [200, { items: [{ metadata: { name: "data-kafka-0" } }] }] });
    const folder = mkdtempSync(join(tmpdir(), "kafka-platform-look-"));
    const former = process.env["KUBECONFIG"];
    try {
      writeFileSync(join(folder, "config"), kubeconfig);
      process.env["KUBECONFIG"] = [join(folder, "none"), join(folder, "config")].join(delimiter);
      const settings = { kubernetes: { kubeconfig: null, context: "x" }, namespace: { name: "kafka" } } as never;
      assert.deepEqual(await findVolumesInCluster(settings, "kafka-identity"), { claims: ["data-kafka-0"] });
    } finally {
      if (former === undefined) delete process.env["KUBECONFIG"];
      else process.env["KUBECONFIG"] = former;
      rmSync(folder, { recursive: true });
      stop();
    }
  });

  it("treats 404 and 403 as no volumes, but fails on a server error", async () => {
    for (const code of [404, 403]) {
      const { look, stop } = await serve({ [secret]: [code, {}], [claims]: [code, {}] });
      assert.deepEqual(await look(), { claims: [] });
      stop();
    }
    const { look, stop } = await serve({ [secret]: [500, {}], [claims]: [200, { items: [] }] });
    await assert.rejects(look());
    stop();
  });
});

describe("a first deployment into a namespace with running brokers", function () {
  this.timeout(240_000);
  const stack: SettingsInput = { preset: "none" };
  const beside = async (name: string, options: Parameters<typeof runWithMocks>[1] = {}) => {
    const { kafkaPlatform } = await import("../../../index.ts");
    const brokers = () => Promise.resolve([{ name, uid: "1" }]);
    return runWithMocks(() => kafkaPlatform(stack, nothing, undefined, brokers), { stack: "dev", ...options });
  };
  afterEach(() => Reflect.deleteProperty(process.env, "PULUMI_K8S_UPSERT_EXISTING_OBJECTS"));

  it("is refused with a suggested fix, even if the brokers have another name", async () => {
    await assert.rejects(beside("kafka"), /\[platform-runs-already\].*StatefulSet kafka runs.*The state is gone/s);
    await assert.rejects(
      beside("other", { preview: true }),
      /StatefulSet other runs.*\n.*\n +Fix: +for another cluster, .*; for a second platform, choose another namespace\.name$/m,
    );
  });

  it("continues if it is set to adopt existing objects, and later deployments skip the check", async () => {
    await beside("kafka", { lastOutputs: (await run({ stack })).outputs });
    process.env["PULUMI_K8S_UPSERT_EXISTING_OBJECTS"] = "true";
    await beside("kafka");
  });
});
