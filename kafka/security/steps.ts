/**
 * Defines how a running cluster changes its security mode, in three deployments. First the new mode's listeners open
 * next to the active ones, then the two swap places, and finally the old listeners close. Throughout each rolling
 * restart, all nodes listen on the listeners that are in use.
 */
import { LISTENER_SETTING_KEYS, type ListenerPorts } from "../listeners.ts";
import type { SecurityMode, SecurityModeListeners, SecuritySettingsView } from "./modes.ts";

/** The active listeners, and any additional listeners that are open next to them. */
export interface ListenerModeState {
  readonly used: SecurityModeListeners;
  readonly alongside: SecurityModeListeners | null;
}

/** Returns the listeners that the settings open. */
export function listenerModeState({
  security,
  listeners,
}: Pick<SecuritySettingsView, "security" | "listeners">): ListenerModeState {
  // The options of the client listener apply in both modes, so they must not move into `security.alongside`.
  const ports = { ...listeners, client: { port: listeners.client.port } };
  return { used: { mode: security.mode, listeners: ports }, alongside: security.alongside ?? null };
}

const samePorts = (a: ListenerPorts, b: ListenerPorts): boolean =>
  LISTENER_SETTING_KEYS.every((key) => a[key].port === b[key].port);
const sameListeners = (a: SecurityModeListeners | null, b: SecurityModeListeners | null): boolean =>
  a === null || b === null ? a === b : a.mode === b.mode && samePorts(a.listeners, b.listeners);

/**
 * Returns whether a change is a single step, which opens additional listeners, closes them, or swaps them with the
 * active ones.
 */
export function isSingleSecurityStep(before: ListenerModeState, after: ListenerModeState): boolean {
  if (before.used.mode === after.used.mode) {
    return before.alongside === null || after.alongside === null || sameListeners(before.alongside, after.alongside);
  }
  return (
    before.alongside !== null &&
    sameListeners(after.used, before.alongside) &&
    sameListeners(after.alongside, before.used)
  );
}

/** Returns the next step from `before` towards a mode. */
export function nextSecurityStep(before: ListenerModeState, towards: SecurityMode): ListenerModeState {
  const { used, alongside } = before;
  if (used.mode === towards) return { used, alongside: null };
  if (alongside === null) return { used, alongside: { mode: towards, listeners: offsetPorts(used.listeners) } };
  return alongside.mode === towards ? { used: alongside, alongside: used } : { used, alongside: null };
}

/** Suggests ports for the additional listeners by adding 100. It does not check whether they are free. */
function offsetPorts({ client, replication, controller }: ListenerPorts): ListenerPorts {
  const offsetPort = ({ port }: { readonly port: number }) => ({ port: port + 100 });
  return { client: offsetPort(client), replication: offsetPort(replication), controller: offsetPort(controller) };
}

/** Returns one line for the preview while two modes are open, with the current state and the possible next steps. */
export function describeSecurityTransition(
  state: ListenerModeState & { readonly alongside: SecurityModeListeners },
): string {
  const switched = nextSecurityStep(state, state.alongside.mode);
  const closed = nextSecurityStep(state, state.used.mode);
  return `${state.used.mode} in use, ${state.alongside.mode} alongside; to switch to it: ${formatListenerModeState(switched)}; to close it: ${formatListenerModeState(closed)}`;
}

/** Formats the state as the settings that produce it. */
export function formatListenerModeState({ used, alongside }: ListenerModeState): string {
  const { mode, listeners } = used;
  return `security.mode=${mode}, listeners=${formatPorts(listeners)}, security.alongside=${alongside === null ? "null" : formatListeners(alongside)}`;
}

const formatPorts = (ports: ListenerPorts): string =>
  `{ ${LISTENER_SETTING_KEYS.map((key) => `${key}: { port: ${ports[key].port} }`).join(", ")} }`;
const formatListeners = ({ mode, listeners }: SecurityModeListeners): string =>
  `{ mode: ${mode}, listeners: ${formatPorts(listeners)} }`;
