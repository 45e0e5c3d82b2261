/**
 * Gives each client namespace a ConfigMap and a Secret with the same name, so that applications can connect without
 * manual configuration. A client namespace is created only if the stack asks for it.
 */

import { renderClientProperties, scramClientProperties } from "../../kafka/access/loginProperties.ts";
import { formatPropertyLine } from "../../kafka/properties.ts";
import type { JavaTrustStoreData } from "../certificates/objects.ts";
import type { ExternalClientConfig } from "../externalAccess/clientSettings.ts";
import { namespaceObjects } from "../namespace/objects.ts";
import { combineDeferredStrings, deferredNamespaceName, type StringInput } from "../shared/deferred.ts";
import { memoize } from "../shared/memoize.ts";
import type { KubernetesObjectSpec, PlatformObject } from "../shared/objects.ts";
import {
  connectionSecretFiles,
  credentialSecretFiles,
  tokenClientProperties,
  trustStoreSecretFiles,
} from "../users/credentialFiles.ts";
import type { UserLoginSpec } from "../users/objects.ts";
import { clientRbacObjects } from "./access.ts";
import type { AdditionalClientConfig } from "./additionalListeners.ts";
import {
  type ClientConnection,
  type ClientRecommendations,
  clientConfigMapData,
  clientSecretData,
  topicConfigMapShards,
} from "./files.ts";
import { prependBootstrapServers, teamCredentialsObjects } from "./teamLogins.ts";

interface Trust {
  /** The brokers' CA certificate in PEM format. If unset, connections are not encrypted. */
  readonly ca?: StringInput | undefined;
}

export interface KafkaClientsArgs extends ClientRecommendations, Trust {
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the ConfigMap and of the Secret in every client namespace, and of the Role of client accounts. */
  readonly name: string;
  readonly connection: ClientConnection;
  /** The name of the Secret with all credentials of a team, if the teams Job writes them. */
  readonly teamLogins?: string;
  readonly namespaces: Readonly<Record<string, ClientNamespaceSettings>>;
  /** The users whose Secrets are created in the client namespaces. If unset, authentication is disabled. */
  readonly logins?: readonly UserLoginSpec[];
  /** The endpoint at which users authenticate. Defaults to `connection`. */
  readonly door?: Pick<ClientConnection, "brokers" | "securityProtocol"> | undefined;
  /** The configuration for external clients, if external access is enabled. */
  readonly external?: ExternalClientConfig | undefined;
  /** The configuration for the clients of each additional listener. By default there are none. */
  readonly additionalListeners?: readonly AdditionalClientConfig[];
  /** The CA certificates as a Java key store, if there is one. */
  readonly truststore?: JavaTrustStoreData | undefined;
  /** The platform's namespace. If it is also a client namespace, it is used unchanged. */
  readonly platformNamespace: string;
  /** Protects the namespaces that this component creates from deletion. */
  readonly deletionProtection: boolean;
}

export interface ClientNamespaceSettings {
  /** Create the namespace; otherwise it must exist. Default false. */
  readonly create?: boolean | undefined;
  /** Labels of a created namespace. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** Additional keys of the ConfigMap. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** The topics to list in the namespace's ConfigMap. Defaults to all topics. */
  readonly topics?: readonly string[] | undefined;
  /** Whether the teams Job writes credentials to this namespace. Defaults to false. */
  readonly requests?: boolean | undefined;
  /** The name of an optional ServiceAccount to create, which may read the platform's Services. */
  readonly serviceAccount?: string | undefined;
}

/**
 * Returns a user's connection files for password authentication and, if the user has ServiceAccounts, for token
 * authentication.
 */
function userFiles(
  { password, byToken = false }: UserLoginSpec,
  { brokers, securityProtocol: protocol, ca }: Pick<ClientConnection, "brokers" | "securityProtocol"> & Trust,
): Record<string, StringInput> {
  const endpoint = { brokers, protocol, ca };
  const addBootstrap = prependBootstrapServers(brokers);
  const token = byToken ? addBootstrap(tokenClientProperties(endpoint)) : undefined;
  const files =
    password && credentialSecretFiles({ username: password.login, password: password.password, ...endpoint });
  return {
    ...(files ?? connectionSecretFiles(endpoint)),
    "client.properties": files ? addBootstrap(files["client.properties"]) : (token ?? ""),
    ...(token ? { "token.properties": token } : {}),
  };
}

/**
 * Returns a user's files for the external listener and for each additional listener that accepts passwords. These
 * listeners use the protocol of the active security mode.
 */
