/**
 * Rules that are checked against the cluster before a change. They can be listed in `allowUnsafe` like any
 * other rule.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { OverridableRule } from "./allowUnsafe.ts";

export const PREFLIGHT_RULE: OverridableRule & Pick<SettingsRule, "summary"> = {
  id: "preflight",
  overridable: true,
  expires: true,
  summary:
    "Before nodes restart, the quorum keeps its majority without one controller, all replicas are in sync and no partition is being reassigned: otherwise a rolling restart could stop writes or lose records.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT_RULE] as const;

/** The rules that stacks/state/rules/customResources.ts checks against the API server. */
export const CUSTOM_RESOURCE_RULES = {
  certManager: {
    id: "cert-manager-missing",
    overridable: true,
    summary: "The cluster has cert-manager before the stack gets its first Certificate, unless the stack installs it.",
  },
  prometheusOperator: {
    id: "prometheus-operator-missing",
    overridable: true,
    summary:
      "The cluster has the CRDs of Prometheus Operator before the stack gets a PodMonitor, PrometheusRule or AlertmanagerConfig.",
  },
  gatewayApi: {
    id: "gateway-api-missing",
    overridable: true,
    summary: "The cluster has Gateway API 1.5 or later before the stack gets its first TLSRoute.",
  },
} as const satisfies Record<string, OverridableRule & Pick<SettingsRule, "summary">>;
