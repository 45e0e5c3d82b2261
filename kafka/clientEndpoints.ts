/** Determines the endpoints that clients connect to, with and without authentication. */
import type { SecurityProtocol } from "./listeners.ts";
import {
  listenersPerSecurityMode,
  modeRequiresSasl,
  protocolsForSecurityMode,
  type SecurityModeListeners,
  type SecuritySectionView,
  type SecuritySettingsView,
} from "./security/modes.ts";

/** The protocol and port that clients connect with. */
export interface ClientEndpoint {
  readonly protocol: SecurityProtocol;
  /** The brokers' client port. */
  readonly port: number;
}

/** An endpoint at which clients authenticate. */
export interface SaslEndpoint extends ClientEndpoint {
  /**
   * Whether the nodes and the platform authenticate there too. If not, they still use the unauthenticated listeners.
   */
  readonly used: boolean;
}

const toClientEndpoint = (
  { mode, listeners }: SecurityModeListeners,
  { security }: SecuritySectionView,
): ClientEndpoint => ({
  protocol: protocolsForSecurityMode(mode, security.betweenNodes).CLIENT,
  port: listeners.client.port,
});

/**
 * Returns the endpoint of the active listeners if they require authentication, or else of the additional listeners.
 * Returns undefined if neither does.
 */
export function findSaslEndpoint(
  input: Pick<SecuritySettingsView, "security" | "listeners">,
): SaslEndpoint | undefined {
  const found = listenersPerSecurityMode(input).find(({ mode }) => modeRequiresSasl(mode));
  return found && { ...toClientEndpoint(found, input), used: found.mode === input.security.mode };
}

/**
 * Returns the endpoint for applications that have no credentials. It is the unauthenticated listener while one is open,
 * so that applications that have not migrated yet can still restart. Otherwise it is the active listener.
 */
export function defaultClientEndpoint(input: Pick<SecuritySettingsView, "security" | "listeners">): ClientEndpoint {
  const open = listenersPerSecurityMode(input);
  return toClientEndpoint(open.find(({ mode }) => !modeRequiresSasl(mode)) ?? open[0], input);
}
