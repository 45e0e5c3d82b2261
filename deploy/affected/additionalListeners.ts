/** Finds the changes that affect the clients of an additional listener although its port stays open. */
import { isDeepStrictEqual } from "node:util";
import { sharesNamespaceWithClients } from "../../components/networkPolicies/policies.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { findClientCaEffects } from "./clientCas.ts";

type Listener = NonNullable<AppliedSettings["listeners"]["additional"]>[string];

export interface ListenerEffect {
  /** Completes a sentence whose subject is the listener. */
  readonly effect: string;
  /** If this is set, clients in these namespaces are not affected. */
  readonly unaffectedNamespaces?: readonly string[];
}

const addressOf = ({ type, port, advertisedPort = port, hostTemplate }: Listener) => [
  type,
  advertisedPort,
  hostTemplate,
];

/** The name of an existing Secret says nothing about its CA, so another name may well mean another CA. */
const certificateSourceOf = ({ certificate }: Listener) => [
  certificate?.secret,
  certificate?.issuer?.kind,
  certificate?.issuer?.name,
];

/** Returns the namespaces that the network policies admit to an internal listener, or undefined if all are admitted. */
function admittedNamespaces(settings: AppliedSettings, { type, namespaces }: Listener): readonly string[] | undefined {
  if (type !== "internal" || !settings.security.networkPolicies) return undefined;
  const own = sharesNamespaceWithClients(settings) ? [settings.namespace.name] : [];
  return namespaces ?? [...new Set([...own, ...Object.keys(settings.clients.namespaces)])];
}

/** Returns whether the new list may exclude something that the old list allowed. An undefined list allows everything. */
const isNarrower = (
  before: readonly string[] | undefined,
  after: readonly string[] | undefined,
): after is readonly string[] => after !== undefined && (before?.some((entry) => !after.includes(entry)) ?? true);

const sourceRangesOf = ({ sourceRanges }: Listener) => (sourceRanges?.length ? sourceRanges : undefined);

/** Returns the ranges that a network policy enforces. Unlike a load balancer, it also stops pods that connect directly. */
const policyRangesOf = ({ security }: AppliedSettings, listener: Listener) =>
  security.networkPolicies && listener.trafficPolicy === "Local" ? sourceRangesOf(listener) : undefined;

/** Compares the additional listeners that two settings have on a port. Returns undefined if clients can go on as before. */
export function findAdditionalListenerEffect(
  previous: AppliedSettings,
  next: AppliedSettings,
  port: number,
): ListenerEffect | undefined {
  const [before, after] = [previous, next].map(({ listeners }) =>
    Object.values(listeners.additional ?? {}).find((listener) => listener.port === port),
  );
  if (!before || !after) return undefined;
  const differs = (read: (listener: Listener) => unknown): boolean => !isDeepStrictEqual(read(before), read(after));
  const { bootstrapHost } = before;
  const ranges = sourceRangesOf(after);
  const admitsFewerAddresses =
    isNarrower(sourceRangesOf(before), ranges) ||
    isNarrower(policyRangesOf(previous, before), policyRangesOf(next, after));
  const effects = [
    ...(differs(addressOf) ? ["advertises other addresses"] : []),
    ...(bootstrapHost !== undefined && bootstrapHost !== after.bootstrapHost
      ? [`gives up the bootstrap host ${bootstrapHost}`]
      : []),
    ...(differs(({ loadBalancerClass }) => loadBalancerClass) ? ["changes the class of its load balancers"] : []),
    ...(differs(certificateSourceOf) ? ["gets its certificate from another source"] : []),
    ...(differs(({ authentication }) => authentication) ? ["changes its authentication"] : []),
    ...findClientCaEffects([previous, before.clientCa], [next, after.clientCa]),
    ...(ranges && admitsFewerAddresses ? [`admits only ${ranges.join(", ")}`] : []),
  ];
  if (effects.length > 0) return { effect: effects.join(" and ") };
  const namespaces = admittedNamespaces(next, after);
  if (!isNarrower(admittedNamespaces(previous, before), namespaces)) return undefined;
  const effect = namespaces.length === 0 ? "admits no namespace" : `admits only clients in ${namespaces.join(", ")}`;
  return { effect, unaffectedNamespaces: namespaces };
}
