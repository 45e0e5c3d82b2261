/** Rules for TLS versions, cipher suites and connection limits. */

import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { type KafkaListener, nodeListeners } from "../../../kafka/listeners.ts";
import {
  type CertificateKeyType,
  cipherSuiteVersion,
  clusterTlsOffer,
  suitsKeyType,
  TLS_CIPHER_SUITES,
  TLS_OPTION_KEYS,
  type TlsOffer,
  type TlsOptions,
  type TlsVersion,
  usableCipherSuites,
  withRsaEquivalents,
} from "../../../kafka/security/listenerOptions.ts";
import { buildListenerSets, usesTls } from "../../../kafka/security/modes.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { listenerOptionsOf, servesExistingSecret, tlsOfferOf } from "../config/listenerOptions.ts";

/** The reconcile Job opens this many connections at once when it tests passwords. */
const MIN_CLIENT_CONNECTION_RATE = 20;

/** A section of the stack file that can have TLS options, with their result. */
interface TlsSection {
  readonly path: string;
  readonly own: TlsOptions;
  readonly offer: TlsOffer;
  /** The types of key that the certificate can have. */
  readonly keyTypes: readonly CertificateKeyType[];
}

function sectionPath(listener: KafkaListener): string | undefined {
  if (listener.purpose === "ADDITIONAL") return listenerSettingPath(listener.additional);
  if (listener.purpose === "CLIENT") return "listeners.client";
  return listener.purpose === "EXTERNAL" ? "externalAccess" : undefined;
}

function listenerSections(settings: Settings): TlsSection[] {
  return nodeListeners("broker", buildListenerSets(settings)).flatMap((listener): TlsSection[] => {
    const [path, offer] = [sectionPath(listener), tlsOfferOf(settings, listener)];
    if (path === undefined || offer === undefined) return [];
    const keyTypes = servesExistingSecret(settings, listener) ? (["ECDSA", "RSA"] as const) : (["ECDSA"] as const);
    return [{ path, own: listenerOptionsOf(settings, listener), offer, keyTypes }];
  });
}

const clusterSection = ({ security }: Settings): TlsSection => ({
  path: "security",
  own: security,
  offer: clusterTlsOffer(security),
  keyTypes: ["ECDSA"],
});

const hasOptions = (options: TlsOptions): boolean => TLS_OPTION_KEYS.some((key) => options[key] !== undefined);
const formatList = (names: readonly string[]): string => `"[${names.join(", ")}]"`;

function describeKey(key: CertificateKeyType, { keyTypes }: TlsSection): string {
  if (key === "RSA") return "an RSA key, which the listener's Secret may contain";
  return keyTypes.length > 1
    ? "an ECDSA key, because the listener falls back to the brokers' certificate if its Secret is unusable"
    : "an ECDSA key, as in all certificates that the platform requests";
}

function handshakeFindings(section: TlsSection): RuleFinding[] {
  const { path, offer, keyTypes } = section;
  const missing = offer.tlsVersions.flatMap((version) =>
    // The suites of TLS 1.3 do not depend on the key.
    (version === "TLSv1.3" ? keyTypes.slice(0, 1) : keyTypes)
      .filter((key) => usableCipherSuites(offer.cipherSuites, version, key).length === 0)
      .map((key) => ({ version, key })),
  );
  const [first] = missing;
  if (first === undefined) return [];
  const added = missing.flatMap(({ version, key }) =>
    usableCipherSuites(withRsaEquivalents(TLS_CIPHER_SUITES), version, key).slice(0, 1),
  );
  const working = offer.tlsVersions.filter((version) => !missing.some((one) => one.version === version));
  const kept = section.own.cipherSuites ?? offer.cipherSuites.filter((suite) => canUseSuite(section, suite));
  const dropVersion = working.length > 0 ? `, or set ${path}.tlsVersions=${formatList(working)}` : "";
  return [
    {
      path: `${path}.${section.own.cipherSuites ? "cipherSuites" : "tlsVersions"}`,
      found: `${first.version}, with the suites ${offer.cipherSuites.join(", ")}`,
      expected: `a suite for ${first.version}${first.version === "TLSv1.2" ? ` and ${describeKey(first.key, section)}` : ""}`,
      remedy: `set ${path}.cipherSuites=${formatList([...kept, ...added])}${dropVersion}`,
    },
  ];
}

const canUseSuite = ({ offer, keyTypes }: TlsSection, suite: string): boolean =>
  offer.tlsVersions.includes(cipherSuiteVersion(suite)) && keyTypes.some((key) => suitsKeyType(suite, key));

