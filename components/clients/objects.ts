/**
 * What applications need to connect: in each client namespace a ConfigMap and a Secret under one name, so that a library
 * can be configured without hand work. A client namespace is created only where the stack says so.
 */

import { loginProperties, passwordLogin } from "../../kafka/access/loginProperties.ts";
import { propertyLine } from "../../kafka/properties.ts";
import type { TrustStore } from "../certificates/objects.ts";
import type { ExternalClients } from "../externalAccess/clientSettings.ts";
import { namespaceObjects } from "../namespace/objects.ts";
import { inNamespace, type Text, textOf } from "../shared/learned.ts";
import type { ObjectOf, PlatformObject } from "../shared/objects.ts";
import { endpointFiles, loginFiles, tokenProperties, trustStoreFiles } from "../users/loginFiles.ts";
import type { UserLogin } from "../users/objects.ts";
import { clientAccess } from "./access.ts";
import { type ClientAdvice, type ClientConnection, clientConfigMap, clientSecret, topicConfigMaps } from "./files.ts";
import { teamLogins, withAddress } from "./teamLogins.ts";

interface Trust {
  /** Certificate of the brokers' authority, in PEM; default: connections are not encrypted. */
  readonly ca?: Text | undefined;
}

export interface KafkaClientsArgs extends ClientAdvice, Trust {
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the ConfigMap and of the Secret in every client namespace, and of the Role of client accounts. */
  readonly name: string;
  readonly connection: ClientConnection;
  /** Name of the Secret with all logins of a team, where a program writes them. Default none does. */
  readonly teamLogins?: string;
  readonly namespaces: Readonly<Record<string, ClientNamespace>>;
  /** Users whose Secrets the namespaces get; default: nobody logs in. */
  readonly logins?: readonly UserLogin[];
  /** Where they log in; default as `connection` says. */
  readonly door?: Pick<ClientConnection, "brokers" | "securityProtocol"> | undefined;
  /** How users connect from outside the cluster; default they can't. */
  readonly external?: ExternalClients | undefined;
  /** The authority as a Java key store; default none. */
  readonly truststore?: TrustStore | undefined;
  /** The platform's own namespace: where it is a client namespace too, it is used as it is. */
  readonly platformNamespace: string;
  /** Refuse to delete the namespaces that this creates. */
  readonly deletionProtection: boolean;
}

export interface ClientNamespace {
  /** Create the namespace; otherwise it must exist. Default false. */
  readonly create?: boolean | undefined;
  /** Labels of a created namespace. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** Additional keys of the ConfigMap. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Topics that its ConfigMap names. Default all. */
  readonly topics?: readonly string[] | undefined;
  /** Whether the program that answers teams writes their logins there. Default false. */
  readonly requests?: boolean | undefined;
  /** ServiceAccount to make there, which may look up the platform's Services. Default none. */
  readonly serviceAccount?: string | undefined;
}

/** How a user connects: by its password, and by the token of a pod where it has accounts. */
function userFiles(
  { password, byToken = false }: UserLogin,
  { brokers, securityProtocol: protocol, ca }: Pick<ClientConnection, "brokers" | "securityProtocol"> & Trust,
): Record<string, Text> {
  const endpoint = { brokers, protocol, ca };
  const whole = withAddress(brokers);
  const token = byToken ? whole(tokenProperties(endpoint)) : undefined;
  const files = password && loginFiles({ username: password.login, password: password.password, ...endpoint });
  return {
    ...(files ?? endpointFiles(endpoint)),
    "client.properties": files ? whole(files["client.properties"]) : (token ?? ""),
    ...(token ? { "token.properties": token } : {}),
  };
}

/** The same from outside the cluster, where the listener has the protocol of the security mode in use. */
function externalFiles({ password }: UserLogin, { external, connection, ca }: KafkaClientsArgs): Record<string, Text> {
  const protocol = connection.securityProtocol;
  if (external === undefined || password === undefined || !protocol.startsWith("SASL")) return {};
  const trusted = external.trustsClusterCa && protocol === "SASL_SSL" ? ca : undefined;
  const settings = external.properties.map((property) => `${propertyLine(property)}\n`).join("");
  const properties = textOf(
    [password.password, trusted ?? ""],
    (text = "", pem) => settings + loginProperties({ protocol, ca: pem }, passwordLogin(password.login, text)),
  );
  return {
    "external.bootstrap.servers": external.bootstrap,
    "external.properties": withAddress(external.bootstrap)(properties),
  };
}

const loginsOf = ({ logins = [] }: KafkaClientsArgs, namespace: string): UserLogin[] =>
  logins.filter(({ namespaces }) => namespaces.includes(namespace));

/** What one namespace gets. */
function inClientNamespace(name: string, client: ClientNamespace, args: KafkaClientsArgs): PlatformObject[] {
  const { labels, door: endpoint = args.connection, ca } = args;
  const isOwn = name === args.platformNamespace;
  const place = { namespace: isOwn ? name : inNamespace(name), labels };
  const trust = trustStoreFiles(args.truststore);
  const topics = client.topics ?? args.topics;
  const topicMaps = topicConfigMaps(topics);
  const logins = loginsOf(args, name);
  const configMap = (id: string, of: string, data: Record<string, string>): ObjectOf<"ConfigMap"> => ({
    kind: "ConfigMap",
    id: `${name}-${id}`,
    name: of,
    ...place,
    body: { data },
  });
  const secret = (id: string, of: string, body: ObjectOf<"Secret">["body"]): ObjectOf<"Secret"> => ({
    kind: "Secret",
    id: `${name}-${id}`,
    name: of,
    ...place,
    body,
  });
  return [
    ...(isOwn
      ? []
      : [
          {
            kind: "Group" as const,
            type: "KafkaNamespace" as const,
            id: name,
            objects: namespaceObjects({
              name,
              create: client.create ?? false,
              labels: { ...labels, ...client.labels },
              deletionProtection: args.deletionProtection,
            }),
          },
        ]),
    configMap("config", args.name, clientConfigMap(args.connection, { ...args, topics }, client.env)),
    ...(topicMaps.length === 1
      ? []
      : topicMaps.map((data, index) => configMap(`topics-${index + 1}`, `${args.name}-topics-${index + 1}`, data))),
    secret("secret", args.name, { stringData: clientSecret(args.connection) }),
    // Before anybody has a login: the program that answers teams may fill it, and make none.
    ...(client.requests
      ? [{ ...secret("logins", args.teamLogins ?? "", {}), options: { ignoreChanges: ["data", "stringData"] } }]
      : []),
    ...teamLogins(logins, { ...endpoint, ca, trust }, { id: `${name}-logins`, ...place }),
    ...logins
      .filter(({ ofTeam }) => ofTeam === undefined)
      .map((login) =>
        secret(`user-${login.user}`, login.secret, {
          stringData: { ...userFiles(login, { ...endpoint, ca }), ...externalFiles(login, args), ...trust.text },
          ...trust.binary,
        }),
      ),
  ];
}

export function clientsObjects(args: KafkaClientsArgs): PlatformObject[] {
  const { labels, name: role, platformNamespace } = args;
  const namespaces = Object.entries(args.namespaces);
  const accounts = namespaces.flatMap(([of, { serviceAccount: name }]) =>
    name === undefined ? [] : [{ name, of, namespace: of === platformNamespace ? of : inNamespace(of) }],
  );
  return [
    ...namespaces.flatMap(([name, client]) => inClientNamespace(name, client, args)),
    ...clientAccess({ labels, role, platformNamespace, accounts }),
  ];
}
