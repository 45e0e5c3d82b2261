/**
 * Builds the authentication and authorization properties of brokers and controllers. Passwords appear only as
 * references to files in a mounted Secret.
 */
import { formatJaasConfig, type SaslMechanism } from "../../../kafka/access/jaas.ts";
import {
  acceptedPlatformLogins,
  activePlatformLogin,
  type PlatformPasswordRotation,
} from "../../../kafka/access/platformLogins.ts";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import { isAnonymousListener } from "../../../kafka/additionalListeners.ts";
import { findSaslEndpoint } from "../../../kafka/clientEndpoints.ts";
import { type NodeCoordinationMode, usesZooKeeper } from "../../../kafka/coordination.ts";
import {
  type KafkaListener,
  type KafkaNodeRole,
  type ListenerSet,
  nodeListeners,
  type SecurityProtocol,
} from "../../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import type { KafkaProperty, PropertyGroup } from "../../../kafka/properties.ts";
import { clientCertificateProperties } from "../../../kafka/security/clientCertificateAuth.ts";
import { listListenersWithCertificate } from "../../../kafka/security/listenerCertificates.ts";
import {
  buildListenerSets,
  currentPasswordRotation,
  enabledSecurityModes,
  initialScramUsers,
  type SecuritySectionView,
  type SecuritySettingsView,
  usesSasl,
  usesTls,
} from "../../../kafka/security/modes.ts";
import { secretConfigProviderProperties, secretFileReference } from "../../../kafka/security/secretFiles.ts";
import {
  listenerKeystoreProperties,
  mutualTlsProperties,
  NODE_CERTIFICATE_COMMON_NAME,
  tlsProperties,
} from "../../../kafka/security/tls.ts";
import {
  OAUTHBEARER_MECHANISM,
  type TokenAuthSettings,
  type TokenListener,
  tokenListenerProperties,
} from "../../../kafka/security/tokens.ts";
import { listenerTlsProperties } from "./listenerOptions.ts";

const SCRAM = "SCRAM-SHA-512";
const PLAIN = "PLAIN";

/** Returns the security properties for nodes with the given role. There are none in plaintext mode. */
export function securityPropertyGroups(
  input: SecuritySettingsView,
  role: KafkaNodeRole,
  node: NodeCoordinationMode,
): PropertyGroup[] {
  if (!usesSasl(input)) return [];
  const isBroker = role !== "controller" || usesZooKeeper(node);
  const seesControllers = node !== "zookeeper";
  const internalListeners: readonly InternalListener[] = [
    ...(isBroker ? (["REPLICATION"] as const) : []),
    ...(seesControllers ? (["CONTROLLER"] as const) : []),
  ];
  const sets = buildListenerSets(input);
  const [{ protocols: used }] = sets;
  const listenersWhere = (matches: (protocol: SecurityProtocol) => boolean) =>
    sets.flatMap(({ suffix, protocols }) =>
      internalListeners
        .filter((purpose) => matches(protocols[purpose]))
        .map((purpose) => ({ purpose, name: `${purpose}${suffix}` })),
    );
  const byCertificate = listenersWhere((protocol) => protocol === "SSL");
  const byPassword = listenersWhere((protocol) => protocol.startsWith("SASL"));
  const client = sets.filter(({ protocols }) => protocols.CLIENT.startsWith("SASL"));
  const passwords = currentPasswordRotation(input);
  const withOwnCertificate = role === "controller" ? [] : listListenersWithCertificate(input);
  return [
    {
      why: "Secrets: passwords stand in files that only these references name.",
      entries: secretConfigProviderProperties(),
    },
    ...(usesTls(input)
      ? [
          {
            why: "Encryption: keys stand in files that a renewal replaces.",
            entries: [
              ...tlsProperties(KAFKA_NODE_PATHS, input.security),
              ...byCertificate.flatMap(({ name }) => mutualTlsProperties(name.toLowerCase())),
              ...nodeListeners(role, sets).flatMap((listener) => [
                ...withOwnCertificate
                  .filter(({ kafkaName }) => kafkaName === listener.name)
                  .flatMap(listenerKeystoreProperties),
                ...listenerTlsProperties(input, listener),
              ]),
            ],
          },
        ]
      : []),
    {
      why: "Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.",
      entries: [
        ...(isBroker ? client.flatMap((set) => clientListener(input, set)) : []),
        ...(isBroker && input.externalAccess.enabled && used.CLIENT.startsWith("SASL")
          ? [
              ...clientFacingListener("external", "external", input.security.tokens),
              ...(sets[0].mirror === undefined ? [] : saslListener("mirror", SCRAM)),
            ]
          : []),
        ...nodeListeners(role, sets).flatMap(additionalListenerLogin),
        ...byPassword.flatMap(({ purpose, name }) =>
          saslListener(name.toLowerCase(), INTERNAL_SASL[purpose].mechanism, INTERNAL_SASL[purpose].options(passwords)),
        ),
        ...internalListeners
          .filter((purpose) => used[purpose].startsWith("SASL"))
          .map((purpose): KafkaProperty => [INTERNAL_SASL[purpose].key, INTERNAL_SASL[purpose].mechanism]),
      ],
    },
    {
      why: "Rights: what no entry allows is denied; nodes and the admin need no entries.",
      entries: [
        ["authorizer.class.name", node.startsWith("zookeeper") ? AUTHORIZERS.zookeeper : AUTHORIZERS.kraft],
        ["super.users", Array.from(superUsers(input), (user) => `User:${user}`).join(";")],
        ["allow.everyone.if.no.acl.found", "false"],
      ],
    },
  ];
}

