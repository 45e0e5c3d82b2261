/** Finds the changes that take an address away from the clients of `externalAccess` or of an additional listener. */
import type { ExternalListener } from "../../../components/externalAccess/externalListeners.ts";
import { externalBrokerPort } from "../../../components/externalAccess/listener.ts";
import {
  listOptionalListeners,
  matchListeners,
  type OptionalListener,
} from "../../../components/externalAccess/rules/helpers.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerPathSegments, listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { hasCertificateFrom } from "../../../kafka/access/certificatePrincipals.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { appliedUsers, changedValueFindings, formatNewAndAppliedValue, THEN_OVERRIDE } from "./rule.ts";

const clientsOf = ({ name }: OptionalListener): string =>
  name === undefined ? "external clients" : "listener's clients";

const moveClientsRemedy = (listener: OptionalListener): string =>
  `undo the change, or move the ${clientsOf(listener)} first, ${THEN_OVERRIDE}`;

/** Returns a finding if the value at a key, such as `nodePorts.first`, has changed. */
function changedKeyFindings(
  before: OptionalListener,
  after: OptionalListener,
  key: string,
  remedy = moveClientsRemedy(before),
): RuleFinding[] {
  const keys = key.split(".");
  const why = `${before.name === undefined ? "external" : "the listener's"} clients are configured with it`;
  const setting = { path: [...listenerPathSegments(before), ...keys], why, remedy };
  return changedValueFindings(setting, getAtPath(before, keys), getAtPath(after, keys));
}

function removalFindings(listener: OptionalListener): RuleFinding[] {
  const remedy = moveClientsRemedy(listener);
  if (listener.name === undefined) {
    const why = "external clients would lose their addresses";
    return changedValueFindings({ path: ["externalAccess", "enabled"], why, remedy }, true, false);
  }
  const path = listenerSettingPath(listener);
  return [
    {
      message: `${path} cannot be removed or renamed, because its clients would lose their addresses.`,
      path,
      found: formatNewAndAppliedValue("none", `a listener on port ${listener.port}`),
      expected: "the listener",
      remedy,
    },
  ];
}

/** Returns the keys, other than `type`, from which the addresses of a listener's clients follow. */
function addressKeys(before: ExternalListener, after: ExternalListener): string[] {
  // Node ports ignore `advertisedPort`, and spelling out its default changes nothing for clients.
  const sharedPort = (listener: ExternalListener): number =>
    listener.type === "nodePort" ? (listener.advertisedPort ?? listener.port) : externalBrokerPort(listener, 0);
  const keepsAdvertisedPort =
    (before.type === "nodePort" && after.type === "nodePort") || sharedPort(before) === sharedPort(after);
  return [
    "port",
    ...(keepsAdvertisedPort ? [] : ["advertisedPort"]),
    "hostTemplate",
    // These hosts are fixed only once they are set. Adding a host is safe, because no client uses it yet.
    ...(["bootstrapHost", "sharedHost"] as const).filter((key) => before[key] !== null),
    // A node port is fixed only once the settings specify it, so that users can pin a port that Kubernetes chose.
    ...(["bootstrap", "first"] as const)
      .filter((key) => before.type === "nodePort" && before.nodePorts[key] !== null)
      .map((key) => `nodePorts.${key}`),
  ];
}

/** The API server rejects every change of a load balancer's class, including setting and removing it. */
function classFindings(before: ExternalListener, after: ExternalListener): RuleFinding[] {
  if (before.type !== "loadBalancer" || after.type !== "loadBalancer") return [];
  // A controller's webhook may have given the Services a class that the settings did not specify.
  const alreadySet =
    before.loadBalancerClass === undefined
      ? "; if the Services already have this class, you only need the override"
      : "";
  return changedValueFindings(
    {
      path: [...listenerPathSegments(before), "loadBalancerClass"],
      why: "Kubernetes cannot change the class of a load balancer, and a new load balancer gets a new address",
      remedy: `undo the change; to replace the load balancers, override this rule with allowUnsafe, delete the listener's Services, and deploy with --refresh${alreadySet}`,
    },
    before.loadBalancerClass ?? "none",
    after.loadBalancerClass ?? "none",
  );
}

