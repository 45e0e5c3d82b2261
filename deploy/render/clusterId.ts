/**
 * The cluster id of a rendering without one: a placeholder, and start scripts that begin nothing under it. Kafka itself takes any
 * text for an id; then all clusters made so would have the same, and would take each other's volumes for their own.
 */

import { ID_IS_SET } from "../../components/brokers/start/startScripts.ts";
import { shellText, type Values } from "../../components/shared/shellText.ts";
import { dataDirectories, FILES, NODE_PATHS } from "../../kafka/paths.ts";
import type { Manifest } from "./manifests.ts";

/** What stands where a stack's own cluster id belongs. */
export const CLUSTER_ID = "REPLACE-WITH-CLUSTER-ID";

/** Not the whole placeholder: whoever puts an id in its place in all files must not put it here. */
const PATTERN = "REPLACE-WITH-*";

const guard = (): string => {
  const { log, metadata } = dataDirectories(NODE_PATHS);
  const values: Values = { PATTERN, LOG: log, METADATA: metadata };
  return `${ID_IS_SET}\n${shellText("clusterId", values, {}, import.meta.dirname)}`;
};

/** The manifest, with a start script that refuses new storage under the placeholder. */
export function refusingPlaceholder(manifest: Manifest): Manifest {
  const data = manifest.object["data"] as Readonly<Record<string, string>> | undefined;
  const script = data?.[FILES.init];
  if (script === undefined) return manifest;
  return {
    ...manifest,
    object: { ...manifest.object, data: { ...data, [FILES.init]: script.replace(ID_IS_SET, guard) } },
  };
}

/** Whether nodes of this rendering wait for an id. */
export const lacksClusterId = (rendered: readonly Manifest[]): boolean =>
  rendered.some(({ object }) => JSON.stringify(object).includes(PATTERN));
