/** Rejected changes to TLS options and to listeners without authentication, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import {
  OFFICE_LISTENER,
  stackWithListeners,
  withApps,
  withLegacy,
  withOffice,
} from "../../../../../support/settings/additionalListeners.ts";
import type { ChangeCases } from "./case.ts";

const LEGACY = "listeners.additional.legacy";
const secured = (security: SettingsInput["security"] = {}) => stackWithListeners({}, { security });
const PLAINTEXT_ALONGSIDE = {
  mode: "plaintext",
  listeners: { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } },
} as const;
const OLD_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
const withLogin = (namespaces: string[]) => withLegacy({ authentication: null, tls: true, namespaces });

export const LISTENER_SECURITY: ChangeCases = {
  "tls-options-split-cluster": [
    {
      what: "a switch from one version to the other",
      from: secured({ tlsVersions: ["TLSv1.2"] }),
      bad: secured({ tlsVersions: ["TLSv1.3"] }),
      good: secured({ tlsVersions: ["TLSv1.2", "TLSv1.3"] }),
      at: "security.tlsVersions",
      says: 'security.tlsVersions="[TLSv1.2, TLSv1.3]"',
    },
    {
      what: "suites that are common only in the older version, to which nodes do not fall back",
      from: secured(),
      bad: secured({ cipherSuites: ["TLS_CHACHA20_POLY1305_SHA256", OLD_SUITE] }),
      good: secured({ cipherSuites: ["TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256", OLD_SUITE] }),
      at: "security.cipherSuites",
      says: "newest common version",
    },
  ],
  "anonymous-port-reused": [
    {
      what: "load balancers on the port of an anonymous listener",
      from: withLegacy(),
      bad: withOffice({ port: 9097 }),
      good: withOffice(),
      at: "listeners.additional.office.port",
      says: `${LEGACY}.port`,
    },
    {
      what: "the same listener with load balancers",
      from: withLegacy(),
      bad: stackWithListeners({ legacy: { ...OFFICE_LISTENER, port: 9097 } }),
      good: stackWithListeners({ legacy: OFFICE_LISTENER }),
      at: `${LEGACY}.port`,
      says: "choose another port",
    },
    {
      what: "an anonymous listener on the port of the external listener",
      from: stackWithListeners({}, { externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test" } }),
      bad: withLegacy({ port: 9094 }),
      good: withLegacy(),
      at: `${LEGACY}.port`,
      says: "externalAccess.port",
    },
    {
      what: "an anonymous listener on the port of a listener whose policy is deleted last",
      from: withApps({ port: 9097 }),
      bad: withLegacy(),
      good: withLegacy({ port: 9098 }),
      at: `${LEGACY}.port`,
      says: "listeners.additional.apps.port",
    },
    {
      what: "more namespaces in the deployment that adds a login",
      from: withLegacy(),
      bad: withLogin(["meters", "shop"]),
      good: withLogin(["meters"]),
      at: `${LEGACY}.port`,
      says: "without a login",
    },
  ],
  "anonymous-beside-plaintext": [
    {
      what: "a new anonymous listener while the plaintext mode closes",
      from: secured({ alongside: PLAINTEXT_ALONGSIDE }),
      bad: withLegacy(),
      good: secured(),
      at: LEGACY,
      says: "close the plaintext mode in one deployment",
    },
    {
      what: "the removal of an anonymous listener while the plaintext mode opens",
      from: withLegacy(),
      bad: secured({ alongside: PLAINTEXT_ALONGSIDE }),
      good: secured(),
      at: LEGACY,
      says: "remove the listener in one deployment",
    },
  ],
};
