/** The rules that came with additional listeners. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import {
  OFFICE_LISTENER,
  stackWithListeners,
  withApps,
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

export const ADDITIONAL_LISTENERS: CasesByRule = {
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
