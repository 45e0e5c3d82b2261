/** A preview passes over kinds that the cluster doesn't have, and the `up` would fail halfway. So the API server is asked before. */
import { GATEWAY_API } from "../../../components/externalAccess/routes.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { lazyClient } from "../../apiServer/lazyClient.ts";
import { appliedValue } from "../appliedSettings.ts";
import type { LastUp } from "../read.ts";

/** The resources that the cluster serves in v1 of the Gateway API, such as `httproutes`. */
export type FindResources = (settings: Settings) => Promise<readonly string[]>;

export const resourcesInCluster: FindResources = async ({ kubernetes }) => {
  const { custom, ignoring } = await lazyClient(kubernetes);
  const list = await custom.getAPIResources(GATEWAY_API).catch(ignoring(404));
  return (list?.resources ?? []).map(({ name }) => name);
};

/** @throws SettingsError where a stack is to get its first routes, and the cluster has no TLSRoute v1 */
export async function checkGatewayApi(last: LastUp, next: Settings, find: FindResources): Promise<void> {
  const { enabled, gateway } = next.externalAccess;
  const applied = (key: string) => appliedValue(last.applied, `externalAccess.${key}`);
  if (!enabled || gateway === null || (applied("enabled") === true && applied("gateway.name") !== null)) return;
  // Without an answer the provider gets none either, and says so.
  const served = await find(next).catch(() => undefined);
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