/**
 * Returns every principal that the nodes and the admin may use. Rotated passwords have different user names, while
 * certificates keep theirs. While a plaintext listener is open, anonymous clients keep the full access that they had
 * before authentication was enabled.
 */
const superUsers = (input: SecuritySectionView): ReadonlySet<string> =>
  new Set([
    ...Object.keys(initialScramUsers(input)),
    ...(usesTls(input) && input.security.betweenNodes === "tls" ? [NODE_CERTIFICATE_COMMON_NAME] : []),
    ...(enabledSecurityModes(input).includes("plaintext") ? [ANONYMOUS_USER] : []),
  ]);

/** Tokens are enabled only on the listener that clients are directed to, and on encrypted listeners. */
const clientListener = (input: SecuritySettingsView, { suffix, protocols }: ListenerSet): KafkaProperty[] =>
  clientFacingListener(
    `client${suffix.toLowerCase()}`,
    "client",
    ["SASL_SSL", findSaslEndpoint(input)?.protocol].includes(protocols.CLIENT) ? input.security.tokens : undefined,
  );

/** Configures a listener for clients. It accepts SCRAM, and also tokens if it has an issuer. */
function clientFacingListener(
  name: string,
  kind: TokenListener,
  tokens: TokenAuthSettings | undefined,
): KafkaProperty[] {
  const [mechanisms, ...login] = saslListener(name, SCRAM);
  if (!tokens?.[kind] || !mechanisms) return saslListener(name, SCRAM);
  return [
    [mechanisms[0], `${SCRAM},${OAUTHBEARER_MECHANISM}`],
    ...login,
    ...tokenListenerProperties(name, kind, tokens),
  ];
}

/** An additional listener accepts certificates, SCRAM or anonymous clients. Other listeners get no properties here. */
function additionalListenerLogin(listener: KafkaListener): KafkaProperty[] {
  if (listener.purpose !== "ADDITIONAL" || isAnonymousListener(listener.additional)) return [];
  const { clientCa } = listener.additional;
  return clientCa === undefined
    ? saslListener(listener.name.toLowerCase(), SCRAM)
    : clientCertificateProperties(listener.name, clientCa);
}

type InternalListener = "REPLICATION" | "CONTROLLER";

const AUTHORIZERS = {
  zookeeper: "kafka.security.authorizer.AclAuthorizer",
  kraft: "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
} as const;

function saslListener(
  name: string,
  mechanism: SaslMechanism,
  options: Readonly<Record<string, string>> = {},
): KafkaProperty[] {
  const prefix = `listener.name.${name}`;
  return [
    [`${prefix}.sasl.enabled.mechanisms`, mechanism],
    [`${prefix}.${mechanism.toLowerCase()}.sasl.jaas.config`, formatJaasConfig(mechanism, options)],
  ];
}

/**
 * How Kafka nodes authenticate to each other with passwords. The listener and the connecting node use the same
 * settings.
 */
const INTERNAL_SASL: Readonly<
  Record<
    InternalListener,
    {
      readonly mechanism: SaslMechanism;
      /** The property that tells the connecting node which mechanism to use. */
      readonly key: string;
      readonly options: (passwords: PlatformPasswordRotation) => Readonly<Record<string, string>>;
    }
  >
> = {
  REPLICATION: {
    mechanism: SCRAM,
    key: "sasl.mechanism.inter.broker.protocol",
    options: (passwords) => activeCredentials("broker", passwords),
  },
  CONTROLLER: {
    mechanism: PLAIN,
    key: "sasl.mechanism.controller.protocol",
    options: (passwords) => ({
      ...activeCredentials("controller", passwords),
      ...Object.fromEntries(
        acceptedPlatformLogins("controller", passwords).map(({ username, file }) => [
          `user_${username}`,
          secretFileReference(file),
        ]),
      ),
    }),
  },
};

function activeCredentials(kind: "broker" | "controller", passwords: PlatformPasswordRotation) {
  const { username, file } = activePlatformLogin(kind, passwords);
  return { username, password: secretFileReference(file) };
}
