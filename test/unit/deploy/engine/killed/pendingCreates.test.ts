import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import {
  describeUnverifiableCreates,
  type ResolvedCreates,
  resolvePendingCreates,
  type StateResource,
  type StateWithPendingOperations,
} from "../../../../../deploy/engine/killed/pendingCreates.ts";
import { createPendingObjectClient } from "../../../../../deploy/engine/killed/pendingObjectClient.ts";

const ROOT: StateResource = { urn: "root", type: "pulumi:pulumi:Stack" };
const LABELS = { environment: "prod" };
const CREATED = { uid: "7", labels: LABELS, managedFields: [{ manager: "pulumi-kubernetes-1" }] };

const object = (apiVersion: string, kind: string, name: string): StateResource => ({
  urn: `urn::${kind}`,
  type: `kubernetes:${apiVersion}:${kind}`,
  custom: true,
  parent: ROOT.urn,
  provider: "provider::1",
  dependencies: [ROOT.urn, "deleted"],
  inputs: { apiVersion, kind, metadata: { name, namespace: "kafka", labels: LABELS } },
});
const creating = (resource: StateResource, ...resources: StateResource[]): StateWithPendingOperations => ({
  resources: [ROOT, ...resources],
  pending_operations: [{ type: "creating", resource }],
});

describe("a Kubernetes object that a killed deployment was creating", () => {
  const connect = object("apps/v1", "Deployment", "connect");
  const writes: string[] = [];
  /** The outputs of an entry that the provider has written. */
  let outputs: Record<string, unknown>;
  let answer: readonly [status: number, metadata?: object];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (request.method !== "GET") writes.push(`${request.method} ${request.url} ${body}`);
      const isDiscovery = request.url?.endsWith("/v1") === true;
      const resources = ["Job", "Deployment"].map((kind) => ({ kind, name: `${kind}s`, namespaced: true }));
      response.writeHead(isDiscovery ? 200 : answer[0], { "content-type": "application/json" });
      response.end(
        JSON.stringify(
          isDiscovery ? { resources } : { apiVersion: "apps/v1", kind: "Deployment", metadata: answer[1] },
        ),
      );
    });
  });
  before(() => once(server.listen(0, "127.0.0.1"), "listening"));
  beforeEach(() => {
    answer = [200, CREATED];
    writes.length = 0;
    outputs = { __inputs: {}, __initialApiVersion: "v1", __fieldManager: "pulumi-kubernetes-2" };
  });
  after(() => {
    server.close().closeAllConnections();
  });

  function resolve(pending: StateResource, ...resources: StateResource[]): Promise<ResolvedCreates> {
    const cluster = {
      server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      "insecure-skip-tls-verify": true,
    };
    const kubeconfig = JSON.stringify({
      apiVersion: "v1",
      clusters: [{ name: "a", cluster }],
      users: [{ name: "a", user: {} }],
      contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
      "current-context": "a",
    });
    const provider = { urn: "provider", id: "1", type: "pulumi:providers:kubernetes", inputs: { kubeconfig } };
    return resolvePendingCreates(
      creating(pending, provider, { ...object("v1", "Namespace", "kafka"), outputs }, ...resources),
      createPendingObjectClient([provider], {}, "."),
    );
  }

  it("is added to the state with its field manager, and without dependencies that are gone", async () => {
    const [adopted] = (await resolve(connect)).adopted;
    assert.deepEqual(
      [adopted?.id, adopted?.dependencies, adopted?.outputs?.["__fieldManager"], adopted?.initErrors?.length],
      ["kafka/connect", [ROOT.urn], "pulumi-kubernetes-1", 1],
    );
  });

  it("is ignored if it is missing, belongs to somebody else, or is already in the state", async () => {
    const nothing = { adopted: [], notes: [] };
    assert.deepEqual(await resolve(connect, { ...connect, id: "kafka/connect" }), nothing);
    for (const other of [{ labels: { environment: "dev" } }, { managedFields: [{ manager: "kubectl" }] }]) {
      answer = [200, { ...CREATED, ...other }];
      assert.deepEqual(await resolve(connect), nothing);
    }
    answer = [404];
    assert.deepEqual(await resolve(connect), nothing);
  });

  it("is not forgotten if the cluster cannot be read", async () => {
    answer = [403];
    await assert.rejects(resolve(connect), /Deployment connect failed \(the API server answers 403/);
  });

  it("keeps running and gets a time to live if it is a Job", async () => {
    assert.deepEqual((await resolve(object("batch/v1", "Job", "drain"))).adopted, []);
    assert.match(
      writes.join("\n"),
      /^PATCH \/apis\/batch\/v1\/namespaces\/kafka\/jobs\/drain .*"ttlSecondsAfterFinished":3600.*$/,
    );
  });

  it("is reported with a command if the provider writes its entries in an unknown layout", async () => {
    for (const other of [{ ...outputs, __layout: 2 }, { __inputs: {} }]) {
      outputs = other;
      const { adopted, notes } = await resolve(connect);
      assert.deepEqual(adopted, []);
      assert.match(notes.join(), /kubectl -n kafka delete deployment connect$/);
    }
  });

  it("is reported with a command if it was to replace another object", async () => {
    const { adopted, notes } = await resolve(connect, { ...connect, id: "kafka/old" });
    assert.deepEqual(adopted, []);
    assert.match(notes.join(), /kubectl -n kafka delete deployment connect$/);
  });
});

describe("another resource that a killed deployment was creating", () => {
  const resource = (type: string, name: string): StateResource => ({ urn: type, type, custom: true, inputs: { name } });

  for (const type of ["aws:iam/role:Role", "kubernetes:helm.sh/v3:Release"]) {
    it(`stays pending until a deployment has created it, if it is a ${type}`, () => {
      const pending = resource(type, "new");
      assert.deepEqual(describeUnverifiableCreates(creating(pending)), [`${type} new`]);
      assert.deepEqual(describeUnverifiableCreates(creating(pending, resource(type, "old"))), [`${type} new`]);
      assert.deepEqual(describeUnverifiableCreates(creating(pending, pending)), []);
    });
  }

  it("needs no care if it exists only in the state", () => {
    assert.deepEqual(describeUnverifiableCreates(creating(resource("random:index/randomId:RandomId", "id"))), []);
  });
});