function unusedSuiteFindings(settings: Settings): RuleFinding[] {
  const [cluster, listeners] = [clusterSection(settings), listenerSections(settings)];
  const heirs = listeners.filter(({ own }) => own.cipherSuites === undefined);
  return [cluster, ...listeners].flatMap((section) => {
    const users = section === cluster ? [cluster, ...heirs] : [section];
    const unused = (section.own.cipherSuites ?? []).filter((suite) => !users.some((user) => canUseSuite(user, suite)));
    if (unused.length === 0 || handshakeFindings(section).length > 0) return [];
    const versions: readonly TlsVersion[] = section.offer.tlsVersions;
    return [
      {
        path: `${section.path}.cipherSuites`,
        found: unused.join(", "),
        expected: `only suites for ${versions.join(" or ")} and an ${section.keyTypes.join(" or ")} key`,
        remedy: `remove ${unused.length === 1 ? "this suite" : "these suites"} from the list`,
      },
    ];
  });
}

function findOptionsWithoutTls({ security, listeners, externalAccess }: Settings): RuleFinding[] {
  const sections: Record<string, TlsOptions> = {
    security,
    "listeners.client": listeners.client,
    ...(externalAccess.enabled && { externalAccess }),
  };
  return Object.entries(sections).flatMap(([path, options]) =>
    TLS_OPTION_KEYS.filter((key) => options[key] !== undefined).map((key) => ({
      path: `${path}.${key}`,
      found: `a list, with security.mode=${security.mode}`,
      expected: "security.mode scram-tls",
      remedy: `set security.mode=scram-tls, or remove ${path}.${key}`,
    })),
  );
}

function clientLimitFindings({ listeners: { client } }: Settings): RuleFinding[] {
  const { maxConnections, maxConnectionCreationRate: rate } = client;
  const elsewhere = "set the limit on an internal listener in listeners.additional, to which you move the applications";
  const total = {
    path: "listeners.client.maxConnections",
    found: String(maxConnections),
    expected: "no limit, because no Job could connect once applications have reached it, not even to raise it",
    remedy: `remove it, and ${elsewhere}`,
  };
  const slow = {
    path: "listeners.client.maxConnectionCreationRate",
    found: String(rate),
    expected: `at least ${MIN_CLIENT_CONNECTION_RATE}, because a Job opens that many connections at once`,
    remedy: `set listeners.client.maxConnectionCreationRate=${MIN_CLIENT_CONNECTION_RATE}, or ${elsewhere}`,
  };
  return [
    ...(maxConnections === undefined ? [] : [total]),
    ...(rate !== undefined && rate < MIN_CLIENT_CONNECTION_RATE ? [slow] : []),
  ];
}

/** Applications easily reach a lower limit, because each client opens several connections to each broker. */
const MIN_BROKER_CONNECTIONS = 1_000;

function brokerLimitFindings({ kafka: { config } }: Settings): RuleFinding[] {
  const limit = Number(config["max.connections"] ?? Infinity);
  if (!(limit < MIN_BROKER_CONNECTIONS)) return [];
  return [
    {
      path: 'kafka.config["max.connections"]',
      found: String(limit),
      expected: `at least ${MIN_BROKER_CONNECTIONS}, because no Job could connect once applications have reached the limit, not even to raise it`,
      remedy:
        "remove it, and set maxConnections on a listener in listeners.additional, to which you move the applications",
    },
  ];
}

export const LISTENER_OPTION_RULES: readonly SettingsRule[] = [
  {
    id: "tls-handshake-impossible",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Each enabled TLS version must have a cipher suite that works with the certificate's key, because otherwise every handshake with that version fails.",
    check: (settings) =>
      usesTls(settings)
        ? [clusterSection(settings), ...listenerSections(settings)]
            .filter(({ own }) => hasOptions(own))
            .flatMap(handshakeFindings)
        : [],
  },
  {
    id: "tls-option-unused",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "TLS versions and cipher suites should be set only where they have an effect. A suite needs its TLS version and its type of key.",
    check: (settings) => (usesTls(settings) ? unusedSuiteFindings(settings) : findOptionsWithoutTls(settings)),
  },
  {
    id: "tls-option-skips-zookeeper",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A stack that chooses its TLS versions or cipher suites should not use ZooKeeper, because ZooKeeper keeps the default versions and suites.",
    check: (settings) =>
      usesTls(settings) && migrationPhaseLayout(settings.coordination).ensemble
        ? TLS_OPTION_KEYS.filter((key) => settings.security[key] !== undefined).map((key) => ({
            path: `security.${key}`,
            found: "a list, in a stack with ZooKeeper",
            expected: "KRaft, if the list must apply to every port",
            remedy: "migrate to KRaft (docs/guides/zookeeper-to-kraft.md), or override this rule",
          }))
        : [],
  },
  {
    id: "client-limit-blocks-jobs",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The client listener must not have a connection limit that can lock out the platform, because its Jobs and components use that listener too.",
    check: clientLimitFindings,
  },
  {
    id: "broker-limit-blocks-jobs",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The broker property `max.connections` should not be low, because it also applies to the platform's Jobs and to `status`.",
    check: brokerLimitFindings,
  },
];
