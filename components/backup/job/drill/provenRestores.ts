/** Records each topic's last proven restore in a ConfigMap, where the exporter and operators can read it. */

import { type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";

/** @param configMap the name of the ConfigMap, which has one key per topic */
export async function recordSuccessfulDrill(
  api: ApiServerClient,
  configMap: string,
  topic: string,
  at: Date,
  retry: RetryOptions,
): Promise<void> {
  const what = `ConfigMap ${configMap}`;
  const resource = { api: "api/v1", plural: "configmaps", name: configMap };
  await retryUntilDeadline(what, retry, async () =>
    responseBodyOrThrow(await api.send("PATCH", resource, { data: { [topic]: at.toISOString() } }), what),
  );
}
