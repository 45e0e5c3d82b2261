/** The rules that came with additional listeners. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import {
  OFFICE_LISTENER,
  stackWithListeners,
  withApps,
  withLegacy,
  withOffice,
} from "../../../../../support/settings/additionalListeners.ts";
import type { CasesByRule } from "./case.ts";

const OFFICE = "listeners.additional.office";
const APPS = "listeners.additional.apps";
const ISSUER = { name: "company", kind: "ClusterIssuer" };

const external = (keys: SettingsInput["externalAccess"] = {}): SettingsInput => ({
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", ...keys },
});
const NODE_PORTS = { type: "nodePort", nodePorts: { first: 30_092 } } as const;
const named = (name: string): SettingsInput =>
  stackWithListeners({ [name]: OFFICE_LISTENER }, { names: { bootstrap: "k".repeat(50) } });

const LEGACY = "listeners.additional.legacy";
const PLAINTEXT_ALONGSIDE = {
  mode: "plaintext",
  listeners: { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } },
} as const;

const ANONYMOUS_LISTENERS: CasesByRule = {
  "anonymous-listener-exposed": [
    {
      what: "load balancers",
      bad: withLegacy({ ...OFFICE_LISTENER, namespaces: null }),
      good: withLegacy(),
      at: `${LEGACY}.type`,
      says: `set ${LEGACY}.type=internal`,
    },
    {
      what: "a stack without network policies",
      bad: withLegacy({}, { security: { networkPolicies: false } }),
      good: withLegacy(),
      at: "security.networkPolicies",
      says: "set security.networkPolicies=true",
    },
    {
      what: "a listener that would inherit the client namespaces",
      bad: withLegacy({ namespaces: null }),
      good: withLegacy({ namespaces: [] }),
      at: `${LEGACY}.namespaces`,
      says: "whose pods may connect",
    },
  ],
  "anonymous-user-privileged": [
    {
      what: "the plaintext mode, in which the anonymous user is a super user",
      bad: withLegacy({}, { security: { alongside: PLAINTEXT_ALONGSIDE } }),
      good: withLegacy({}, { security: { alongside: { ...PLAINTEXT_ALONGSIDE, mode: "scram" } } }),
      at: "security.alongside",
      says: "super user",
    },
    {
      what: "another principal builder",
      bad: withLegacy(
        {},
        { kafka: { image: "corp.test/kafka:4.3.1", config: { "principal.builder.class": "corp.Builder" } } },
      ),
      good: withLegacy({}, { kafka: { image: "corp.test/kafka:4.3.1" } }),
      at: 'kafka.config["principal.builder.class"]',
      says: "into any user",
    },
  ],
  "listener-security-conflict": [
    {
      what: "passwords without TLS",
      bad: withApps({ tls: false }),
      good: withApps({ tls: true }),
      at: `${APPS}.tls`,
      says: "authentication: none",
    },
    {
      what: "a certificate without TLS",
      bad: withLegacy({ certificate: { secret: "corp-tls" } }),
      good: withLegacy({ certificate: { secret: "corp-tls" }, tls: true }),
      at: `${LEGACY}.certificate`,
      says: `remove ${LEGACY}.tls`,
    },
  ],
  "anonymous-access-unused": [
    {
      what: "a listener whose clients have no role",
      bad: withLegacy({}, { users: { anonymous: { roles: [] } } }),
      good: withLegacy(),
      at: "users.anonymous.roles",
      says: "neither write nor read",
    },
    {
      what: "roles without a listener",
      bad: withLegacy({ authentication: null, tls: true }),
      good: withLegacy(),
      at: "users.anonymous",
      says: "no listener with authentication: none",
    },
  ],
};

const secured = (security: SettingsInput["security"], rest: SettingsInput = {}) => withApps({}, { security, ...rest });
const ONLY_NEW = ["TLS_AES_256_GCM_SHA384"];
const [ECDSA, RSA] = ["TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"];
const WITH_SECRET = { certificate: { secret: "corp-tls" } };
const withoutListener = (rest: SettingsInput) => stackWithListeners({}, rest);

const LISTENER_OPTIONS: CasesByRule = {
  "tls-handshake-impossible": [
    {
      what: "TLS 1.2 with only the suites of TLS 1.3",
      bad: secured({ cipherSuites: ONLY_NEW }),
      good: secured({ cipherSuites: ONLY_NEW, tlsVersions: ["TLSv1.3"] }),
      at: "security.cipherSuites",
      says: 'set security.tlsVersions="[TLSv1.3]"',
    },
    {
      what: "a listener's version for which the cluster has no suite",
      bad: withApps({ tlsVersions: ["TLSv1.2"] }, { security: { cipherSuites: ONLY_NEW, tlsVersions: ["TLSv1.3"] } }),
      good: withApps({ tlsVersions: ["TLSv1.2"] }),
      at: `${APPS}.tlsVersions`,
      says: ECDSA,
    },
    {
      what: "RSA suites for the platform's certificate",
      bad: withApps({ tlsVersions: ["TLSv1.2"], cipherSuites: [RSA] }),
      good: withApps({ tlsVersions: ["TLSv1.2"], cipherSuites: [ECDSA] }),
      at: `${APPS}.cipherSuites`,
      says: "an ECDSA key",
    },
    {
      what: "ECDSA suites for a Secret that may have an RSA key",
      bad: withApps({ ...WITH_SECRET, tlsVersions: ["TLSv1.2"], cipherSuites: [ECDSA] }),
      good: withApps({ ...WITH_SECRET, tlsVersions: ["TLSv1.2"], cipherSuites: [ECDSA, RSA] }),
      at: `${APPS}.cipherSuites`,
      says: "an RSA key",
    },
  ],
  "tls-option-unused": [
    {
      what: "an RSA suite although no listener has a Secret",
      bad: secured({ cipherSuites: [...ONLY_NEW, ECDSA, RSA] }),
      good: withApps(WITH_SECRET, { security: { cipherSuites: [...ONLY_NEW, ECDSA, RSA] } }),
      at: "security.cipherSuites",
      says: RSA,
    },
    {
      what: "versions in a mode without TLS",
      bad: withoutListener({ security: { mode: "scram", tlsVersions: ["TLSv1.3"] } }),
      good: withoutListener({ security: { mode: "scram" } }),
      at: "security.tlsVersions",
      says: "set security.mode=scram-tls",
    },
  ],
  "tls-option-skips-zookeeper": [
    {
      what: "versions in a stack with ZooKeeper",
      bad: withoutListener({ security: { tlsVersions: ["TLSv1.3"] }, coordination: { mode: "zookeeper" } }),
      good: withoutListener({ coordination: { mode: "zookeeper" } }),
      at: "security.tlsVersions",
      says: "migrate to KRaft",
    },
  ],
  "broker-limit-blocks-jobs": [
    {
      what: "a low limit for all listeners",
      bad: { kafka: { config: { "max.connections": 20 } } },
      good: { kafka: { config: { "max.connections": 1000 } } },
      at: 'kafka.config["max.connections"]',
      says: "listeners.additional",
    },
  ],
  "client-limit-blocks-jobs": [
    {
      what: "a number of connections",
      bad: { listeners: { client: { maxConnections: 5000 } } },
      good: {},
      at: "listeners.client.maxConnections",
      says: "listeners.additional",
    },
    {
      what: "a low rate",
      bad: { listeners: { client: { maxConnectionCreationRate: 19 } } },
      good: { listeners: { client: { maxConnectionCreationRate: 20 } } },
      at: "listeners.client.maxConnectionCreationRate",
      says: "maxConnectionCreationRate=20",
    },
  ],
};

export const ADDITIONAL_LISTENERS: CasesByRule = {
  ...ANONYMOUS_LISTENERS,
  ...LISTENER_OPTIONS,
  "additional-listener-without-tls": [
    {
      what: "a listener in a stack without encryption",
      bad: withApps({ certificate: { secret: "corp-tls" } }, { security: { mode: "scram" } }),
      good: withApps({ certificate: { secret: "corp-tls" } }),
      at: APPS,
      says: "set security.mode=scram-tls",
    },
  ],
  "additional-listener-old-kafka": [
    {
      what: "an additional listener on Kafka 3.9",
      bad: withApps({}, { kafka: { version: "3.9.2" } }),
      good: stackWithListeners({}, { kafka: { version: "3.9.2" } }),
      at: APPS,
      says: "until you have upgraded Kafka",
    },
    {
      what: "an additional listener in ZooKeeper mode",
      bad: withOffice({}, { coordination: { mode: "zookeeper" } }),
      good: stackWithListeners({}, { coordination: { mode: "zookeeper" } }),
      at: OFFICE,
      says: "migrated to KRaft",
    },
  ],
  "listener-name-too-long": [
    {
      what: "a Service name of 64 characters",
      bad: named("corp"),
      good: named("cor"),
      at: "listeners.additional.corp",
      says: "such as cor",
    },
  ],
  "listener-host-shared": [
    {
      what: "hosts that differ from those of externalAccess only in upper and lower case",
      bad: withOffice({ hostTemplate: "B{id}.corp.test" }, external()),
      good: withOffice({}, external()),
      at: `${OFFICE}.hostTemplate`,
      says: "also a host of externalAccess",
    },
  ],
  "listener-address-shared": [
    {
      what: "a bootstrap address that externalAccess also requests",
      bad: withOffice({ addresses: { bootstrap: "192.0.2.7" } }, external({ addresses: { bootstrap: "192.0.2.7" } })),
      good: withOffice({ addresses: { bootstrap: "0.0.0.0" } }, external({ addresses: { bootstrap: "0.0.0.0" } })),
      at: `${OFFICE}.addresses.bootstrap`,
      says: "which externalAccess also requests",
    },
  ],
  "listener-namespaces-unenforced": [
    {
      what: "namespaces without network policies",
      bad: withApps({ namespaces: ["shop"] }, { security: { networkPolicies: false } }),
      good: withApps({ namespaces: ["shop"] }, { security: { networkPolicies: true } }),
      at: `${APPS}.namespaces`,
      says: "security.networkPolicies=true",
    },
  ],
  "listener-setting-wrong-type": [
    {
      what: "source ranges for an internal listener",
      bad: withApps({ sourceRanges: ["192.0.2.0/24"] }),
      good: withOffice({ sourceRanges: ["192.0.2.0/24"] }),
      at: `${APPS}.sourceRanges`,
      says: "only to a listener of type loadBalancer",
    },
    {
      what: "namespaces on a listener of type loadBalancer",
      bad: withOffice({ namespaces: ["shop"] }),
      good: withOffice(),
      at: `${OFFICE}.namespaces`,
      says: "only to a listener of type internal",
    },
    {
      what: "a loadBalancerClass with type nodePort",
      bad: stackWithListeners({}, external({ ...NODE_PORTS, loadBalancerClass: "service.k8s.aws/nlb" })),
      good: stackWithListeners({}, external({ loadBalancerClass: "service.k8s.aws/nlb" })),
      at: "externalAccess.loadBalancerClass",
      says: "with type nodePort",
    },
  ],
  "listener-certificate-source": [
    {
      what: "both an issuer and a Secret",
      bad: withApps({ certificate: { issuer: ISSUER, secret: "corp-tls" } }),
      good: withApps({ certificate: { issuer: ISSUER, wildcard: true } }),
      at: `${APPS}.certificate`,
      says: "the issuer company and the Secret corp-tls",
    },
    {
      what: "a certificate with neither an issuer nor a Secret",
      bad: stackWithListeners({}, external({ certificate: { wildcard: true } })),
      good: stackWithListeners({}, external({ certificate: { secret: "corp-tls" } })),
      at: "externalAccess.certificate",
      says: "neither issuer nor secret",
    },
    {
      what: "wildcard on a certificate that comes from a Secret",
      bad: withOffice({ certificate: { secret: "corp-tls", wildcard: true } }),
      good: withOffice({ certificate: { secret: "corp-tls" } }),
      at: `${OFFICE}.certificate.wildcard`,
      says: "has no effect",
    },
  ],
  "external-broker-annotations-extra": [
    {
      what: "four entries for three brokers",
      bad: withOffice({ brokerAnnotations: [{}, {}, {}, { tier: "bootstrap" }] }),
      good: withOffice({ brokerAnnotations: [{}, {}, {}] }),
      at: `${OFFICE}.brokerAnnotations`,
      says: "keep only the first 3",
    },
  ],
};