/** A new label counts too, because a default router often selects the Routes that lack the labels of other routers. */
function routeLabelFindings(before: ExternalListener, after: ExternalListener): RuleFinding[] {
  if (before.type !== "route" || after.type !== "route") return [];
  const why = "another router may then serve the Routes, while DNS still points to the current router";
  const remedy = `undo the change, or check that the router to which DNS points selects the new labels, ${THEN_OVERRIDE}`;
  return Object.keys({ ...before.routeLabels, ...after.routeLabels }).flatMap((key) =>
    changedValueFindings(
      { path: ["externalAccess", "routeLabels", key], why, remedy },
      before.routeLabels?.[key] ?? null,
      after.routeLabels?.[key] ?? null,
    ),
  );
}

/** Returns the `namespace/name` of the Gateway that serves a listener's routes. */
const gatewayName = ({ gateway }: ExternalListener, { namespace }: AppliedSettings): string | undefined =>
  gateway ? `${gateway.namespace ?? namespace.name}/${gateway.name}` : undefined;

function externalListenerFindings(
  [before, after]: readonly [ExternalListener, ExternalListener],
  previous: AppliedSettings,
  next: Settings,
): RuleFinding[] {
  const remedy = moveClientsRemedy(before);
  const gateways = { before: gatewayName(before, previous), after: gatewayName(after, next) };
  // If a gateway is used both before and after the change, `type` may change. The gateway's routes keep serving the
  // same hosts and port, whether or not there are also load balancers.
  const isRouted = gateways.before !== undefined && gateways.after !== undefined;
  const routesFirst =
    "keep loadBalancer and set externalAccess.gateway; change the type once DNS points to the gateway";
  const toGateway = before.type === "loadBalancer" && after.type === "gateway";
  const found = [
    ...(isRouted ? [] : changedKeyFindings(before, after, "type", toGateway ? routesFirst : remedy)),
    ...addressKeys(before, after).flatMap((key) => changedKeyFindings(before, after, key)),
    ...classFindings(before, after),
    ...routeLabelFindings(before, after),
  ];
  // Refuse to change or remove the gateway even if load balancers exist too, because DNS may already point to it.
  if (gateways.before === undefined || gateways.before === gateways.after) return found;
  const moved = formatNewAndAppliedValue(gateways.after ?? "none", gateways.before);
  const message = `DNS may still send external clients to the gateway ${gateways.before}, which would no longer route them.`;
  return [...found, { message, path: "externalAccess.gateway", found: moved, expected: gateways.before, remedy }];
}

/** The keys that decide how clients connect and log in, each with the value that stands for its absence. */
const LOGIN_KEY_DEFAULTS = { clientCa: "none", authentication: "required", tls: true };

function loginFindings(listener: OptionalListener, previous: AppliedSettings, next: Settings): RuleFinding[] {
  const why = "the listener's clients could no longer authenticate";
  const remedy = `undo the change, and add another listener; or give the listener's clients the new credentials first, ${THEN_OVERRIDE}`;
  const otherProtocol = {
    why: "the listener's clients would use the wrong security.protocol",
    remedy: `undo the change, and add another listener; or plan to reconfigure the listener's clients, ${THEN_OVERRIDE}`,
  };
  return Object.entries(LOGIN_KEY_DEFAULTS).flatMap(([key, absent]) => {
    const path = [...listenerPathSegments(listener), key];
    return changedValueFindings(
      { path, ...(key === "clientCa" ? { why, remedy } : otherProtocol) },
      getAtPath(previous, path) ?? absent,
      getAtPath(next, path) ?? absent,
    );
  });
}

/** A listener for certificates has no clients to cut off once no user has a certificate from its CA. */
function isUnused(listener: OptionalListener, previous: AppliedSettings): boolean {
  const ca = getAtPath(previous, [...listenerPathSegments(listener), "clientCa"]);
  return typeof ca === "string" && !Object.values(appliedUsers(previous)).some((user) => hasCertificateFrom(user, ca));
}

const isExternal = (listener: OptionalListener): listener is ExternalListener => listener.type !== "internal";

export const listenerAddressFindings = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  matchListeners(listOptionalListeners(previous), listOptionalListeners(next)).flatMap(({ before, after }) => {
    if (after === undefined) return isUnused(before, previous) ? [] : removalFindings(before);
    const addressFindings =
      isExternal(before) && isExternal(after)
        ? externalListenerFindings([before, after], previous, next)
        : ["type", "port"].flatMap((key) => changedKeyFindings(before, after, key));
    return [...addressFindings, ...loginFindings(before, previous, next)];
  });
