/** Settings of a copy that a stack may give by itself, in the words of MirrorMaker's own properties file. */
import { clientKeys } from "../../kafka/catalogue/catalogue.ts";
import { nearestDotted } from "../../kafka/values/nearest.ts";

/** Those of its connectors that contradict nothing that the program says. */
const KNOWN = [
  "admin.timeout.ms",
  "config.properties.exclude",
  "emit.checkpoints.interval.seconds",
  "emit.heartbeats.interval.seconds",
  "groups.exclude",
  "offset.lag.max",
  "refresh.groups.interval.seconds",
  "refresh.topics.interval.seconds",
  "sync.group.offsets.enabled",
  "sync.group.offsets.interval.seconds",
  "sync.topic.configs.enabled",
  "sync.topic.configs.interval.seconds",
  "topics.exclude",
];
/** Each copy has the connectors that do it. */
const ALWAYS_ON = /^emit\.(?:checkpoints|heartbeats)\.enabled$/;
/** Under these words a connector has the producer that writes copies, and the consumer that reads what is copied. */
const CLIENTS = { producer: "producer.override.", consumer: "source.consumer." } as const;
const OF_CLIENT = /^(producer|consumer)\.(.+)$/;
/** How clients connect, and what they write, follows from the cluster. */
const OWNED =
  /^(?:bootstrap\.servers|security\.|sasl\.|ssl\.|client\.id|group\.|key\.|value\.|enable\.auto\.commit|transactional\.id)/;

/** What is wrong with a key; undefined where it may be set. */
export function copyKeyProblem(key: string): { readonly expected: string; readonly remedy: string } | undefined {
  const [, client, property = ""] = OF_CLIENT.exec(key) ?? [];
  if (client === "producer" || client === "consumer") {
    const known = clientKeys(client).filter((one) => !OWNED.test(one));
    if (known.includes(property)) return undefined;
    if (OWNED.test(property)) {
      const expected = "another key, as this one follows from the cluster";
      return { expected, remedy: "take it out, and use secret, mechanism and protocol of the cluster" };
    }
    const [guess] = nearestDotted(property, known);
    const remedy = guess === undefined ? "take it out" : `did you mean ${client}.${guess}?`;
    return { expected: `a key that a ${client} knows`, remedy };
  }
  if (KNOWN.includes(key)) return undefined;
  if (ALWAYS_ON.test(key)) return { expected: "nothing here", remedy: "take it out: it is always on" };
  const bare = (["producer", "consumer"] as const).find((one) => clientKeys(one).includes(key) && !OWNED.test(key));
  const [guess] = bare === undefined ? nearestDotted(key, KNOWN) : [`${bare}.${key}`];
  return {
    expected: `producer.<key>, consumer.<key>, or one of ${KNOWN.join(", ")}`,
    remedy: guess === undefined ? "take it out" : `did you mean ${guess}?`,
  };
}

/** The settings by the names that a connector has for them. */
export const copyConfig = (config: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).map(([key, value]) => [
      key.replace(OF_CLIENT, (_, client: keyof typeof CLIENTS, property: string) => `${CLIENTS[client]}${property}`),
      value,
    ]),
  );
