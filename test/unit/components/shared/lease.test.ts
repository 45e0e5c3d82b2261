/** Tests the Lease that lets only one Job move replicas or stop pods, against an in-memory API server. */
import assert from "node:assert/strict";
import type { ApiServerClient, ApiServerResponse } from "../../../../components/shared/runtime/apiServer.ts";
import {
  createOperationsLease,
  guardedByLease,
  LeaseHeldError,
  LeaseLostError,
  NO_LEASE,
  type OperationsLease,
  openLease,
  runWithLease,
} from "../../../../components/shared/runtime/lease.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

interface StoredLease {
  readonly metadata: { readonly resourceVersion?: string; readonly ownerReferences: readonly { uid: string }[] };
  readonly spec: { readonly holderIdentity?: string | null; readonly renewTime: string };
}

const ACCOUNT = { code: 200, body: { metadata: { uid: "uid-of-the-account" } } };

class LeaseServer {
  stored: StoredLease | undefined;
  isDown = false;
  #version = 0;

  readonly api: ApiServerClient = {
    namespace: "kafka",
    send: <T>(method: string, { plural }: { plural: string }, body?: unknown) =>
      Promise.resolve(
        (plural === "leases" ? this.#answer(method, body as StoredLease) : ACCOUNT) as ApiServerResponse<T>,
      ),
  };

  /** Makes the last renewal older. */
  age(seconds: number): void {
    assert.ok(this.stored);
    const { metadata, spec } = this.stored;
    const renewTime = new Date(Date.parse(spec.renewTime) - seconds * 1000).toISOString().replace("Z", "000Z");
    this.stored = { metadata, spec: { ...spec, renewTime } };
  }

  #answer(method: string, body: StoredLease): ApiServerResponse<object> {
    const { stored } = this;
    if (this.isDown) return { code: 503, body: {} };
    if (stored === undefined && method !== "POST") return { code: 404, body: {} };
    if (method === "GET") return { code: 200, body: stored ?? {} };
    const { resourceVersion = stored?.metadata.resourceVersion } = body.metadata;
    if (stored && (method === "POST" || resourceVersion !== stored.metadata.resourceVersion))
      return { code: 409, body: {} };
    if (stored && "ownerReferences" in body.metadata)
      return { code: 403, body: { message: "cannot set an ownerRef on a resource you can't delete" } };
    const spec = { ...stored?.spec, ...body.spec };
    if (!/\.\d{6}Z$/.test(spec.renewTime)) return { code: 400, body: { message: "expected a MicroTime" } };
    this.stored = {
      metadata: { ...stored?.metadata, ...body.metadata, resourceVersion: String(++this.#version) },
      spec,
    };
    return { code: 200, body: this.stored };
  }
}

describe("the Lease kafka-operations", () => {
  let server: LeaseServer;
  let leases: OperationsLease[];
  beforeEach(() => {
    [server, leases] = [new LeaseServer(), []];
  });
  afterEach(() => Promise.all(leases.map((lease) => lease.release())));

  function leaseOf(name: string, takesOver = false, renewEveryMs = 5_000): OperationsLease {
    const lease = createOperationsLease(server.api, { name, uid: `uid-${name}` }, { takesOver, renewEveryMs });
    leases.push(lease);
    return lease;
  }
  const holder = () => server.stored?.spec.holderIdentity;

  it("is created by the first Job, and another Job gets it only after its release", async () => {
    const [first, second] = [leaseOf("first"), leaseOf("second")];
    await first.confirm();
    await assert.rejects(second.confirm(), /Job first is changing the cluster/);
    await second.release();
    assert.equal(holder(), "first");
    await first.release();
    await second.confirm();
    assert.deepEqual(
      [holder(), server.stored?.metadata.ownerReferences.map(({ uid }) => uid)],
      ["second", ["uid-of-the-account"]],
    );
  });

  it("is taken over by a deployment, and its previous holder never takes it again", async () => {
    const [rebalance, deployment] = [leaseOf("rebalance"), leaseOf("deployment", true)];
    await rebalance.confirm();
    await deployment.confirm();
    await assert.rejects(rebalance.confirm(), /Job deployment has taken over/);
    await rebalance.release();
    assert.equal(holder(), "deployment");
    await deployment.release();
    await assert.rejects(rebalance.confirm(), LeaseLostError);
  });

  it("is lost even by a deployment, and even if the other Job has already finished", async () => {
    const [older, newer] = [leaseOf("older", true), leaseOf("newer", true)];
    await older.confirm();
    await newer.confirm();
    await newer.release();
    await assert.rejects(older.confirm(), LeaseLostError);
  });

  it("is created again by its holder if Kubernetes deletes it, unless another Job was faster", async () => {
    const lease = leaseOf("job");
    await lease.confirm();
    server.stored = undefined;
    await lease.confirm();
    assert.equal(holder(), "job");
    server.stored = undefined;
    await leaseOf("other").confirm();
    await assert.rejects(lease.confirm(), LeaseLostError);
  });

  it("expires a minute after its last renewal", async () => {
    const [running, waiting] = [leaseOf("running"), leaseOf("waiting")];
    await running.confirm();
    server.age(50);
    await running.confirm();
    server.age(50);
    await assert.rejects(waiting.confirm(), LeaseHeldError);
    server.age(11);
    await waiting.confirm();
  });

  it("goes to only one of two Jobs that ask at the same moment, whether or not it exists", async () => {
    for (const round of ["create", "update"]) {
      const rivals = [leaseOf(`a-${round}`), leaseOf(`b-${round}`)];
      const results = await Promise.allSettled(rivals.map((lease) => lease.confirm()));
      const errors = results.flatMap((result): unknown[] => (result.status === "rejected" ? [result.reason] : []));
      assert.deepEqual(
        errors.map((error) => error instanceof TransientError),
        [true],
      );
      await Promise.all(rivals.map((lease) => lease.release()));
    }
  });

  it("is not confirmed while it cannot be read, but is not lost either", async () => {
    const lease = leaseOf("job");
    await lease.confirm();
    server.isDown = true;
    await assert.rejects(lease.confirm(), TransientError);
    server.isDown = false;
    await lease.confirm();
  });

  it("can be reserved for the next Job of a deployment", async () => {
    const drain = leaseOf("drain", true);
    await drain.confirm();
    await drain.release(600_000);
    await drain.release();
    server.age(590);
    await assert.rejects(leaseOf("rebalance").confirm(), LeaseHeldError);
    server.age(11);
    await leaseOf("rebalance").confirm();
  });

  it("ends a Job that is only waiting as soon as the Lease is lost or the pod is stopped", async () => {
    const forever = () => new Promise<never>(() => undefined);
    const [first, second, stop] = [leaseOf("first", false, 10), leaseOf("second", true), new AbortController()];
    await first.confirm();
    await second.confirm();
    await assert.rejects(runWithLease(first, stop.signal, forever), LeaseLostError);
    const running = runWithLease(second, stop.signal, forever);
    stop.abort();
    await assert.rejects(running, /the pod was stopped/);
    assert.equal(holder(), null);
  });

  it("guards the requests that change the cluster, but not those that read it", async () => {
    const fake = fakeBrokers(3, {});
    await leaseOf("other").confirm();
    const cluster = guardedByLease(fake.cluster, leaseOf("job"));
    await cluster.call("any", "Metadata", [], false, false);
    await assert.rejects(cluster.call("controller", "UnregisterBroker", 2), LeaseHeldError);
    await assert.rejects(cluster.call("controller", "ElectLeaders", [], 1_000), LeaseHeldError);
    assert.deepEqual(fake.calls, ["Metadata"]);
  });

  it("is used only by a pod that knows its Job, and such a pod takes it from nobody", async () => {
    assert.equal(openLease(server.api, {}), NO_LEASE);
    await leaseOf("other").confirm();
    await assert.rejects(openLease(server.api, { JOB_NAME: "job", JOB_UID: "1" }).confirm(), LeaseHeldError);
  });
});