function listenerFiles(
  { password }: UserLoginSpec,
  { external, additionalListeners = [], connection, ca }: KafkaClientsArgs,
): Record<string, StringInput> {
  const protocol = connection.securityProtocol;
  if (password === undefined || !protocol.startsWith("SASL")) return {};
  const listeners = [
    ...(external ? [{ ...external, name: "external" }] : []),
    ...additionalListeners.filter(({ clientCa, anonymousProtocol }) => !clientCa && !anonymousProtocol),
  ];
  const files = listeners.flatMap(({ name, bootstrap, properties, trustsClusterCa }): [string, StringInput][] => {
    const trusted = trustsClusterCa && protocol === "SASL_SSL" ? ca : undefined;
    const settings = properties.map((property) => `${formatPropertyLine(property)}\n`).join("");
    const content = combineDeferredStrings(
      [password.password, trusted ?? ""],
      (text = "", pem) =>
        settings + renderClientProperties({ protocol, ca: pem }, scramClientProperties(password.login, text)),
    );
    return [
      [`${name}.bootstrap.servers`, bootstrap],
      [`${name}.properties`, prependBootstrapServers(bootstrap)(content)],
    ];
  });
  return Object.fromEntries(files);
}

const groupLoginsByNamespace = memoize(({ logins = [] }: KafkaClientsArgs) =>
  Map.groupBy(
    logins.flatMap((login) => [...new Set(login.namespaces)].map((namespace) => ({ namespace, login }))),
    ({ namespace }) => namespace,
  ),
);

const namespaceLogins = (args: KafkaClientsArgs, namespace: string): UserLoginSpec[] =>
  (groupLoginsByNamespace(args).get(namespace) ?? []).map(({ login }) => login);

/** Returns the objects for one client namespace. */
function clientNamespaceObjects(
  name: string,
  client: ClientNamespaceSettings,
  args: KafkaClientsArgs,
): PlatformObject[] {
  const { labels, door: endpoint = args.connection, ca } = args;
  const isPlatformNamespace = name === args.platformNamespace;
  const metadata = { namespace: isPlatformNamespace ? name : deferredNamespaceName(name), labels };
  const trust = trustStoreSecretFiles(args.truststore);
  const topics = client.topics ?? args.topics;
  const topicMaps = topicConfigMapShards(topics);
  const logins = namespaceLogins(args, name);
  const configMap = (
    id: string,
    objectName: string,
    data: Record<string, string>,
  ): KubernetesObjectSpec<"ConfigMap"> => ({
    kind: "ConfigMap",
    id: `${name}-${id}`,
    name: objectName,
    ...metadata,
    body: { data },
  });
  const secret = (
    id: string,
    objectName: string,
    body: KubernetesObjectSpec<"Secret">["body"],
  ): KubernetesObjectSpec<"Secret"> => ({
    kind: "Secret",
    id: `${name}-${id}`,
    name: objectName,
    ...metadata,
    body,
  });
  return [
    ...(isPlatformNamespace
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
    configMap("config", args.name, clientConfigMapData(args.connection, { ...args, topics }, client.env)),
    ...(topicMaps.length === 1
      ? []
      : topicMaps.map((data, index) => configMap(`topics-${index + 1}`, `${args.name}-topics-${index + 1}`, data))),
    secret("secret", args.name, { stringData: clientSecretData(args.connection) }),
    // Create the Secret empty, because the teams Job may update Secrets but not create them.
    ...(client.requests
      ? [{ ...secret("logins", args.teamLogins ?? "", {}), options: { ignoreChanges: ["data", "stringData"] } }]
      : []),
    ...teamCredentialsObjects(logins, { ...endpoint, ca, trust }, { id: `${name}-logins`, ...metadata }),
    ...logins
      .filter(({ ofTeam }) => ofTeam === undefined)
      .map((login) =>
        secret(`user-${login.user}`, login.secret, {
          stringData: { ...userFiles(login, { ...endpoint, ca }), ...listenerFiles(login, args), ...trust.text },
          ...trust.binary,
        }),
      ),
  ];
}

export function clientConfigObjects(args: KafkaClientsArgs): PlatformObject[] {
  const { labels, name: role, platformNamespace } = args;
  const namespaces = Object.entries(args.namespaces);
  const accounts = namespaces.flatMap(([of, { serviceAccount: name }]) =>
    name === undefined ? [] : [{ name, of, namespace: of === platformNamespace ? of : deferredNamespaceName(of) }],
  );
  return [
    ...namespaces.flatMap(([name, client]) => clientNamespaceObjects(name, client, args)),
    ...clientRbacObjects({ labels, role, platformNamespace, accounts }),
  ];
}
