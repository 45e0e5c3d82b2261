/** Warns about choices that the first deployment makes permanent, while they can still be changed. */

import type { Settings } from "../../../components/settings.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { isDynamicQuorum } from "../../../kafka/quorum.ts";
import { hasDedicatedControllers, hasKraftVoters } from "./rule.ts";

/** @param isDeployed whether a deployment of the stack has finished */
export function firstDeploymentWarnings(isDeployed: boolean, settings: Settings): SettingsProblem[] {
  if (isDeployed || !hasKraftVoters(settings) || hasDedicatedControllers(settings) || isDynamicQuorum(settings))
    return [];
  const replicas = countBrokers(settings);
  return [
    {
      rule: "voters-changed",
      severity: "warning",
      message: `${replicas === 1 ? "One node is" : `${replicas} nodes are`} both broker and controller, so the number of brokers cannot change after the first deployment.`,
      path: "controllers.mode",
      found: `combined: ${replicas === 1 ? "one node is" : `${replicas} nodes are`} broker and controller`,
      expected: "as many brokers as the stack will ever need",
      remedy: "if the cluster must be able to grow, set controllers.mode=dedicated and controllers.replicas=3 now",
    },
  ];
}
