/**
 * A listener for programs on the machine that a cluster of its own runs on. Kafka's clients go where brokers send them, which inside the
 * cluster is a name that only pods resolve: here it is localhost, from where `kubectl port-forward` leads to the broker.
 */
import { isSeq } from "yaml";
import { type ExternalAccess, externalPort } from "../../components/externalAccess/listener.ts";
import { isTree, type Tree, valueAt } from "../../components/shared/settings/path.ts";
import { parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { layersOf } from "../../stacks/settings/layers.ts";
import { mergeLayers } from "../../stacks/settings/merge.ts";

const HOST = "localhost";
const ACCESS = "kafka-platform:externalAccess";
const OPEN = { rule: "external-access-open", reason: "node ports of this cluster are open to this machine alone" };
/** Kubernetes gives the first 86 node ports to nobody who does not ask for them. */
const FIRST_PORT = 30_000;
/** More than the brokers of a stack on one machine. */
const PORTS = 10;

/** The settings of that listener. @param first port of broker 0 */
export const localhost = (first: number) =>
  ({ enabled: true, type: "nodePort", hostTemplate: HOST, nodePorts: { first } }) as const;

/**
 * The text of a working copy with that listener: in a stack that is new, or had it before. One that runs without it would restart.
 * @param stackFile what the stack file says; where that has access from outside of its own, nothing is added
 * @param previous the working copy of before; empty for a new stack
 * @param others working copies of the other stacks on the same cluster, where each port is one stack's
 */
export function withLocalhost(text: string, stackFile: Tree, previous: string, others: readonly string[]): string {
  const settings = mergeLayers(layersOf(stackFile));
  const stated = stackFile["externalAccess"];
  const hasOwn = isTree(stated) && Object.keys(stated).length > 0;
  const first = previous === "" ? freePort(others.map(portOf)) : portOf(previous);
  if (hasOwn || valueAt(settings, ["externalAccess", "enabled"]) === true || first === undefined) return text;
  const copy = parseYaml(text);
  if (copy.hasIn(["config", "externalAccess"])) copy.deleteIn(["config", "externalAccess"]);
  copy.setIn(["config", ACCESS], copy.createNode(localhost(first)));
  const allowed = ["allowUnsafe", "kafka-platform:allowUnsafe"].find((key) => isSeq(copy.getIn(["config", key])));
  if (allowed === undefined) {
    // A list of the stack file stands in place of the preset's.
    const ofPreset = valueAt(settings, ["allowUnsafe"]) as readonly unknown[];
    copy.setIn(["config", "kafka-platform:allowUnsafe"], copy.createNode([...ofPreset, OPEN]));
  } else copy.addIn(["config", allowed], copy.createNode(OPEN));
  return copy.toString();
}

/** First port of the listener that a working copy has. */
function portOf(workingCopy: string): number | undefined {
  const config = (parseYaml(workingCopy).toJS() as { readonly config?: Tree } | null)?.config ?? {};
  const port = valueAt(config, [ACCESS, "nodePorts", "first"]);
  return valueAt(config, [ACCESS, "hostTemplate"]) === HOST && typeof port === "number" ? port : undefined;
}

function freePort(taken: readonly (number | undefined)[]): number {
  let port = FIRST_PORT;
  while (taken.includes(port)) port += PORTS;
  return port;
}

/** Ports of this machine that brokers advertise, each with that of the broker's listener, by ordinal; none without the listener. */
export function localhostPorts(access: ExternalAccess, brokers: number): readonly (readonly [number, number])[] {
  if (!access.enabled || access.hostTemplate !== HOST) return [];
  return Array.from({ length: brokers }, (_, ordinal) => [externalPort(access, ordinal), access.port] as const);
}
