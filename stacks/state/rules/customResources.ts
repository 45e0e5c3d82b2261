/**
 * Checks before a deployment that the cluster serves every kind of custom resource that the stack is about to get.
 * Pulumi's preview does not report a kind that the cluster lacks, so without this check the deployment would fail
 * halfway.
 */
import { certManager } from "../../../components/certificates/index.ts";
import { GATEWAY_API } from "../../../components/externalAccess/routes.ts";
import type { Settings } from "../../../components/settings.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import { componentSpecsForSettings, ignoreObjectGenerationError } from "../../contents.ts";
import { applyRuleOverrides } from "../../settings/rules/allowUnsafe.ts";
import { CUSTOM_RESOURCE_RULES } from "../../settings/rules/inCluster.ts";
import { previousSettings } from "../foreignObjects.ts";
import type { PreviousUpdate } from "../read.ts";

/** Lists the kinds that the cluster serves in one API version, such as `cert-manager.io/v1`. */
export type ServedKindsLookup = (settings: Settings, apiVersion: string) => Promise<readonly string[]>;

export const findServedKindsInCluster: ServedKindsLookup = async ({ kubernetes }, apiVersion) => {
  const { custom, ignoreStatus } = await loadKubernetesClient(kubernetes);
  const [group = "", version = ""] = apiVersion.split("/");
  const list = await custom.getAPIResources({ group, version }).catch(ignoreStatus(404));
  return (list?.resources ?? []).map(({ kind }) => kind);
};

/** The software that defines the kinds of an API group. */
interface Prerequisite {
  readonly group: string;
  readonly title: string;
  readonly rule: string;
  readonly path: string;
  readonly remedy: string;
  readonly isInstalledByStack?: (settings: Settings) => boolean;
}

const PREREQUISITES: readonly Prerequisite[] = [
  {
    group: "cert-manager.io",
    title: "cert-manager",
    rule: CUSTOM_RESOURCE_RULES.certManager.id,
    path: "certificates.certManager",
    remedy:
      "install cert-manager 1.15 or later (cert-manager.io/docs/installation), or set certificates.certManager=install",
    isInstalledByStack: certManager.isEnabled,
  },
  {
    group: "monitoring.coreos.com",
    title: "Prometheus Operator",
    rule: CUSTOM_RESOURCE_RULES.prometheusOperator.id,
    path: "monitoring.operator",
    remedy: "install Prometheus Operator with its CRDs (prometheus-operator.dev), or set monitoring.operator=false",
  },
  {
    group: GATEWAY_API.group,
    title: "Gateway API",
    rule: CUSTOM_RESOURCE_RULES.gatewayApi.id,
    path: "externalAccess.gateway",
    remedy: "install the CRDs of Gateway API 1.5 or later and a controller for them, or use load balancers",
  },
];

interface CustomKind {
  readonly apiVersion: string;
  readonly kind: string;
}

const formatKind = ({ apiVersion, kind }: CustomKind): string => `${kind} in ${apiVersion}`;

function listCustomKinds(settings: Settings): CustomKind[] {
  const objects = filterByKind(componentSpecsForSettings(settings), "CustomResource");
  return [...new Map(objects.map(({ body }) => [formatKind(body), body])).values()];
}

/**
 * Checks the kinds that the last finished deployment did not have, so that most deployments send no request.
 * @param isWholeProgram false if the platform is part of another program. That program may install the CRDs in the same
 * deployment, so a missing kind is only a warning.
 * @returns the warnings
 * @throws SettingsError that lists the missing kinds
 */
export async function assertCustomResourcesServed(
  previous: PreviousUpdate,
  next: Settings,
  findServedKinds: ServedKindsLookup,
  isWholeProgram: boolean,
): Promise<SettingsProblem[]> {
  const before = previousSettings(previous, next);
  const known = new Set(before ? ignoreObjectGenerationError(() => listCustomKinds(before)).map(formatKind) : []);
  const added = listCustomKinds(next).filter((kind) => !known.has(formatKind(kind)));
  const findings = await Promise.all(
    PREREQUISITES.filter(({ isInstalledByStack }) => !isInstalledByStack?.(next)).map((prerequisite) =>
      findMissingKinds(prerequisite, added, (apiVersion) => findServedKinds(next, apiVersion)),
    ),
  );
  const problems = applyRuleOverrides(
    isWholeProgram ? findings.flat() : findings.flat().map(asWarning),
    next.allowUnsafe,
  );
  if (problems.some(({ severity }) => severity === "error")) throw new SettingsError(problems);
  return problems;
}

const asWarning = (problem: SettingsProblem): SettingsProblem => ({
  ...problem,
  severity: "warning",
  remedy: `unless this program installs it first, ${problem.remedy}`,
});

async function findMissingKinds(
  { group, title, rule, path, remedy }: Prerequisite,
  kinds: readonly CustomKind[],
  lookUp: (apiVersion: string) => Promise<readonly string[]>,
): Promise<SettingsProblem[]> {
  const needed = kinds.filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`));
  const versions = [...new Set(needed.map(({ apiVersion }) => apiVersion))];
  // Skip the check if a query fails. Either there is no cluster yet, or the Kubernetes provider will report the error.
  const served = await Promise.all(versions.map(lookUp)).catch(() => undefined);
  if (served === undefined) return [];
  const missing = needed.filter(({ apiVersion, kind }) => !served[versions.indexOf(apiVersion)]?.includes(kind));
  if (missing.length === 0) return [];
  const names = missing.map(({ kind }) => kind).join(", ");
  const found = served.flat().length === 0 ? `a cluster with no ${title}` : `a cluster whose ${title} has no ${names}`;
  return [{ rule, severity: "error", path, found, expected: missing.map(formatKind).join(", "), remedy }];
}
