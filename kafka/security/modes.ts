/** Defines the security modes, the listeners that each mode opens, and the protocol of each listener. */
import {
  acceptedPlatformLogins,
  INITIAL_PASSWORD_ROTATION,
  type PlatformPasswordRotation,
} from "../access/platformLogins.ts";
import { type AdditionalListenersSection, listAdditionalListeners } from "../additionalListeners.ts";
import type { ListenerPorts, ListenerProtocols, ListenerSet, ListenerSets, SecurityProtocol } from "../listeners.ts";
import { type ListenerCertificatesView, listListenersWithCertificate } from "./listenerCertificates.ts";
import type { ListenerOptions, TlsOptions } from "./listenerOptions.ts";
import type { TokenAuthSettings } from "./tokens.ts";

export type SecurityMode = "plaintext" | "scram" | "scram-tls";
/**
 * How nodes authenticate to each other in `scram-tls` mode: with certificates only, or with passwords over TLS like
 * clients.
 */
export type InterNodeAuthentication = "tls" | "scram";

/** A security mode with the ports of its listeners. */
export interface SecurityModeListeners {
  readonly mode: SecurityMode;
  readonly listeners: ListenerPorts;
}

export interface SecuritySettingsView {
  readonly security: TlsOptions & {
    /** The mode that the nodes and the platform use. */
    readonly mode: SecurityMode;
    readonly betweenNodes: InterNodeAuthentication;
    /**
     * The listeners of a second mode, which are open while a running cluster changes modes. By default there are none.
     */
    readonly alongside?: SecurityModeListeners | null | undefined;
    /** The state of the password rotation. Defaults to the first generation. */
    readonly platformPasswords?: PlatformPasswordRotation | undefined;
    /** The settings for clients that authenticate with tokens instead of passwords. By default there are none. */
    readonly tokens?: TokenAuthSettings | undefined;
  };
  readonly listeners: ListenerPorts & AdditionalListenersSection & { readonly client: ListenerOptions };
  readonly externalAccess: ListenerCertificatesView["externalAccess"] &
    ListenerOptions & { readonly mirrorPort?: number | null };
}
export type SecuritySectionView = Pick<SecuritySettingsView, "security">;

const PLAINTEXT = sameProtocol("PLAINTEXT");
const PROTOCOLS: Readonly<Record<SecurityMode, Readonly<Record<InterNodeAuthentication, ListenerProtocols>>>> = {
  plaintext: { tls: PLAINTEXT, scram: PLAINTEXT },
  scram: { tls: sameProtocol("SASL_PLAINTEXT"), scram: sameProtocol("SASL_PLAINTEXT") },
  "scram-tls": { tls: { CLIENT: "SASL_SSL", REPLICATION: "SSL", CONTROLLER: "SSL" }, scram: sameProtocol("SASL_SSL") },
};
const SUFFIXES: Readonly<Record<SecurityMode, string>> = { plaintext: "", scram: "_SCRAM", "scram-tls": "_TLS" };

function sameProtocol(protocol: SecurityProtocol): ListenerProtocols {
  return { CLIENT: protocol, REPLICATION: protocol, CONTROLLER: protocol };
}

export const protocolsForSecurityMode = (
  mode: SecurityMode,
  betweenNodes: InterNodeAuthentication,
): ListenerProtocols => PROTOCOLS[mode][betweenNodes];

/** Returns the protocol of each listener that the nodes and the platform use. */
export const activeListenerProtocols = ({ security }: SecuritySectionView): ListenerProtocols =>
  PROTOCOLS[security.mode][security.betweenNodes];

/** Returns the modes of all open listeners, with the active mode first. */
export const enabledSecurityModes = ({ security }: SecuritySectionView): readonly SecurityMode[] => [
  security.mode,
  ...(security.alongside ? [security.alongside.mode] : []),
];

/** Returns the mode and ports of all open listeners, with the active mode first. */
export const listenersPerSecurityMode = ({
  security: { mode, alongside },
  listeners,
}: Pick<SecuritySettingsView, "security" | "listeners">): readonly [
  SecurityModeListeners,
  ...SecurityModeListeners[],
] => [{ mode, listeners }, ...(alongside ? [alongside] : [])];

/** Returns all open listener sets, with the active set first. Only that set has external and additional listeners. */
export function buildListenerSets(input: SecuritySettingsView): ListenerSets {
  const { enabled, port, mirrorPort } = input.externalAccess;
  const toListenerSet = ({ mode, listeners }: SecurityModeListeners): ListenerSet => ({
    suffix: SUFFIXES[mode],
    ports: listeners,
    protocols: PROTOCOLS[mode][input.security.betweenNodes],
  });
  const [used, ...alongside] = listenersPerSecurityMode(input);
  const externalPorts = enabled ? { external: port, mirror: mirrorPort ?? undefined } : {};
  const additional = listAdditionalListeners(input.listeners);
  return [{ ...toListenerSet(used), ...externalPorts, additional }, ...alongside.map(toListenerSet)];
}

/**
 * Returns one port for each certificate that a broker presents to clients, by listener. Returns undefined if TLS is
 * off.
 */
export function clientTlsPorts(input: SecuritySettingsView): Record<string, number> | undefined {
  if (input.security.mode !== "scram-tls") return undefined;
  const ownPorts = listListenersWithCertificate(input).map(
    ({ kafkaName, port }) => [kafkaName.toLowerCase(), port] as const,
  );
  return { client: input.listeners.client.port, ...Object.fromEntries(ownPorts) };
}

/** Returns whether at least one listener requires clients to authenticate. */
export const usesSasl = (input: SecuritySectionView): boolean => enabledSecurityModes(input).some(modeRequiresSasl);

export const currentPasswordRotation = ({ security }: SecuritySectionView): PlatformPasswordRotation =>
  security.platformPasswords ?? INITIAL_PASSWORD_ROTATION;

/** Returns the platform users that new storage is formatted with, each mapped to its password file. */
export const initialScramUsers = (input: SecuritySectionView): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (["broker", "admin"] as const).flatMap((passwordKind) =>
      acceptedPlatformLogins(passwordKind, currentPasswordRotation(input)).map(({ username, file }) => [
        username,
        file,
      ]),
    ),
  );

/** Returns whether at least one listener uses TLS. */
export const usesTls = (input: SecuritySectionView): boolean => enabledSecurityModes(input).includes("scram-tls");

export const modeRequiresSasl = (mode: SecurityMode): boolean => mode !== "plaintext";
