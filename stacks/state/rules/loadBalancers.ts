/** Change rules for the load balancers of external access, whose provider may act on a changed Service by replacing them. */
import { type ExternalListener, listExternalListeners } from "../../../components/externalAccess/externalListeners.ts";
import { externalServiceName } from "../../../components/externalAccess/listener.ts";
import {
  AWS_ANNOTATION_PREFIX,
  annotationIdentityKind,
} from "../../../components/externalAccess/providerAnnotations.ts";
import { firstPerPath, matchListeners } from "../../../components/externalAccess/rules/helpers.ts";
import {
  describeService,
  listServiceAnnotations,
} from "../../../components/externalAccess/rules/serviceAnnotations.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../../components/shared/settings/problem.ts";
import { listBrokerIds, listBrokerPods } from "../../../kafka/brokers/ids.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { type DeployedObjects, objectKey } from "../deployedObjects.ts";
import { ALWAYS_WARNING, CHANGE_RULE_DEFAULTS, type ChangeRule, formatNewAndAppliedValue } from "./rule.ts";

/** The annotations that choose between a public and an internal load balancer. */
const SCHEME_KEYS: ReadonlySet<string> = new Set([
  `${AWS_ANNOTATION_PREFIX}scheme`,
  `${AWS_ANNOTATION_PREFIX}internal`,
  "service.beta.kubernetes.io/azure-load-balancer-internal",
  "networking.gke.io/load-balancer-type",
]);

const EXPECTED = "the same value while clients use the load balancer";

interface Identity {
  readonly path: string;
  readonly service: number | "bootstrap";
  readonly value: string;
}

/** Returns the values that decide which load balancer and address each Service gets, by Service and key. */
function loadBalancerIdentities(listener: ExternalListener, brokerIds: readonly number[]): Map<string, Identity> {
  const annotations = listServiceAnnotations(listener, brokerIds)
    .filter(({ key }) => SCHEME_KEYS.has(key) || (annotationIdentityKind(key) ?? "host") !== "host")
    .map(({ service, key, value, source }) => ({ service, key, value, path: formatSettingPath([...source, key]) }));
  const { bootstrap, brokers } = listener.addresses;
  const addresses = [
    ...(bootstrap === null ? [] : [{ service: "bootstrap" as const, value: bootstrap, setting: "bootstrap" }]),
    ...brokers.flatMap((value, service) =>
      brokerIds.includes(service) ? [{ service, value, setting: "brokers" }] : [],
    ),
  ].map(({ setting, ...address }) => ({
    ...address,
    key: "address",
    path: listenerSettingPath(listener, "addresses", setting),
  }));
  return new Map([...annotations, ...addresses].map((entry) => [`${entry.service} ${entry.key}`, entry]));
}

function changedIdentityFindings(
  previous: ExternalListener,
  next: ExternalListener,
  brokerIds: readonly number[],
): RuleFinding[] {
  // Settings that an earlier release applied lack the newer keys.
  const applied = { ...next, bootstrapAnnotations: {}, brokerAnnotations: [] };
  const before = loadBalancerIdentities(Object.assign(applied, previous), brokerIds);
  const after = loadBalancerIdentities(next, brokerIds);
  return [...new Map([...before, ...after])].flatMap(([id, { path, service }]) => {
    const [was = "none", is = "none"] = [before.get(id)?.value, after.get(id)?.value];
    if (was === is) return [];
    return [
      {
        path,
        found: `${formatNewAndAppliedValue(is, was)} for ${describeService(service)}`,
        expected: EXPECTED,
        remedy: "undo the change, or expect external clients to be disconnected until DNS points to the new addresses",
      },
    ];
  });
}

/**
 * Finds annotations that change although their setting does not, because the release that deployed them kept `{id}` as
 * text. Unknown keys count too, because a value that differs for each broker may well identify its load balancer.
 */
function replacedPlaceholderFindings(next: Settings, deployed: DeployedObjects): RuleFinding[] {
  const { externalAccess, names, namespace } = next;
  const pods = new Map(listBrokerPods(next).map(({ id, pod }) => [id, pod]));
  const planned = listServiceAnnotations(externalAccess, [...pods.keys()]);
  return planned.flatMap(({ service, key, value, source }) => {
    const name = externalServiceName(service === "bootstrap" ? names.bootstrap : (pods.get(service) ?? ""));
    const was = deployed.serviceAnnotations.get(objectKey(namespace.name, name))?.[key];
    if (typeof was !== "string" || !was.includes("{id}") || was === value || annotationIdentityKind(key) === "host")
      return [];
    const [shownValue, shownOldValue] = [value, was].map((text) => formatRedacted(text, key));
    return [
      {
        path: formatSettingPath([...source, key]),
        found: `${formatNewAndAppliedValue(shownValue, shownOldValue)} for ${describeService(service)}, because this release replaces {id}`,
        expected: EXPECTED,
        remedy: "deploy at a time when external clients may be disconnected until DNS points to the new addresses",
      },
    ];
  });
}

/** Returns at most one finding for each setting. */
function loadBalancerFindings(previous: AppliedSettings, next: Settings, deployed?: DeployedObjects): RuleFinding[] {
  const brokerIds = listBrokerIds(next).filter((id) => listBrokerIds(previous).includes(id));
  const listeners = matchListeners(listExternalListeners(previous), listExternalListeners(next));
  return listeners.flatMap(({ before, after }) => {
    if (before.type !== "loadBalancer" || after?.type !== "loadBalancer") return [];
    // No release that had additional listeners kept `{id}` as text.
    const mayHavePlaceholders = deployed !== undefined && after.name === undefined;
    return firstPerPath([
      ...changedIdentityFindings(before, after, brokerIds),
      ...(mayHavePlaceholders ? replacedPlaceholderFindings(next, deployed) : []),
    ]);
  });
}

export const LOAD_BALANCER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "load-balancer-may-be-replaced",
    severity: ALWAYS_WARNING,
    summary:
      "A load balancer should keep its name, address and scheme, because its provider may otherwise replace it or give it another address.",
    check: loadBalancerFindings,
  },
];
