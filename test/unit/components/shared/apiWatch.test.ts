/** Tests one watch connection against a fake API server with TLS. */
import assert from "node:assert/strict";
import { createInClusterApiClient } from "../../../../components/shared/runtime/apiServer.ts";
import { createTeamObjectsClient } from "../../../../components/teams/job/objects.ts";
import { startTlsApi, type TlsApi, type TlsApiResponse } from "../../../support/fakes/tlsApiServer.ts";

const event = (type: string, object = {}): string => `${JSON.stringify({ type, object })}\n`;

describe("a watch of the API server", () => {
  let api: TlsApi;
  let response: TlsApiResponse;
  let url = "";
  let changes = 0;
  before(async () => {
    api = await startTlsApi((asked) => {
      url = asked.url;
      return response;
    });
  });
  after(() => api.stop());

  const watch = async (answer: TlsApiResponse, seconds = 60, signal = new AbortController().signal) => {
    [response, changes] = [answer, 0];
    const objects = createTeamObjectsClient(createInClusterApiClient(api.env, api.access), "kafka");
    const onChange = () => (changes += 1);
    await objects.watch?.("shop", "kafka-answer", { onChange, seconds, signal, tolerance: 1_000 });
  };

  it("reports its start and every event, and leaves out the request server's own answers", async () => {
    const large = event("MODIFIED", { metadata: { annotations: { note: "x".repeat(100_000) } } });
    await watch({ status: 200, body: event("ADDED") + large + event("DELETED") });
    assert.equal(changes, 4);
    const { pathname, searchParams } = new URL(url, "https://api");
    assert.equal(pathname, "/api/v1/namespaces/shop/configmaps");
    assert.deepEqual(Object.fromEntries(searchParams), {
      labelSelector: "kafka-platform/request=kafka",
      fieldSelector: "metadata.name!=kafka-answer",
      watch: "true",
      resourceVersion: "0",
      timeoutSeconds: "60",
    });
  });

  it("fails with the reason if it is forbidden or expires", async () => {
    await assert.rejects(watch({ status: 403, body: { message: "cannot watch" } }), /answered 403 cannot watch$/);
    await assert.rejects(watch({ status: 502, body: "<html>" }), /answered 502$/);
    assert.equal(changes, 0);
    const gone = event("ERROR", { code: 410, message: "too old" });
    await assert.rejects(watch({ status: 200, body: gone }), /answered 410 too old$/);
  });

  it("fails if the connection breaks off", async () => {
    await assert.rejects(watch({ status: 200, body: "", breaksOff: true }), /aborted|ECONNRESET/);
  });

  it("fails if the connection stays silent for longer than the watch may last", async function () {
    this.timeout(10_000);
    await assert.rejects(watch({ status: 200, body: event("ADDED"), staysOpen: true }, 0), /stopped responding/);
    assert.equal(changes, 2);
  });

  it("ends when it is aborted", async () => {
    await assert.rejects(watch({ status: 200, body: "", staysOpen: true }, 60, AbortSignal.timeout(200)), /abort/);
  });
});
