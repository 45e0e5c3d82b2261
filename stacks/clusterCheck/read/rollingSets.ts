/**
 * Finds the StatefulSets of releases up to 0.5.0 whose pod template admission would change. The provider sends a patch of
 * the field managers before each update. That patch passes admission while the strategy is still `RollingUpdate`.
 */
import { isDeepStrictEqual } from "node:util";
import { NODE_UPDATE_STRATEGY } from "../../../components/shared/statefulSets.ts";
import { DRY_RUN } from "./dryRun.ts";
import type { ApiClient } from "./requests.ts";

export async function readRewrittenSets(
  { apps, ignoreStatus }: ApiClient,
  namespace: string,
  names: readonly string[],
): Promise<string[]> {
  const isRewritten = async (name: string): Promise<boolean> => {
    const running = await apps.readNamespacedStatefulSet({ namespace, name }).catch(ignoreStatus(404));
    if (running === undefined || running.spec?.updateStrategy?.type === NODE_UPDATE_STRATEGY.type) return false;
    const admitted = await apps.patchNamespacedStatefulSet({ namespace, name, body: [], ...DRY_RUN });
    return !isDeepStrictEqual(admitted.spec?.template, running.spec?.template);
  };
  const results = await Promise.all(names.map(isRewritten));
  return names.filter((_, index) => results[index]);
}
