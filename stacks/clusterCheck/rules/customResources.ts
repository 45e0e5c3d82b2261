/**
 * Checks that the cluster serves every kind of custom resource that the stack is about to get. Pulumi's preview does
 * not report a kind that the cluster lacks, so the deployment would fail halfway.
 */
import { certManager } from "../../../components/certificates/index.ts";
import { ROUTE_API } from "../../../components/externalAccess/openshiftRoutes.ts";
import { GATEWAY_API } from "../../../components/externalAccess/routes.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatCustomKind } from "../needs.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** The software that defines the kinds of an API group. */
interface Prerequisite extends Pick<ClusterProblem, "rule" | "path" | "remedy"> {
  readonly group: string;
  readonly title: string;
  readonly isInstalledByStack?: (settings: Settings) => boolean;
}

const PREREQUISITES: readonly Prerequisite[] = [
  {
    group: "cert-manager.io",
    title: "cert-manager",
    rule: "cert-manager-missing",
    path: "certificates.certManager",
    remedy:
      "install cert-manager 1.15 or later (cert-manager.io/docs/installation), or set certificates.certManager=install",
    isInstalledByStack: certManager.isEnabled,
  },
  {
    group: "monitoring.coreos.com",
    title: "Prometheus Operator",
    rule: "prometheus-operator-missing",
    path: "monitoring.operator",
    remedy: "install Prometheus Operator with its CRDs (prometheus-operator.dev), or set monitoring.operator=false",
  },
  {
    group: GATEWAY_API.group,
    title: "Gateway API",
    rule: "gateway-api-missing",
    path: "externalAccess.gateway",
    remedy: "install the CRDs of Gateway API 1.5 or later and a controller for them, or use load balancers",
  },
  {
    group: ROUTE_API.group,
    title: "OpenShift Route API",
    rule: "route-api-missing",
    path: "externalAccess.type",
    remedy: "select an OpenShift cluster, or set externalAccess.type=loadBalancer",
  },
];

export function customResourceProblems({
  settings,
  needs,
  facts: { servedKinds = {} },
}: ClusterRuleInput): ClusterProblem[] {
  return PREREQUISITES.flatMap(({ group, title, rule, path, remedy, isInstalledByStack }): ClusterProblem[] => {
    const needed = needs.customKinds.filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`));
    const missing = needed.filter(({ apiVersion, kind }) => servedKinds[apiVersion]?.includes(kind) === false);
    if (missing.length === 0 || isInstalledByStack?.(settings)) return [];
    const found = needed.some(({ apiVersion }) => servedKinds[apiVersion]?.length)
      ? `a cluster whose ${title} has no ${missing.map(({ kind }) => kind).join(", ")}`
      : `a cluster with no ${title}`;
    return [{ rule, severity: "error", path, found, expected: missing.map(formatCustomKind).join(", "), remedy }];
  });
}
