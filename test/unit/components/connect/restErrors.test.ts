import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { ConnectRestClient, ConnectWorkerException } from "../../../../components/connect/job/rest.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";

/** Returns the error of a request that a worker answers with status 500 and the given message. */
async function requestError(
  message: string,
  request = (api: ConnectRestClient): Promise<void> => api.restart("orders"),
): Promise<unknown> {
  const worker = createServer((_, response) => response.writeHead(500).end(JSON.stringify({ message })));
  await once(worker.listen(0, "127.0.0.1"), "listening");
  try {
    const api = new ConnectRestClient(`http://127.0.0.1:${(worker.address() as AddressInfo).port}`);
    return await request(api).catch((error: unknown) => error);
  } finally {
    worker.close();
  }
}

describe("status 500 from a Connect worker", () => {
  it("is an exception of the worker if the request was carried out", async () => {
    assert.ok((await requestError("Failed to start connector")) instanceof ConnectWorkerException);
  });

  it("is only a transient error if the worker could not reach the leader", async () => {
    const error = await requestError("IO Error trying to forward REST request: Connection refused");
    assert.ok(error instanceof TransientError);
    assert.ok(!(error instanceof ConnectWorkerException));
  });

  it("is withheld if it comes from changing offsets, which the plugin takes part in", async () => {
    const offsets = [{ partition: {}, offset: null }];
    for (const error of [
      await requestError("opensesame", (api) => api.setOffsets("orders", offsets)),
      await requestError("opensesame", (api) => api.forgetOffsets("orders")),
    ])
      assert.match(String(error), /500 the message may contain a secret; to read the message, run: kubectl .* logs -l/);
  });

  it("keeps only the fixed start of a timeout for a connector with secrets", async () => {
    const config = { password: "${secret:/logins/a:password}" };
    const error = await requestError("Request timed out. opensesame", (api) => api.put("orders", config));
    assert.match(String(error), /500 Request timed out$/);
    assert.ok(error instanceof TransientError && !(error instanceof ConnectWorkerException));
  });
});
