/** Tests that a deployment is rejected before it touches existing objects that belong to someone else. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import { platformPodSelector } from "../../../../components/shared/labels.ts";
import { formatProblem, SettingsError } from "../../../../components/shared/settings/problem.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import {
  assertNoForeignObjects,
  findOwnersInCluster,
  type KubernetesObjectRef,
  type ObjectOwnership,
  type OwnerLookup,
} from "../../../../stacks/state/foreignObjects.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const settings = (input: SettingsInput) => loadTestSettings({ security: { mode: "scram" }, ...input }).settings;
const shop = (create?: boolean, more: SettingsInput = {}): SettingsInput => ({
  clients: { namespaces: { shop: create === undefined ? {} : { create } } },
  users: { items: { orders: { namespaces: ["shop"] } } },
  ...more,
});
const OURS: ObjectOwnership = { labels: platformPodSelector({}), platforms: [] };
const of = (...platforms: string[]): ObjectOwnership => ({ ...OURS, platforms });

/** Returns the errors for a cluster that contains these objects, which are keyed by `Kind namespace/name`. */
async function problems(there: Readonly<Record<string, ObjectOwnership>>, next: SettingsInput, before?: SettingsInput) {
  const asked: string[] = [];
  const find: OwnerLookup = (_, objects) => {
    const names = objects.map(
      ({ kind, namespace, name }) => `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`,
    );
    asked.push(...names);
    return Promise.resolve(names.map((name) => there[name]));
  };
  const last = before ? { applied: flattenAppliedSettings(settings(before)) } : {};
  const text = await assertNoForeignObjects(last, settings(next), find).then(
    () => "",
    (error: unknown) =>
      error instanceof SettingsError ? [...error.problems.map(formatProblem), error.message].join("\n") : String(error),
  );
  return { text, asked };
}

