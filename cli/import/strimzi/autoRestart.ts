/**
 * Translates Strimzi's `autoRestart`, which each connector opts in to, into settings that apply to all connectors of
 * the workers. The result is advice, because connectors themselves are not imported.
 */
import { getAtPath, isJsonObject } from "../../../components/shared/settings/path.ts";
import type { StrimziResource } from "./resources.ts";

const MIRROR_CONNECTOR_KEYS = ["sourceConnector", "checkpointConnector", "heartbeatConnector"];
const LIMIT_KEYS = ["maxRestarts", "maxBackoffMinutes"];

/** Returns the connector specs of a KafkaConnector or KafkaMirrorMaker2. */
function connectorSpecs({ kind, spec }: StrimziResource): unknown[] {
  if (kind === "KafkaConnector") return [spec];
  const mirrors = kind === "KafkaMirrorMaker2" ? getAtPath(spec, ["mirrors"]) : undefined;
  if (!Array.isArray(mirrors)) return [];
  return mirrors.flatMap((mirror) => MIRROR_CONNECTOR_KEYS.map((key) => getAtPath(mirror, [key]))).filter(isJsonObject);
}

/** In Strimzi, `enabled` defaults to true as soon as `autoRestart` is present. */
function isRestarted(connector: unknown): boolean {
  const autoRestart = getAtPath(connector, ["autoRestart"]);
  return isJsonObject(autoRestart) && autoRestart["enabled"] !== false;
}

/**
 * Returns a function that gives the advice for a resource, as clauses that continue the resource's note.
 * @param resources all resources that are not imported
 */
export function createAutoRestartAdvice(
  resources: readonly StrimziResource[],
): (resource: StrimziResource) => string[] {
  const restartsAnyConnector = resources.some(({ kind, spec }) => kind === "KafkaConnector" && isRestarted(spec));
  return (resource) => {
    const isConnector = resource.kind === "KafkaConnector";
    const connectors = connectorSpecs(resource);
    const restarted = connectors.filter(isRestarted);
    if (restarted.length === 0)
      return isConnector && restartsAnyConnector
        ? ["give it autoRestart: false, because connect.autoRestart would restart it and Strimzi does not"]
        : [];
    const limits = LIMIT_KEYS.filter((key) =>
      restarted.some((connector) => getAtPath(connector, ["autoRestart", key]) !== undefined),
    );
    const scope = restarted.length < connectors.length ? ", which also restarts its connectors that lack it" : "";
    return [
      `for its autoRestart, set ${isConnector ? "connect" : "mirrorMaker"}.autoRestart=true${scope}`,
      ...(limits.length > 0 ? [`the stack has no equivalent of ${limits.join(" and ")}`] : []),
    ];
  };
}
