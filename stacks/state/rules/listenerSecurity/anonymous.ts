/**
 * Change rules for listeners without authentication. A deployment creates policies and Services first, then restarts the
 * brokers, and deletes old objects last. In between, the objects of both deployments apply to both kinds of brokers.
 */

import { listenerPolicyName, PLATFORM_ACCESS_POLICY } from "../../../../components/networkPolicies/flows.ts";
import type { Settings } from "../../../../components/settings.ts";
import { listenerSettingPath } from "../../../../components/shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../../../components/shared/settings/problem.ts";
import { isAnonymousListener, listAnonymousListeners } from "../../../../kafka/additionalListeners.ts";
import { nodeListeners } from "../../../../kafka/listeners.ts";
import { buildListenerSets, enabledSecurityModes } from "../../../../kafka/security/modes.ts";
import type { AppliedSettings } from "../../appliedSettings.ts";
import { type DeployedObjects, objectKey } from "../../deployedObjects.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule } from "../rule.ts";

interface PortUse {
  readonly port: number;
  /** The setting or the object that uses the port. */
  readonly user: string;
  readonly isAnonymous: boolean;
  /** The key of the network policy, if the port belongs to an internal additional listener or is known from a policy. */
  readonly policy?: string;
  readonly namespaces?: readonly string[] | undefined;
}

const PATHS = {
  CLIENT: "listeners.client.port",
  REPLICATION: "listeners.replication.port",
  CONTROLLER: "listeners.controller.port",
  EXTERNAL: "externalAccess.port",
  MIRROR: "externalAccess.mirrorPort",
} as const;

function listPortUses(settings: AppliedSettings): PortUse[] {
  return nodeListeners("combined", buildListenerSets(settings)).map((listener): PortUse => {
    const { port, used } = listener;
    if (listener.purpose !== "ADDITIONAL")
      return { port, user: used ? PATHS[listener.purpose] : "security.alongside", isAnonymous: false };
    const { name, type } = listener.additional;
    const use = {
      port,
      user: listenerSettingPath({ name }, "port"),
      isAnonymous: isAnonymousListener(listener.additional),
    };
    if (type !== "internal") return use;
    const policy = objectKey(settings.namespace.name, listenerPolicyName(name));
    return { ...use, policy, namespaces: settings.listeners.additional?.[name]?.namespaces };
  });
}

/** The state also contains the policies of an interrupted deployment, whose listeners no stored settings show. */
const listPolicyUses = (deployed: DeployedObjects | undefined): PortUse[] =>
  [...(deployed?.policyPorts ?? [])].flatMap(([policy, { ports, isAnonymous }]) =>
    ports.map((port) => ({ port, user: `NetworkPolicy ${policy}`, isAnonymous, policy })),
  );

/** Returns whether no new source can reach an anonymous listener while the port changes hands. */
function isSafeHandover(before: PortUse, after: PortUse): boolean {
  // The deployment updates the listener's own policy before any broker restarts.
  if (before.policy === undefined || before.policy !== after.policy) return false;
  return after.isAnonymous || (after.namespaces?.every((name) => before.namespaces?.includes(name)) ?? false);
}

function reusedPortFindings(previous: AppliedSettings, next: Settings, deployed?: DeployedObjects): RuleFinding[] {
  const policyUses = listPolicyUses(deployed);
  const hasAnonymous = [previous, next].some(({ listeners }) => listAnonymousListeners(listeners).length > 0);
  if (!hasAnonymous && !policyUses.some(({ isAnonymous }) => isAnonymous)) return [];
  const applied = listPortUses(previous);
  const isApplied = (use: PortUse) =>
    applied.some(
      ({ port, policy, isAnonymous }) => port === use.port && policy === use.policy && isAnonymous === use.isAnonymous,
    );
  // The exporter may connect to any listener that has its own certificate.
  const isForListeners = ({ policy }: PortUse) => policy !== objectKey(next.namespace.name, PLATFORM_ACCESS_POLICY);
  const earlier = [...applied, ...policyUses.filter((use) => isForListeners(use) && !isApplied(use))];
  return listPortUses(next).flatMap((after) => {
    const before = earlier.find(
      (use) => use.port === after.port && (use.isAnonymous || after.isAnonymous) && !isSafeHandover(use, after),
    );
    if (before === undefined) return [];
    return [
      {
        message: `Port ${after.port} would accept clients without a login from the sources of another listener until the deployment has finished.`,
        path: after.user,
        found: `${after.port}, which ${before.user} has used so far`,
        expected: "a port that no listener has used in the previous deployment",
        remedy: "choose another port, or remove the old listener in a separate deployment first",
      },
    ];
  });
}

export const ANONYMOUS_LISTENER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "anonymous-port-reused",
    severity: ALWAYS_ERROR,
    overridable: false,
    ignoresInterrupted: true,
    summary:
      "A port must not pass between a listener without authentication and another listener in one deployment, because the other listener's load balancers and network policy would lead to the unauthenticated port.",
    check: reusedPortFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "anonymous-beside-plaintext",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A listener without authentication must not be added or removed in the deployment that closes or opens the plaintext mode, because some Kafka nodes would treat its clients as super users.",
    check: (previous, next) =>
      (
        [
          [previous, next],
          [next, previous],
        ] as const
      ).flatMap(([withMode, withListener]) =>
        enabledSecurityModes(withMode).includes("plaintext")
          ? listAnonymousListeners(withListener.listeners).map((listener) => ({
              path: listenerSettingPath(listener),
              found: `a change of this listener, while the plaintext mode ${withMode === next ? "opens" : "closes"}`,
              expected: "two separate deployments",
              remedy:
                withMode === next
                  ? "remove the listener in one deployment, and open the plaintext mode in the next"
                  : "close the plaintext mode in one deployment, and add the listener in the next",
            }))
          : [],
      ),
  },
];
