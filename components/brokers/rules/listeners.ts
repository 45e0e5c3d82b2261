/** Rules for listeners, for example that two listeners in a pod cannot share a port. */

import { LISTENER_SETTING_KEYS, type ListenerPorts } from "../../../kafka/listeners.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../rule.ts";
import { SIDECAR_CONTRACT } from "../sidecarContract.ts";

/** Ports that other components use in the same pods or Services. */
const RESERVED_PORTS: Readonly<Record<number, string>> = {
  7071: "broker metrics",
  [SIDECAR_CONTRACT.port]: "the sidecar",
  [SIDECAR_CONTRACT.gatePort]: "the sidecar's gate",
};

export const LISTENER_RULES: readonly SettingsRule[] = [
  {
    id: "listener-port-clash",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Each listener has a port of its own, and none has that of the metrics (7071) or of the sidecar (9080, 9081).",
    check: ({ listeners, externalAccess, security: { alongside } }) => {
      const taken = new Map<number, string>(Object.entries(RESERVED_PORTS).map(([port, user]) => [Number(port), user]));
      const ports = (path: string, listenerPorts: ListenerPorts) =>
        LISTENER_SETTING_KEYS.map((name) => ({
          path: `${path}.${name}.port`,
          port: listenerPorts[name].port,
        }));
      const internalPorts = [
        ...ports("listeners", listeners),
        ...(alongside ? ports("security.alongside.listeners", alongside.listeners) : []),
      ];
      const externalPorts = (["port", "mirrorPort"] as const).flatMap((key) => {
        const port = externalAccess[key];
        return externalAccess.enabled && port !== null ? [{ path: `externalAccess.${key}`, port }] : [];
      });
      return [...internalPorts, ...externalPorts].flatMap(({ path, port }) => {
        const other = taken.get(port);
        taken.set(port, other ?? path);
        if (other === undefined) return [];
        return [{ path, found: `${port}, also of ${other}`, expected: "a port of its own", remedy: `change ${path}` }];
      });
    },
  },
  {
    id: "alongside-same-mode",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Additional listeners have another security mode than those in use.",
    check: ({ security: { mode, alongside } }) =>
      alongside?.mode === mode
        ? [
            {
              path: "security.alongside.mode",
              found: mode,
              expected: `another mode than security.mode=${mode}`,
              remedy: "set security.alongside=null, or its mode to the one that the stack goes to",
            },
          ]
        : [],
  },
  {
    id: "alongside-external-access",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "External clients have one listener, in the mode in use: a change disconnects them until they change too.",
    check: ({ security: { alongside }, externalAccess }) =>
      alongside !== null && externalAccess.enabled
        ? [
            {
              path: "security.alongside",
              found: `mode ${alongside.mode}, with externalAccess.enabled`,
              expected: "no clients outside the cluster while the mode changes",
              remedy:
                "agree on the time of the up that changes security.mode with those who run these clients, and name alongside-external-access in allowUnsafe",
            },
          ]
        : [],
  },
];
