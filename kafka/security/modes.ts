/** Security modes: the listeners that each opens, and the protocol of each listener. */
import { FIRST_PASSWORDS, openLogins, type PlatformPasswords } from "../access/platformLogins.ts";
import type { ListenerPorts, ListenerProtocols, ListenerSet, ListenerSets, SecurityProtocol } from "../listeners.ts";
import type { Tokens } from "./tokens.ts";

export type SecurityMode = "plaintext" | "scram" | "scram-tls";
/** How nodes know each other under `scram-tls`: by certificates alone, or by passwords over TLS as clients do. */
export type BetweenNodes = "tls" | "scram";

/** Listeners of a mode, with their ports. */
export interface ModeListeners {
  readonly mode: SecurityMode;
  readonly listeners: ListenerPorts;
}

export interface SecurityInput {
  readonly security: {
    /** The mode that nodes and the platform use. */
    readonly mode: SecurityMode;
    readonly betweenNodes: BetweenNodes;
    /** Those of another mode, open beside the others while a running cluster goes from one mode to the other; default none. */
    readonly alongside?: ModeListeners | null | undefined;
    /** Default the first ones. */
    readonly platformPasswords?: PlatformPasswords | undefined;
    /** Clients that log in by tokens beside those with passwords; default none. */
    readonly tokens?: Tokens | undefined;
  };
  readonly listeners: ListenerPorts;
  readonly externalAccess: {
    readonly enabled: boolean;
    readonly port: number;
    readonly mirrorPort?: number | null;
    readonly certificate?: object | null;
  };
}
export type Security = Pick<SecurityInput, "security">;

const PLAINTEXT = all("PLAINTEXT");
const PROTOCOLS: Readonly<Record<SecurityMode, Readonly<Record<BetweenNodes, ListenerProtocols>>>> = {
  plaintext: { tls: PLAINTEXT, scram: PLAINTEXT },
  scram: { tls: all("SASL_PLAINTEXT"), scram: all("SASL_PLAINTEXT") },
  "scram-tls": { tls: { CLIENT: "SASL_SSL", REPLICATION: "SSL", CONTROLLER: "SSL" }, scram: all("SASL_SSL") },
};
const SUFFIXES: Readonly<Record<SecurityMode, string>> = { plaintext: "", scram: "_SCRAM", "scram-tls": "_TLS" };

function all(protocol: SecurityProtocol): ListenerProtocols {
  return { CLIENT: protocol, REPLICATION: protocol, CONTROLLER: protocol };
}

export const protocolsOf = (mode: SecurityMode, betweenNodes: BetweenNodes): ListenerProtocols =>
  PROTOCOLS[mode][betweenNodes];

/** The protocol of each listener that nodes and the platform use. */
export const listenerProtocols = ({ security }: Security): ListenerProtocols =>
  PROTOCOLS[security.mode][security.betweenNodes];

/** The modes of all listeners that are open, the one in use first. */
export const openModes = ({ security }: Security): readonly SecurityMode[] => [
  security.mode,
  ...(security.alongside ? [security.alongside.mode] : []),
];

/** What is open, the listeners in use first. */
export const openListeners = ({
  security: { mode, alongside },
  listeners,
}: Pick<SecurityInput, "security" | "listeners">): readonly [ModeListeners, ...ModeListeners[]] => [
  { mode, listeners },
  ...(alongside ? [alongside] : []),
];

/** All listeners that are open, those in use first. Clients outside the cluster have one of the mode that is in use. */
export function listenerSets(input: SecurityInput): ListenerSets {
  const { enabled, port, mirrorPort } = input.externalAccess;
  const set = ({ mode, listeners }: ModeListeners): ListenerSet => ({
    suffix: SUFFIXES[mode],
    ports: listeners,
    protocols: PROTOCOLS[mode][input.security.betweenNodes],
  });
  const [used, ...beside] = openListeners(input);
  const outside = enabled ? { external: port, mirror: mirrorPort ?? undefined } : {};
  return [{ ...set(used), ...outside }, ...beside.map(set)];
}

/** Listener → port, for each certificate that a broker serves to clients; undefined without TLS. */
export function certificatePorts({
  security,
  listeners,
  externalAccess,
}: SecurityInput): Record<string, number> | undefined {
  if (security.mode !== "scram-tls") return undefined;
  const { enabled, certificate, port } = externalAccess;
  return { client: listeners.client.port, ...(enabled && certificate ? { external: port } : {}) };
}

/** Whether clients log in, at some listener at least. */
export const logsIn = (input: Security): boolean => openModes(input).some(asksForLogin);

export const passwordsOf = ({ security }: Security): PlatformPasswords => security.platformPasswords ?? FIRST_PASSWORDS;

/** Users of the platform whose passwords open, with their files: what new storage knows from the start. */
export const initialScramUsers = (input: Security): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (["broker", "admin"] as const).flatMap((of) =>
      openLogins(of, passwordsOf(input)).map(({ username, file }) => [username, file]),
    ),
  );

/** Whether connections are encrypted, at some listener at least. */
export const encrypts = (input: Security): boolean => openModes(input).includes("scram-tls");

export const asksForLogin = (mode: SecurityMode): boolean => mode !== "plaintext";
