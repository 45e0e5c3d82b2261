/** Rules for listeners, for example that two listeners in a pod cannot share a port. */

import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { LISTENER_SETTING_KEYS, type ListenerPorts } from "../../../kafka/listeners.ts";
import { NODE_METRICS_CONFIG } from "../../../kafka/metrics.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../rule.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { SIDECAR_CONTRACT } from "../sidecarContract.ts";

/** Ports that other components use in the same pods or Services. */
export const RESERVED_PORTS: Readonly<Record<number, string>> = {
  [NODE_METRICS_CONFIG.port]: "broker metrics",
  [SIDECAR_CONTRACT.port]: "the sidecar",
  [SIDECAR_CONTRACT.gatePort]: "the sidecar's stop gate",
};

export const LISTENER_RULES: readonly SettingsRule[] = [
  {
    id: "listener-port-clash",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Each listener must have its own port, and must not use the port of the metrics (7071) or of the sidecar (9080, 9081).",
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
      const additionalPorts = listAdditionalListeners(listeners).map((listener) => ({
        path: listenerSettingPath(listener, "port"),
        port: listener.port,
      }));
      return [...internalPorts, ...externalPorts, ...additionalPorts].flatMap(({ path, port }) => {
        const other = taken.get(port);
        taken.set(port, other ?? path);
        if (other === undefined) return [];
        return [
          {
            path,
            found: `${port}, which is also used by ${other}`,
            expected: "a port that is not in use",
            remedy: `change ${path}`,
          },
        ];
      });
    },
  },
  {
    id: "alongside-same-mode",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The listeners in `security.alongside` must use a different security mode than the current listeners.",
    check: ({ security: { mode, alongside } }) =>
      alongside?.mode === mode
        ? [
            {
              path: "security.alongside.mode",
              found: mode,
              expected: `a mode that differs from security.mode=${mode}`,
              remedy: "set security.alongside=null, or change its mode to the mode that you are migrating to",
            },
          ]
        : [],
  },
  {
    id: "alongside-external-access",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A stack must not have external or additional listeners while its security mode changes, because their clients would be disconnected until they switch to the new mode.",
    check: ({ security: { alongside }, externalAccess, listeners }) => {
      if (alongside === null) return [];
      const finding = (setting: string) => ({
        path: "security.alongside",
        found: `mode ${alongside.mode}, with ${setting}`,
      });
      const external = {
        ...finding("externalAccess.enabled"),
        expected: "no external clients while the mode changes",
        remedy:
          "agree with the owners of these clients on when security.mode changes, and allow the rule alongside-external-access",
      };
      const additional = listAdditionalListeners(listeners).map((listener) => {
        const path = listenerSettingPath(listener);
        return {
          ...finding(path),
          message: `${path} works only with the security mode scram-tls, so it cannot stay through a change of mode.`,
          expected: "no additional listeners while the mode changes",
          remedy: `remove ${path}, or finish the change of mode before you add it`,
        };
      });
      return [...(externalAccess.enabled ? [external] : []), ...additional];
    },
  },
];
