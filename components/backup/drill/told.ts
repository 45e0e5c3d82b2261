/** When a restore of each topic was last proven, in a ConfigMap: the exporter reads it, and so can people. */

import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { type ApiServer, accepted } from "../../shared/runtime/apiServer.ts";

/** @param configMap gets a key a topic */
export async function tellProven(
  api: ApiServer,
  configMap: string,
  topic: string,
  at: Date,
  retry: RetryOptions,
): Promise<void> {
  const what = `ConfigMap ${configMap}`;
  const place = { api: "api/v1", plural: "configmaps", name: configMap };
  await retryUntil(what, retry, async () =>
    accepted(await api.send("PATCH", place, { data: { [topic]: at.toISOString() } }), what),
  );
}
