/**
 * Handles manifests that are rendered without a cluster ID. They get a placeholder, and start scripts that refuse to
 * format storage with it. Kafka accepts any string as an ID, so all such clusters would otherwise share one ID and
 * accept each other's volumes.
 */

import { CLUSTER_ID_CHECK_SCRIPT } from "../../components/brokers/start/startScripts.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../../components/shared/shellTemplate.ts";
import { dataDirectories, KAFKA_NODE_PATHS, NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import type { RenderedManifest } from "./manifests.ts";

export { CLUSTER_ID_PLACEHOLDER } from "./clusterIdPlaceholder.ts";

/** The pattern differs from the placeholder, so that replacing the placeholder in all files leaves the guard intact. */
const PATTERN = "REPLACE-WITH-*";

const placeholderGuardScript = (): string => {
  const { log, metadata } = dataDirectories(KAFKA_NODE_PATHS);
  const values: ShellTemplateValues = { PATTERN, LOG: log, METADATA: metadata };
  return `${CLUSTER_ID_CHECK_SCRIPT}\n${renderShellTemplate("clusterId", values, {}, import.meta.dirname)}`;
};

/** Returns the manifest with a start script that refuses to format new storage while the placeholder is in use. */
export function addClusterIdGuard(manifest: RenderedManifest): RenderedManifest {
  const data = manifest.object["data"] as Readonly<Record<string, string>> | undefined;
  const script = data?.[NODE_CONFIG_FILES.init];
  if (script === undefined) return manifest;
  return {
    ...manifest,
    object: {
      ...manifest.object,
      data: { ...data, [NODE_CONFIG_FILES.init]: script.replace(CLUSTER_ID_CHECK_SCRIPT, placeholderGuardScript) },
    },
  };
}

/** Checks whether the rendered Kafka nodes still need a cluster ID before they can start. */
export const lacksClusterId = (rendered: readonly RenderedManifest[]): boolean =>
  rendered.some(({ object }) => JSON.stringify(object).includes(PATTERN));
