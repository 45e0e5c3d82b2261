/** Rules for settings that the type of external access in use does not read, and for defaults that rarely suit it. */

import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule, type SettingsRuleContext } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../shared/settings/problem.ts";
import { ADDITIONAL_LISTENER_KEYS_BY_TYPE } from "../additionalListenerSettings.ts";
import { listExternalAnnotations } from "../annotations.ts";
import { isRoutedByHost } from "../listener.ts";
import { isLoadBalancerAnnotation } from "../providerAnnotations.ts";
import { accessPath } from "./helpers.ts";

type AccessType = Settings["externalAccess"]["type"];

interface TypeSpecificKey {
  readonly key: string;
  /** The types that read the key. */
  readonly types: readonly AccessType[];
  /** What applies with the other types. */
  readonly otherwise: string;
}

/** `addresses.brokers`, `sourceRanges`, `loadBalancerClass`, `routeLabels` and `gateway` are missing, because they are errors with the wrong type. */
const TYPE_SPECIFIC_KEYS: readonly TypeSpecificKey[] = [
  {
    key: "advertisedPort",
    types: ["loadBalancer", "gateway", "route"],
    otherwise: `each broker advertises its node port, which counts up from ${accessPath("nodePorts.first")}`,
  },
  { key: "nodePorts.first", types: ["nodePort"], otherwise: "all brokers advertise the same port" },
  { key: "nodePorts.bootstrap", types: ["nodePort"], otherwise: "clients bootstrap from the port of the brokers" },
  { key: "addresses.bootstrap", types: ["loadBalancer"], otherwise: "the stack creates no load balancer" },
  { key: "addressTimeout", types: ["loadBalancer"], otherwise: "the stack creates no load balancer" },
  {
    key: "trafficPolicy",
    types: ["loadBalancer", "nodePort"],
    otherwise: "brokers see only the address of the gateway or router",
  },
];

function unusedKeyFindings(
  { externalAccess: { type } }: Settings,
  { own, preset }: SettingsRuleContext,
): RuleFinding[] {
  const isTypeChosen = own(["externalAccess", "type"]) !== undefined;
  return TYPE_SPECIFIC_KEYS.flatMap(({ key, types, otherwise }) => {
    const path = accessPath(key);
    const value = own(path.split(".")) ?? null;
    if (types.includes(type) || value === null || value === preset(path.split("."))) return [];
    const setType = `set ${accessPath("type")}=${types[0]}`;
    return [
      {
        message: `${path} has no effect with type ${type}, because ${otherwise}.`,
        path,
        found: `${formatRedacted(value)}, with ${isTypeChosen ? "type" : "the default type"} ${type}`,
        expected: `no value, or type ${types.join(" or ")}`,
        remedy: isTypeChosen ? `remove ${path}` : `${setType}, or remove ${path}`,
      },
    ];
  });
}

/** Node ports are exempt, because some load balancer controllers also serve Services of that type. */
function unusedAnnotationFindings({ externalAccess }: Settings): RuleFinding[] {
  const { type } = externalAccess;
  if (!isRoutedByHost(externalAccess)) return [];
  return listExternalAnnotations(externalAccess).flatMap(({ path, annotations }) =>
    Object.keys(annotations)
      .filter(isLoadBalancerAnnotation)
      .map((key) => ({
        message: `With type ${type}, annotations apply to the routes, where no load balancer provider reads them.`,
        path: formatSettingPath([...path, key]),
        found: `an annotation for a load balancer, with type ${type}`,
        expected: "annotations for routes",
        remedy: `remove it, and annotate the ${type === "gateway" ? "Gateway" : "router"}'s own Service instead`,
      })),
  );
}

/** Lists the keys of each listener that its type cannot use, with the type that could. */
function listKeysOfOtherTypes({ externalAccess, listeners }: Settings) {
  const additional = listAdditionalListeners(listeners).flatMap((listener) => {
    const other = listener.type === "internal" ? "loadBalancer" : "internal";
    return ADDITIONAL_LISTENER_KEYS_BY_TYPE[other]
      .filter((key) => listener[key] !== undefined)
      .map((key) => ({ path: listenerSettingPath(listener, key), type: listener.type, other }));
  });
  const { enabled, type, loadBalancerClass, routeLabels = {}, gateway } = externalAccess;
  const external = [
    { key: "loadBalancerClass", other: "loadBalancer", isSet: loadBalancerClass !== undefined },
    { key: "routeLabels", other: "route", isSet: Object.keys(routeLabels).length > 0 },
    // Load balancers may have a gateway beside them, and `gateway-with-node-ports` covers node ports.
    { key: "gateway", other: "gateway", isSet: gateway !== null && type === "route" },
  ]
    .filter(({ other, isSet }) => enabled && isSet && type !== other)
    .map(({ key, other }) => ({ path: accessPath(key), type, other }));
  return [...external, ...additional];
}

export const EXTERNAL_TYPE_RULES: readonly SettingsRule[] = [
  {
    id: "listener-setting-wrong-type",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A listener must not have settings that only another type of listener uses, because they would have no effect.",
    check: (settings) =>
      listKeysOfOtherTypes(settings).map(({ path, type, other }) => ({
        message: `${path} applies only to a listener of type ${other}.`,
        path,
        found: `a value, with type ${type}`,
        expected: `no value, or type ${other}`,
        remedy: `remove ${path}, or change the listener's type to ${other}`,
      })),
  },
  {
    id: "external-setting-unused",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "`externalAccess` should not have settings that only another type of access uses, because they have no effect.",
    check: (settings, context) =>
      settings.externalAccess.enabled
        ? [...unusedKeyFindings(settings, context), ...unusedAnnotationFindings(settings)]
        : [],
  },
  {
    id: "gateway-type-missing",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If you specify a gateway, you should also set `externalAccess.type`, because the default type creates a load balancer for each broker in addition to the routes.",
    check: ({ externalAccess: { enabled, gateway, type }, kafka }, { own, running }) => {
      if (!enabled || gateway === null || type !== "loadBalancer" || own(["externalAccess", "type"]) !== undefined)
        return [];
      const path = accessPath("type");
      const applied: Partial<Settings> | undefined = running();
      // Clients may still use the load balancers of a running stack, which type gateway would delete.
      const hasLoadBalancers = applied?.externalAccess?.enabled === true && applied.externalAccess.type === type;
      return [
        {
          path,
          found: `none, which means ${countBrokers({ kafka }) + 1} load balancers in addition to the gateway's routes`,
          expected: "gateway, or loadBalancer while clients move to the gateway",
          remedy: hasLoadBalancers
            ? `set ${path}=loadBalancer, and change it to gateway once DNS points to the gateway`
            : `set ${path}=gateway`,
        },
      ];
    },
  },
  {
    id: "gateway-port-missing",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "With the type `gateway`, you should set `advertisedPort` to the port on which your gateway listens, because clients connect to the port that brokers advertise.",
    check: ({ externalAccess: { enabled, type, advertisedPort, port } }, { own }) =>
      enabled && type === "gateway" && advertisedPort === null && own(["externalAccess", "port"]) === undefined
        ? [
            {
              path: accessPath("advertisedPort"),
              found: `none, so brokers advertise port ${port}`,
              expected: "the port on which clients reach the gateway",
              remedy: `set ${accessPath("advertisedPort")}=443, or the port that your gateway listens on, even if that is ${port}`,
            },
          ]
        : [],
  },
];
