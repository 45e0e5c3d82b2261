/** What is recommended to applications: their clients take it, and nobody reads a password in it. */

import { type Client, clientKeys, clientsOf, linesOf } from "../../kafka/catalogue/catalogue.ts";
import { wrongClientValue } from "../../kafka/catalogue/wrongValue.ts";
import { editDistance } from "../../kafka/values/nearest.ts";
import { isReference, NOT_SHOWN, tellsSecret } from "../../kafka/values/plainSecrets.ts";
import { type Rule, WARNING } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { formatPath } from "../shared/settings/path.ts";
import { type Finding, show } from "../shared/settings/problem.ts";

interface Advised {
  readonly client: Client;
  readonly path: string;
  readonly key: string;
  readonly value: string;
}

const advised = ({ clients }: Settings): Advised[] =>
  (["producer", "consumer"] as const).flatMap((client) =>
    Object.entries(clients[client]).map(([key, value]) => ({
      client,
      path: formatPath(["clients", client, key]),
      key,
      value,
    })),
  );

/** Values that Java's clients end over. */
export const wrongClientValues = (
  settings: Settings,
): { path: string; key: string; value: string; expected: string | undefined }[] =>
  advised(settings).map(({ client, path, key, value }) => ({
    path,
    key,
    value,
    expected: isReference(value) ? undefined : wrongClientValue(client, key, value),
  }));

/** `KAFKA_SECRET` may well name a Secret. */
const NAMES_SECRET = /(?<!client)(?:^|[._-])secret$/i;

/** Secrets that would stand in the ConfigMap of a client namespace. */
export function plainClientSecrets(settings: Settings): Finding[] {
  const variables = Object.entries(settings.clients.namespaces).flatMap(([namespace, { env = {} }]) =>
    Object.entries(env)
      .filter(([key]) => !NAMES_SECRET.test(key))
      .map(([key, value]) => ({ path: formatPath(["clients", "namespaces", namespace, "env", key]), key, value })),
  );
  return [...advised(settings), ...variables]
    .filter(({ key, value }) => tellsSecret(key, value))
    .map(({ path }) => ({
      path,
      found: NOT_SHOWN,
      expected: "none: it would stand in a ConfigMap of the client namespaces",
      remedy: "take it out; applications add it from a Secret, or refer to it, as in ${file:/etc/kafka/login:password}",
    }));
}

/** Edits that are a slip. */
const SLIP = 2;
/** Of librdkafka, one letter from keys of Java's clients. */
const OTHER_CLIENTS = ["sasl.mechanisms", "ssl.providers"];

/** Where a key belongs that this client does not know, as far as it can be told. */
function elsewhere(client: Client, key: string): string | undefined {
  const [other] = clientsOf(key);
  if (other !== undefined) return `it is a ${other}'s: move it to clients.${other}`;
  if (linesOf("broker", key).length > 0) return "it is a broker's: move it to kafka.config";
  if (linesOf("topic", key).length > 0) return "it is a topic's: move it to the config of topics in topics.items";
  const meant = clientKeys(client).find((one) => editDistance(key, one) <= SLIP);
  return meant === undefined ? undefined : `did you mean ${meant}?`;
}

export const CLIENT_RULES: readonly Rule[] = [
  {
    id: "client-property-misspelt",
    severity: WARNING,
    overridable: true,
    summary:
      "Recommended client properties are ones that Java clients know: they ignore others. Properties of other clients and of interceptors are allowed.",
    check: (settings) => {
      return advised(settings)
        .filter(({ client, key }) => !clientsOf(key).includes(client) && !OTHER_CLIENTS.includes(key))
        .flatMap(({ client, path, key }) => {
          const remedy = elsewhere(client, key);
          return remedy === undefined
            ? []
            : [{ path, found: show(key), expected: `a key that a ${client} knows`, remedy }];
        });
    },
  },
];
