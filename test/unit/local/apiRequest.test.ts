/** Tests the requests to the API server of a local cluster against a fake server. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  applyClusterObject,
  callEmbeddedApiServer,
  deleteClusterObject,
  listClusterObjects,
} from "../../../local/cluster/api.ts";
import { callClusterApi } from "../../../local/containerApi.ts";
import { EMBEDDED_NETWORK, type EmbeddedClusterPaths, embeddedClusterPaths } from "../../../local/layout.ts";
import { startTlsApi, type TlsApi, type TlsApiRequest, type TlsApiResponse } from "../../support/fakes/tlsApiServer.ts";

describe("requests to a local cluster", () => {
  const realAddress = EMBEDDED_NETWORK.api;
  let api: TlsApi;
  let paths: EmbeddedClusterPaths;
  let requests: TlsApiRequest[];
  let response: TlsApiResponse;

  beforeEach(async () => {
    requests = [];
    response = { status: 200, body: { items: [{ metadata: { name: "a" } }] } };
    api = await startTlsApi((request) => {
      requests.push(request);
      return response;
    });
    Object.assign(EMBEDDED_NETWORK, { api: `https://127.0.0.1:${api.env["KUBERNETES_SERVICE_PORT"]}` });
    paths = embeddedClusterPaths(api.access);
    mkdirSync(paths.pki, { recursive: true });
    writeFileSync(join(paths.pki, "ca.crt"), readFileSync(join(api.access, "ca.crt")));
    writeFileSync(join(paths.pki, "tokens.csv"), "admin-token,admin,admin\n");
  });
  afterEach(async () => {
    Object.assign(EMBEDDED_NETWORK, { api: realAddress });
    await api.stop();
  });

  it("list and apply objects with the embedded cluster's token", async () => {
    assert.deepEqual(await listClusterObjects(paths, "/api/v1/nodes"), [{ metadata: { name: "a" } }]);
    await applyClusterObject(paths, "/api/v1/nodes/a", { kind: "Node" });
    assert.equal(requests[0]?.method, "GET");
    assert.deepEqual(requests[1], {
      method: "PATCH",
      url: "/api/v1/nodes/a?fieldManager=kafka-platform-local&force=true",
      authorization: "Bearer admin-token",
      contentType: "application/apply-patch+yaml",
      body: '{"kind":"Node"}',
    });
  });

  it("use the token of a kubeconfig", async () => {
    const ca = readFileSync(join(paths.pki, "ca.crt"), "base64");
    const clusters = [{ name: "c", cluster: { server: EMBEDDED_NETWORK.api, "certificate-authority-data": ca } }];
    writeFileSync(paths.kubeconfig, JSON.stringify({ clusters, users: [{ name: "c", user: { token: "other" } }] }));
    await callClusterApi(paths.kubeconfig, "/readyz");
    assert.equal(requests[0]?.authorization, "Bearer other");
  });

  it("accept status 404 only for a deletion", async () => {
    response = { status: 404, body: "gone" };
    await deleteClusterObject(paths, "/api/v1/nodes/a");
    assert.equal(`${requests[0]?.method} ${requests[0]?.url}`, "DELETE /api/v1/nodes/a?gracePeriodSeconds=0");
    await assert.rejects(listClusterObjects(paths, "/api/v1/nodes"), /GET \/api\/v1\/nodes returned 404: gone$/);
    response = { status: 403, body: "forbidden" };
    await assert.rejects(deleteClusterObject(paths, "/api/v1/nodes/a"), /returned 403: forbidden$/);
  });

  it("fail if the response does not end in time", async () => {
    response = { status: 200, body: "o", staysOpen: true };
    await assert.rejects(
      callEmbeddedApiServer(paths, "/readyz", { timeoutMs: 300 }),
      /GET \/readyz got no response within 0.3 s$/,
    );
  });
});
