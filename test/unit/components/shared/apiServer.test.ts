/** Tests the API client of the agent's Jobs, against a fake API server over real TLS. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createVolumeClaimClient } from "../../../../components/rollout/job/volumes/kubernetes.ts";
import {
  bodyOrUndefined,
  createInClusterApiClient,
  responseBodyOrThrow,
} from "../../../../components/shared/runtime/apiServer.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import {
  startTlsApi,
  type TlsApi,
  type TlsApiRequest,
  type TlsApiResponse,
} from "../../../support/fakes/tlsApiServer.ts";

const CLAIM = { api: "api/v1", plural: "persistentvolumeclaims", name: "data-kafka-0" };
const CLAIM_URL = "/api/v1/namespaces/kafka/persistentvolumeclaims/data-kafka-0";

describe("the agent's Kubernetes API client", () => {
  let api: TlsApi;
  let asked: TlsApiRequest[];
  let answer: TlsApiResponse;
  before(async () => {
    api = await startTlsApi((one) => {
      asked.push(one);
      return answer;
    });
  });
  after(() => api.stop());
  beforeEach(() => {
    asked = [];
    answer = { status: 200, body: {} };
  });
  const own = () => createInClusterApiClient(api.env, api.access);

  it("returns no items for an empty list of metadata, which the API server sends as null", async () => {
    answer = { status: 200, body: { kind: "PartialObjectMetadataList", items: null } };
    const { body } = await own().send<{ items: unknown }>("GET", { api: "api/v1", plural: "pods", metadataOnly: true });
    assert.deepEqual(body.items, []);
  });

  it("sends the pod's current token, and addresses objects in the pod's namespace", async () => {
    const { send } = own();
    await send("GET", CLAIM);
    writeFileSync(join(api.access, "token"), "renewed\n");
    await send("POST", { api: "apis/x/v1", plural: "things", name: "a/b", subresource: "part" }, { of: "it" });
    assert.deepEqual(asked, [
      { method: "GET", url: CLAIM_URL, authorization: "Bearer short-lived", contentType: undefined, body: "" },
      {
        method: "POST",
        url: "/apis/x/v1/namespaces/kafka/things/a%2Fb/part",
        authorization: "Bearer renewed",
        contentType: "application/json",
        body: '{"of":"it"}',
      },
    ]);
  });

  it("treats a missing permission as temporary only if the API server has just been unreachable", async () => {
    const env = { ...api.env };
    const { send } = createInClusterApiClient(env, api.access);
    answer = { status: 403, body: {} };
    assert.equal((await send("GET", CLAIM)).code, 403);
    const stopped = await startTlsApi(() => answer);
    await stopped.stop();
    Object.assign(env, stopped.env);
    await assert.rejects(send("GET", CLAIM), /ECONNREFUSED/);
    Object.assign(env, api.env);
    await assert.rejects(send("GET", CLAIM), TransientError);
  });

  it("rejects a server certificate that the cluster's CA has not signed, before it sends the token", async () => {
    const otherCluster = await startTlsApi(() => answer);
    try {
      const { send } = createInClusterApiClient(api.env, otherCluster.access);
      await assert.rejects(send("GET", CLAIM), /^Error: the API server: .*certificate/);
      assert.deepEqual(asked, []);
    } finally {
      await otherCluster.stop();
    }
  });

  it("rejects a server certificate that does not match the API server's host name", async () => {
    const { send } = createInClusterApiClient({ ...api.env, KUBERNETES_SERVICE_HOST: "localhost" }, api.access);
    await assert.rejects(send("GET", CLAIM), /^Error: the API server: .*altnames/);
    assert.deepEqual(asked, []);
  });

  it("distinguishes transient from permanent errors, and includes the API server's message", async () => {
    for (const [status, passes] of [
      [403, false],
      [404, false],
      [409, true],
      [429, true],
      [500, true],
    ] as const) {
      answer = { status, body: { message: "because" } };
      const refused = await own().send("GET", CLAIM);
      assert.throws(
        () => responseBodyOrThrow(refused, "claim a"),
        (error: Error) => {
          assert.equal(error.message, `claim a: the API server answered ${status} because`);
          assert.equal(error instanceof TransientError, passes, String(status));
          return true;
        },
      );
      if (status === 404) assert.equal(bodyOrUndefined(refused, "claim a"), undefined);
      else assert.throws(() => bodyOrUndefined(refused, "claim a"), /because/);
    }
    answer = { status: 200, body: "<html>" };
    await assert.rejects(own().send("GET", CLAIM), TransientError);
  });

  it("treats a truncated response as a transient error", async () => {
    answer = { status: 200, body: {}, breaksOff: true };
    await assert.rejects(own().send("GET", CLAIM), TransientError);
  });

  it("reads claims, and expands them with a patch of only the storage request", async () => {
    answer = { status: 200, body: { status: { phase: "Bound" } } };
    const claims = createVolumeClaimClient(own());
    assert.deepEqual(await claims.read("data-kafka-0"), { status: { phase: "Bound" } });
    await claims.grow("data-kafka-0", "2Gi");
    const [, patch] = asked;
    assert.deepEqual(
      [patch?.method, patch?.url, patch?.contentType],
      ["PATCH", CLAIM_URL, "application/merge-patch+json"],
    );
    assert.deepEqual(JSON.parse(patch?.body ?? ""), { spec: { resources: { requests: { storage: "2Gi" } } } });
    answer = { status: 404, body: {} };
    assert.equal(await claims.read("data-kafka-0"), undefined);
  });
});
