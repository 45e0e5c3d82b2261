/**
 * Properties by which brokers and controllers authenticate and authorise. Passwords are references to files of a mounted Secret.
 */
import { jaasLine, type SaslMechanism } from "../../../kafka/access/jaas.ts";
import { loginInUse, openLogins, type PlatformPasswords } from "../../../kafka/access/platformLogins.ts";
import { ANONYMOUS } from "../../../kafka/access/platformUsers.ts";
import { saslEndpoint } from "../../../kafka/clientEndpoints.ts";
import { type NodeCoordination, usesZooKeeper } from "../../../kafka/coordination.ts";
import type { ListenerSet, NodeRole, SecurityProtocol } from "../../../kafka/listeners.ts";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import type { Property, PropertyGroup } from "../../../kafka/properties.ts";
import {
  encrypts,
  initialScramUsers,
  listenerSets,
  logsIn,
  openModes,
  passwordsOf,
  type Security,
  type SecurityInput,
} from "../../../kafka/security/modes.ts";
import { secretProvider, secretReference } from "../../../kafka/security/secretFiles.ts";
import { mutualTls, NODE_COMMON_NAME, outsideKeystore, tlsProperties } from "../../../kafka/security/tls.ts";
import { OAUTHBEARER, type TokenListener, type Tokens, tokenProperties } from "../../../kafka/security/tokens.ts";

const SCRAM = "SCRAM-SHA-512";
const PLAIN = "PLAIN";

/** How nodes of a role authenticate and authorise; nothing in plaintext. */
export function securityGroups(input: SecurityInput, role: NodeRole, node: NodeCoordination): PropertyGroup[] {
  if (!logsIn(input)) return [];
  const isBroker = role !== "controller" || usesZooKeeper(node);
  const seesControllers = node !== "zookeeper";
  const among: readonly Among[] = [
    ...(isBroker ? (["REPLICATION"] as const) : []),
    ...(seesControllers ? (["CONTROLLER"] as const) : []),
  ];
  const sets = listenerSets(input);
  const [{ protocols: used }] = sets;
  const spoken = (what: (protocol: SecurityProtocol) => boolean) =>
    sets.flatMap(({ suffix, protocols }) =>
      among.filter((purpose) => what(protocols[purpose])).map((purpose) => ({ purpose, name: `${purpose}${suffix}` })),
    );
  const byCertificate = spoken((protocol) => protocol === "SSL");
  const byPassword = spoken((protocol) => protocol.startsWith("SASL"));
  const client = sets.filter(({ protocols }) => protocols.CLIENT.startsWith("SASL"));
  const passwords = passwordsOf(input);
  const hasOutsideKeystore = role !== "controller" && input.externalAccess.enabled && input.externalAccess.certificate;
  return [
    { why: "Secrets: passwords stand in files that only these references name.", entries: secretProvider() },
    ...(encrypts(input)
      ? [
          {
            why: "Encryption: keys stand in files that a renewal replaces.",
            entries: [
              ...tlsProperties(NODE_PATHS),
              ...byCertificate.flatMap(({ name }) => mutualTls(name.toLowerCase())),
              ...(hasOutsideKeystore ? outsideKeystore("external", NODE_PATHS) : []),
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
              ...openListener("external", "external", input.security.tokens),
              ...(sets[0].mirror === undefined ? [] : listener("mirror", SCRAM)),
            ]
          : []),
        ...byPassword.flatMap(({ purpose, name }) =>
          listener(name.toLowerCase(), LOGINS[purpose].mechanism, LOGINS[purpose].options(passwords)),
        ),
        ...among
          .filter((purpose) => used[purpose].startsWith("SASL"))
          .map((purpose): Property => [LOGINS[purpose].key, LOGINS[purpose].mechanism]),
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
 * Nodes and the admin, by every name that they may show: other passwords come with other names, certificates keep theirs. Where a
 * listener asks for no login, whoever comes there may do everything, as before there was one that does.
 */
const superUsers = (input: Security): ReadonlySet<string> =>
  new Set([
    ...Object.keys(initialScramUsers(input)),
    ...(encrypts(input) && input.security.betweenNodes === "tls" ? [NODE_COMMON_NAME] : []),
    ...(openModes(input).includes("plaintext") ? [ANONYMOUS] : []),
  ]);

/** By a token clients log in where they are sent to, and where nobody overhears it. */
const clientListener = (input: SecurityInput, { suffix, protocols }: ListenerSet): Property[] =>
  openListener(
    `client${suffix.toLowerCase()}`,
    "client",
    ["SASL_SSL", saslEndpoint(input)?.protocol].includes(protocols.CLIENT) ? input.security.tokens : undefined,
  );

/** One for clients: by SCRAM, and by tokens where it has an issuer. */
function openListener(name: string, of: TokenListener, tokens: Tokens | undefined): Property[] {
  const [mechanisms, ...login] = listener(name, SCRAM);
  if (!tokens?.[of] || !mechanisms) return listener(name, SCRAM);
  return [[mechanisms[0], `${SCRAM},${OAUTHBEARER}`], ...login, ...tokenProperties(name, of, tokens)];
}

type Among = "REPLICATION" | "CONTROLLER";

const AUTHORIZERS = {
  zookeeper: "kafka.security.authorizer.AclAuthorizer",
  kraft: "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
} as const;

function listener(name: string, mechanism: SaslMechanism, options: Readonly<Record<string, string>> = {}): Property[] {
  const prefix = `listener.name.${name}`;
  return [
    [`${prefix}.sasl.enabled.mechanisms`, mechanism],
    [`${prefix}.${mechanism.toLowerCase()}.sasl.jaas.config`, jaasLine(mechanism, options)],
  ];
}

/** How nodes show each other who they are by passwords: what the listener asks for, which is what whoever dials it says too. */
const LOGINS: Readonly<
  Record<
    Among,
    {
      readonly mechanism: SaslMechanism;
      /** Key by which whoever dials knows the mechanism. */
      readonly key: string;
      readonly options: (passwords: PlatformPasswords) => Readonly<Record<string, string>>;
    }
  >
> = {
  REPLICATION: {
    mechanism: SCRAM,
    key: "sasl.mechanism.inter.broker.protocol",
    options: (passwords) => shownLogin("broker", passwords),
  },
  CONTROLLER: {
    mechanism: PLAIN,
    key: "sasl.mechanism.controller.protocol",
    options: (passwords) => ({
      ...shownLogin("controller", passwords),
      ...Object.fromEntries(
        openLogins("controller", passwords).map(({ username, file }) => [`user_${username}`, secretReference(file)]),
      ),
    }),
  },
};

function shownLogin(of: "broker" | "controller", passwords: PlatformPasswords) {
  const { username, file } = loginInUse(of, passwords);
  return { username, password: secretReference(file) };
}
