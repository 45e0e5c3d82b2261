/** What a namespace still has of a stack that was taken down. The provider can read only what is there, so the API server is asked here. */
import type { Settings } from "../../components/settings.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { lazyClient } from "../apiServer/lazyClient.ts";

export interface Remains {
  /** What the Secret beside the volumes says; undefined where there is none. */
  readonly drawn?: DrawnValues | undefined;
  /** Names of all claims in the namespace. */
  readonly claims: readonly string[];
}

export type Look = (settings: Pick<Settings, "kubernetes" | "namespace">, secret: string) => Promise<Remains>;

/** @throws Error where the API server gives no answer */
export const lookInCluster: Look = async ({ kubernetes, namespace: { name: namespace } }, secret) => {
  const { core, ignoring } = await lazyClient(kubernetes);
  // Whoever may see nothing in a namespace may put no stack there either: it is still to be made, and its permissions with it.
  const read = core.readNamespacedSecret({ namespace, name: secret }).catch(ignoring(404));
  const [seen, list] = await Promise.all([
    read.then((found) => ({ found }), ignoring(403)),
    core.listNamespacedPersistentVolumeClaim({ namespace }).catch(ignoring(403, 404)),
  ]);
  const claims = (list?.items ?? []).map(({ metadata }) => metadata?.name ?? "");
  // Such as with the role `view`: what is not seen may be there.
  if (seen === undefined && claims.length > 0) throw new Error(`no right to read Secret ${secret}`);
  if (seen?.found === undefined) return { claims };
  const drawn = Object.entries(seen.found.data ?? {}).map(([key, value]) => [
    key,
    Buffer.from(value, "base64").toString(),
  ]);
  return { drawn: Object.fromEntries(drawn) as DrawnValues, claims };
};
