/**
 * Adds a listener for programs on the machine that runs the local cluster. Kafka clients connect to the addresses that
 * brokers advertise, which normally only pods can resolve. This listener advertises localhost, and `kubectl
 * port-forward` connects that to the broker.
 */

import { isSeq } from "yaml";
import { type ExternalAccessSettings, externalBrokerPort } from "../../components/externalAccess/listener.ts";
import { getAtPath, isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";
import { type BrokerPodsView, listBrokerPods, poolBrokerIds } from "../../kafka/brokers/ids.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { buildSettingsLayers } from "../../stacks/settings/layers.ts";
import { mergeSettingsLayers } from "../../stacks/settings/merge.ts";
import { LOCAL_CLUSTER_OVERRIDE } from "../../stacks/settings/rules/allowUnsafe.ts";

const HOST = "localhost";
const EXTERNAL_ACCESS_KEY = "kafka-platform:externalAccess";
/** Kubernetes never assigns the first 86 node ports automatically. */
const FIRST_PORT = 30_000;
/** This is more than the number of brokers that a pool runs on one machine. */
const PORTS_PER_POOL = 10;

/**
 * Returns the `externalAccess` settings of the localhost listener.
 * @param first the port of broker 0
 */
export const localhostListenerSettings = (first: number) =>
  ({ enabled: true, type: "nodePort", hostTemplate: HOST, nodePorts: { first } }) as const;

/**
 * Adds the localhost listener to a working copy if the stack is new or already had it. Adding it to a running stack
 * would restart the brokers.
 * @param stackFile the stack file's settings. If they configure more of external access than the first port, nothing is added.
 * @param previous the previous working copy, which is empty for a new stack
 * @param others the working copies of the other stacks on the cluster, whose ports must not be reused
 */
export function addLocalhostListener(
  text: string,
  stackFile: JsonObject,
  previous: string,
  others: readonly string[],
): string {
  const settings = mergeSettingsLayers(buildSettingsLayers(stackFile));
  const externalAccess = stackFile["externalAccess"];
  const chosenPort = getAtPath(stackFile, ["externalAccess", "nodePorts", "first"]);
  const isPortChosen = typeof chosenPort === "number";
  const hasExternalAccess = isJsonObject(externalAccess) && Object.keys(externalAccess).length > (isPortChosen ? 1 : 0);
  const first = previous === "" ? findFreePort(text, others) : readFirstPort(previous);
  if (hasExternalAccess || getAtPath(settings, ["externalAccess", "enabled"]) === true || first === undefined)
    return text;
  const copy = parsePulumiYaml(text);
  if (copy.hasIn(["config", "externalAccess"])) copy.deleteIn(["config", "externalAccess"]);
  copy.setIn(
    ["config", EXTERNAL_ACCESS_KEY],
    copy.createNode(localhostListenerSettings(isPortChosen ? chosenPort : first)),
  );
  const allowed = ["allowUnsafe", "kafka-platform:allowUnsafe"].find((key) => isSeq(copy.getIn(["config", key])));
  if (allowed === undefined) {
    // A list in the stack file replaces the preset's list, so the preset's entries are copied.
    const presetOverrides = getAtPath(settings, ["allowUnsafe"]) as readonly unknown[];
    copy.setIn(["config", "kafka-platform:allowUnsafe"], copy.createNode([...presetOverrides, LOCAL_CLUSTER_OVERRIDE]));
  } else copy.addIn(["config", allowed], copy.createNode(LOCAL_CLUSTER_OVERRIDE));
  return copy.toString();
}

const readConfig = (workingCopy: string): JsonObject =>
  (parsePulumiYaml(workingCopy).toJS() as { readonly config?: JsonObject } | null)?.config ?? {};

/** Returns the first port of a working copy's localhost listener, or undefined if it has no such listener. */
function readFirstPort(workingCopy: string): number | undefined {
  const config = readConfig(workingCopy);
  const port = getAtPath(config, [EXTERNAL_ACCESS_KEY, "nodePorts", "first"]);
  return getAtPath(config, [EXTERNAL_ACCESS_KEY, "hostTemplate"]) === HOST && typeof port === "number"
    ? port
    : undefined;
}

/** Returns the broker ids for which a working copy needs ports. Its settings have not been validated yet. */
function listReservedIds(workingCopy: string): number[] {
  const config = readConfig(workingCopy);
  const pools = getAtPath(config["kafka-platform:kafka"] ?? config["kafka"], ["pools"]);
  const firstIds = Object.values(isJsonObject(pools) ? pools : {}).map((pool) => getAtPath(pool, ["firstId"]));
  return [0, ...firstIds.filter((id) => typeof id === "number")].flatMap((firstId) =>
    poolBrokerIds({ firstId, replicas: PORTS_PER_POOL }),
  );
}

function findFreePort(workingCopy: string, others: readonly string[]): number {
  const taken = others.flatMap((other) => {
    const first = readFirstPort(other);
    return first === undefined ? [] : listReservedIds(other).map((id) => first + id);
  });
  const ids = listReservedIds(workingCopy);
  const isTaken = (first: number): boolean => ids.some((id) => taken.includes(first + id));
  let port = FIRST_PORT;
  while (isTaken(port)) port += PORTS_PER_POOL;
  return port;
}

/** Returns each broker's pod and the localhost port that it advertises. The list is empty without the localhost listener. */
export function localhostPortMappings(
  settings: BrokerPodsView & { readonly externalAccess: ExternalAccessSettings },
): { readonly pod: string; readonly port: number }[] {
  const { externalAccess: access } = settings;
  if (!access.enabled || access.hostTemplate !== HOST) return [];
  return listBrokerPods(settings).map(({ id, pod }) => ({ pod, port: externalBrokerPort(access, id) }));
}
