/** Where clients connect, with and without a login. */
import type { SecurityProtocol } from "./listeners.ts";
import {
  asksForLogin,
  type ModeListeners,
  openListeners,
  protocolsOf,
  type Security,
  type SecurityInput,
} from "./security/modes.ts";

/** Where clients connect. */
export interface ClientEndpoint {
  readonly protocol: SecurityProtocol;
  /** Client port of the brokers. */
  readonly port: number;
}

/** Where clients log in. */
export interface LoginEndpoint extends ClientEndpoint {
  /** Whether nodes and the platform log in there too. Else they still use the listeners without a login. */
  readonly used: boolean;
}

const endpointOf = ({ mode, listeners }: ModeListeners, { security }: Security): ClientEndpoint => ({
  protocol: protocolsOf(mode, security.betweenNodes).CLIENT,
  port: listeners.client.port,
});

/** Of the listeners in use if these ask for a login, else of those that are open beside them; undefined without any. */
export function saslEndpoint(input: Pick<SecurityInput, "security" | "listeners">): LoginEndpoint | undefined {
  const found = openListeners(input).find(({ mode }) => asksForLogin(mode));
  return found && { ...endpointOf(found, input), used: found.mode === input.security.mode };
}

/**
 * Where applications connect that know of no login: without one for as long as such listeners are open, so that whoever has not
 * moved yet may restart; else at the listeners in use.
 */
export function defaultEndpoint(input: Pick<SecurityInput, "security" | "listeners">): ClientEndpoint {
  const open = openListeners(input);
  return endpointOf(open.find(({ mode }) => !asksForLogin(mode)) ?? open[0], input);
}
