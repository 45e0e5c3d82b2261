/**
 * Checks before a deployment that the cluster has the Gateway API. Pulumi's preview does not report a kind that the
 * cluster lacks, so without this check the deployment would fail halfway.
 */
import { GATEWAY_API } from "../../../components/externalAccess/routes.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import { readAppliedValue } from "../appliedSettings.ts";
import type { PreviousUpdate } from "../read.ts";

/** Lists the resources that the cluster serves in v1 of the Gateway API, such as `httproutes`. */
export type GatewayResourceLookup = (settings: Settings) => Promise<readonly string[]>;

export const findGatewayResourcesInCluster: GatewayResourceLookup = async ({ kubernetes }) => {
  const { custom, ignoreStatus } = await loadKubernetesClient(kubernetes);
  const list = await custom.getAPIResources(GATEWAY_API).catch(ignoreStatus(404));
  return (list?.resources ?? []).map(({ name }) => name);
};

/** @throws SettingsError if the stack is about to get its first routes and the cluster has no TLSRoute v1 */
export async function assertGatewayApiInstalled(
  previous: PreviousUpdate,
  next: Settings,
  findResources: GatewayResourceLookup,
): Promise<void> {
  const { enabled, gateway } = next.externalAccess;
  const applied = (key: string) => readAppliedValue(previous.applied, `externalAccess.${key}`);
  if (!enabled || gateway === null || (applied("enabled") === true && applied("gateway.name") !== null)) return;
  // Skip the check if the query fails. The Kubernetes provider will then fail too, and report the error.
  const served = await findResources(next).catch(() => undefined);
  if (served === undefined || served.includes("tlsroutes")) return;
  throw new SettingsError([
    {
      rule: "gateway-api-missing",
      severity: "error",
      path: "externalAccess.gateway",
      found: `a cluster with ${served.length === 0 ? "no Gateway API" : "a Gateway API that has no TLSRoute v1"}`,
      expected: `TLSRoute in ${GATEWAY_API.group}/${GATEWAY_API.version}`,
      remedy: "install the CRDs of Gateway API 1.5 or later and a controller for them, or use load balancers",
    },
  ]);
}