describe("the check for existing objects", () => {
  it("refuses a Service name that another Kafka already uses in an existing namespace", async () => {
    const stack: SettingsInput = { namespace: { name: "shared", create: false }, security: { mode: "scram-tls" } };
    const foreign: ObjectOwnership = { labels: { app: "kafka" }, platforms: [] };
    const { text, asked } = await problems({ "Service shared/kafka": foreign }, stack);
    assert.match(text, /names\.bootstrap: found a Service kafka in shared that somebody else created/);
    assert.deepEqual(
      asked.filter((name) => /^Secret shared\/.*-(ca|tls)$/.test(name)),
      [],
    );
    assert.equal((await problems({ "Service shared/kafka": OURS }, stack)).text, "");
  });

  it("refuses a Namespace, ConfigMap or ClusterRoleBinding that belongs to another platform", async () => {
    const zones = { rackAwareness: { enabled: true } } satisfies SettingsInput;
    for (const [name, says] of [
      [
        "Namespace shop",
        /clients\.namespaces\.shop\.create: found a Namespace shop of the platform in namespace other.*create=false/,
      ],
      [
        "ConfigMap shop/kafka-client",
        /names\.client: found a ConfigMap kafka-client in shop of the platform in namespace other/,
      ],
      [
        "ClusterRoleBinding kafka-kafka-zone",
        /names\.brokers: found a ClusterRoleBinding kafka-kafka-zone of the platform in/,
      ],
    ] as const) {
      const { text, asked } = await problems({ [name]: of("other") }, shop(true, zones));
      assert.match(text, says, asked.join("\n"));
    }
  });

  it("adopts the stack's namespace with a warning if it is empty, as during a recovery", async () => {
    const find: OwnerLookup = (_, objects) =>
      Promise.resolve(
        objects.map(({ name }) => (name === "kafka" ? { labels: {}, platforms: [], isEmpty: true } : undefined)),
      );
    const [warning, ...more] = await assertNoForeignObjects({}, settings(shop(true)), find);
    assert.deepEqual([warning?.severity, warning?.remedy, more], ["warning", "set namespace.create=false", []]);
    assert.match(warning?.message ?? "", /takes over the empty namespace kafka, and deletes it/);
  });

  it("refuses objects that were created manually", async () => {
    const byHand: ObjectOwnership = { labels: { team: "shop" }, platforms: [] };
    for (const name of ["Namespace shop", "Namespace kafka", "Secret shop/kafka-client-orders"])
      assert.match(
        (await problems({ [name]: byHand }, shop(true))).text,
        /made-by-others.*somebody else created/,
        name,
      );
  });

  it("accepts objects from an interrupted deployment, and a namespace with create=false", async () => {
    const own = {
      "Namespace shop": of("kafka"),
      "Namespace kafka": of("kafka"),
      "ConfigMap shop/kafka-client": of("kafka"),
    };
    assert.equal((await problems(own, shop(true))).text, "");
    const { text, asked } = await problems({ "Namespace shop": of("other") }, shop(false));
    assert.equal(text, "");
    assert.ok(!asked.includes("Namespace shop"));
  });

  it("looks up only the objects that the deployment adds", async () => {
    assert.deepEqual((await problems({}, shop(true), shop(true))).asked, []);
    assert.deepEqual((await problems({}, { ...shop(true), kafka: { heap: "1g" } }, shop(true))).asked, []);
    const more = {
      ...shop(true),
      users: { items: { orders: { namespaces: ["shop"] }, bills: { namespaces: ["shop"] } } },
    };
    assert.deepEqual((await problems({}, more, shop(true))).asked, ["Secret shop/kafka-client-bills"]);
  });

  it("refuses to delete a namespace in which another platform has clients", async () => {
    const without = { clients: { namespaces: { bills: {} } } };
    const there = (found: ObjectOwnership) => problems({ "Namespace shop": found }, without, shop(true));
    assert.match(
      (await there(of("kafka", "other"))).text,
      /clients\.namespaces\.shop: found no entry[^]*deletes it, but the platform in namespace other/,
    );
    assert.equal((await there(of("kafka"))).text, "");
    // A namespace that the stack did not create is not deleted, so there is no problem.
    assert.equal((await problems({ "Namespace shop": of("other") }, without, shop())).text, "");
  });

  it("passes if PULUMI_K8S_UPSERT_EXISTING_OBJECTS is set, and only warns if the API server is unreachable", async () => {
    process.env["PULUMI_K8S_UPSERT_EXISTING_OBJECTS"] = "true";
    try {
      assert.equal((await problems({ "Namespace shop": of("other") }, shop(true))).text, "");
    } finally {
      delete process.env["PULUMI_K8S_UPSERT_EXISTING_OBJECTS"];
    }
    const deaf: OwnerLookup = () => Promise.reject(new Error("connect ECONNREFUSED"));
    const last = { applied: flattenAppliedSettings(settings(shop())) };
    const [warning] = await assertNoForeignObjects(last, settings(shop(true)), deaf);
    assert.match(warning?.message ?? "", /ECONNREFUSED/);
  });

  it("warns about a failed lookup on a first deployment, unless the volume lookup has already warned", async () => {
    const failing: OwnerLookup = () => Promise.reject(new Error("the API server answers 500"));
    const [warning] = await assertNoForeignObjects({}, settings(shop(true)), failing, true);
    assert.match(warning?.message ?? "", /answers 500/);
    assert.deepEqual(await assertNoForeignObjects({}, settings(shop(true)), failing, false), []);
  });
});

describe("the lookup of existing objects", () => {
  const secrets = Array.from({ length: 30 }, (_, index) => ({ kind: "Secret", namespace: "shop", name: `s-${index}` }));
  let folder: string;
  let server: Server;
  let asked: string[];
  let find: (objects: readonly KubernetesObjectRef[]) => ReturnType<OwnerLookup>;
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-owners-"));
    asked = [];
    server = createServer(({ url = "" }, response) => {
      asked.push(url);
      response.writeHead(404, { "content-type": "application/json" }).end(JSON.stringify({ kind: "Status" }));
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const credential = {
      apiVersion: "client.authentication.k8s.io/v1",
      kind: "ExecCredential",
      status: { token: "t" },
    };
    const exec = { command: "sh", args: ["-c", `echo run >> '${folder}/runs'; echo '${JSON.stringify(credential)}'`] };
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "c", cluster: { server: address, "insecure-skip-tls-verify": true } }],
      users: [{ name: "u", user: { exec } }],
      contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
      "current-context": "x",
    });
    find = (objects) =>
      findOwnersInCluster({ ...settings(shop()), kubernetes: { kubeconfig, context: null } }, objects);
  });
  afterEach(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });

  it("runs the kubeconfig's credential plugin only once for many objects", async () => {
    assert.equal((await find(secrets)).length, 30);
    assert.equal(asked.length, 30);
    assert.equal(readFileSync(join(folder, "runs"), "utf8"), "run\n");
  });

  it("skips the objects in a namespace that does not exist", async () => {
    assert.equal((await find([{ kind: "Namespace", namespace: "", name: "shop" }, ...secrets])).length, 31);
    assert.deepEqual(asked, ["/api/v1/namespaces/shop"]);
  });
});
