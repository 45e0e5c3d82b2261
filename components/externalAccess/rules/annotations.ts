/** Rules for the annotations of the external Services and routes. */

import { listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, findDuplicateGroups, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { formatSettingPath, getAtPath } from "../../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../shared/settings/problem.ts";
import { listExternalAnnotations } from "../annotations.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { isUnspecifiedAddress } from "../hosts.ts";
import { hasBrokerIdPlaceholder, isRoutedByHost } from "../listener.ts";
import {
  AWS_ANNOTATION_PREFIX,
  AWS_TARGET_GROUP_ATTRIBUTES,
  annotationIdentityKind,
  enablesProxyProtocol,
} from "../providerAnnotations.ts";
import { extraEntryFindings, missingEntryFindings } from "./brokerAnnotations.ts";
import { findRepeatsAcrossListeners, firstPerPath, forEachExternalListener, setTextRemedy } from "./helpers.ts";
import { correctPlaceholders, findForeignPlaceholder } from "./placeholders.ts";
import { describeService, listServiceAnnotations, type ServiceAnnotation } from "./serviceAnnotations.ts";
import { tlsTerminationFindings } from "./tlsTermination.ts";

const AWS_NAME = { key: `${AWS_ANNOTATION_PREFIX}name`, maxLength: 32 };
const AWS_NAME_PATTERN = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/i;

function placeholderFindings(listener: ExternalListener, { names }: Settings): RuleFinding[] {
  return listExternalAnnotations(listener).flatMap(({ path, annotations }) =>
    Object.entries(annotations).flatMap(([key, value]) => {
      const isName = annotationIdentityKind(key) !== undefined;
      const correction = correctPlaceholders(value, { brokers: names.brokers, hasHost: true, isName });
      const unknown = correction?.unknown ?? (isName ? findForeignPlaceholder(value) : undefined);
      if (unknown === undefined) return [];
      const canBeShown = correction !== undefined && formatRedacted(value, key) === JSON.stringify(value);
      return [
        {
          path: formatSettingPath([...path, key]),
          found: `${formatRedacted(value, key)}, in which ${unknown} is not a placeholder`,
          expected: "{id} for the broker's id, or {host} for its host",
          remedy: canBeShown
            ? setTextRemedy([...path, key], correction.corrected)
            : `replace ${unknown} with {id}, {host} or the text that it stands for`,
        },
      ];
    }),
  );
}

const annotationPath = ({ source, key }: ServiceAnnotation): string => formatSettingPath([...source, key]);

const configuredText = (settings: Settings, { source, key }: ServiceAnnotation): string =>
  String(getAtPath(settings, [...source, key]));

/** Lists the annotations that identify a resource, except those that another rule reports for their placeholders. */
function identifyingAnnotations(listener: ExternalListener, settings: Settings): ServiceAnnotation[] {
  // Node ports and a gateway have no load balancer per Service, and their hosts may all resolve to the same address.
  if (listener.type !== "loadBalancer") return [];
  return listServiceAnnotations(listener, listBrokerIds(settings)).filter(
    (annotation) =>
      annotationIdentityKind(annotation.key) !== undefined &&
      findForeignPlaceholder(configuredText(settings, annotation)) === undefined,
  );
}

/** Returns a name with `{id}` that is short enough even for the bootstrap Service. */
function nameWithId(key: string, name: string): string {
  const length = key === AWS_NAME.key ? AWS_NAME.maxLength - "-bootstrap".length : name.length;
  return `${name.slice(0, length).replace(/-+$/, "")}-{id}`;
}

function sharedValueRemedy(listener: ExternalListener, settings: Settings, annotation: ServiceAnnotation): string {
  const { source, key, value, isOwn } = annotation;
  if (value === listener.bootstrapHost && /\{(?:id|host)\}/.test(configuredText(settings, annotation)))
    return `set ${listenerSettingPath(listener, "bootstrapHost")}=${value.replace(/^[^.]*/, "bootstrap")}`;
  if (isOwn) return "give each Service a different value";
  const kind = annotationIdentityKind(key);
  if (kind === "name") return setTextRemedy([...source, key], nameWithId(key, value));
  if (kind === "address")
    return `move it to ${listenerSettingPath(listener, "bootstrapAnnotations")}, and give each broker a different value in ${listenerSettingPath(listener, "brokerAnnotations")}`;
  if (listener.hostTemplate === null) return `move it to ${listenerSettingPath(listener, "bootstrapAnnotations")}`;
  const keepHost = listener.bootstrapHost === null && !value.includes(",");
  return `${setTextRemedy([...source, key], "{host}")}${keepHost ? `, and set ${listenerSettingPath(listener, "bootstrapHost")}=${value}` : ""}`;
}

/** One host, address or name in an annotation that identifies a resource. */
interface IdentifyingItem {
  readonly annotation: ServiceAnnotation;
  readonly item: string;
}

function identifyingItems(listener: ExternalListener, settings: Settings): IdentifyingItem[] {
  // The rules for hosts report a host that several brokers share.
  const hasDistinctHosts = hasBrokerIdPlaceholder(listener.hostTemplate ?? "");
  return (
    identifyingAnnotations(listener, settings)
      .filter((annotation) => hasDistinctHosts || !configuredText(settings, annotation).includes("{host}"))
      // Hosts and addresses may be comma-separated lists.
      .flatMap((annotation) =>
        [...new Set(annotation.value.split(",").map((item) => item.trim()))].map((item) => ({ annotation, item })),
      )
      .filter(({ item }) => item !== "" && !isUnspecifiedAddress(item))
  );
}

const itemIdentity = ({ annotation, item }: IdentifyingItem): string => `${annotation.key} ${item.toLowerCase()}`;

function sharedValueFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  const duplicates = findDuplicateGroups(identifyingItems(listener, settings), itemIdentity);
  const findings = duplicates.flatMap((group) => {
    // Prefer the setting for a single Service, because that is the value which repeats another.
    const last = group.findLast(({ annotation }) => annotation.isOwn) ?? group.at(-1);
    if (last === undefined) return [];
    const services = group.map(({ annotation }) => describeService(annotation.service));
    return [
      {
        path: annotationPath(last.annotation),
        found: `${JSON.stringify(last.item)} for ${group.length > 2 ? `${group.length} Services` : services.join(" and ")}`,
        expected: `a different ${annotationIdentityKind(last.annotation.key)} for each Service`,
        remedy: sharedValueRemedy(listener, settings, last.annotation),
      },
    ];
  });
  return findings;
}

/** Finds the values that two listeners share, which happens when one listener's settings are copied from another's. */
function valuesOfOtherListeners(settings: Settings): RuleFinding[] {
  const repeats = findRepeatsAcrossListeners(
    settings,
    // The rule `listener-host-shared` reports the hosts that two listeners share.
    (listener) =>
      identifyingItems(listener, settings).filter(
        ({ annotation }) => configuredText(settings, annotation) !== "{host}",
      ),
    itemIdentity,
  );
  return repeats.map(({ listener, earlier, item: { annotation, item } }) => {
    const { source, key } = annotation;
    const kind = annotationIdentityKind(key);
    const words = configuredText(settings, annotation).replaceAll(/-?\{(?:id|host)\}/g, "");
    return {
      path: annotationPath(annotation),
      found: `${JSON.stringify(item)}, which ${listenerSettingPath(earlier)} also uses`,
      expected: `a different ${kind} for each Service`,
      remedy:
        kind === "name"
          ? setTextRemedy([...source, key], nameWithId(key, `${listener.name}-${words}`))
          : `give each listener a different ${kind}`,
    };
  });
}

function awsNameFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  const invalid = identifyingAnnotations(listener, settings).filter(
    ({ key, value }) => key === AWS_NAME.key && (value.length > AWS_NAME.maxLength || !AWS_NAME_PATTERN.test(value)),
  );
  return firstPerPath(
    invalid.map((annotation) => {
      const words = configuredText(settings, annotation).replaceAll(/\{(?:id|host)\}/g, "");
      const name = words.replaceAll(/[^a-z0-9]+/gi, "-").replace(/^-/, "") || settings.names.brokers;
      return {
        path: annotationPath(annotation),
        found: `${JSON.stringify(annotation.value)} for ${describeService(annotation.service)}`,
        expected: `at most ${AWS_NAME.maxLength} letters, digits and hyphens`,
        remedy: setTextRemedy([...annotation.source, annotation.key], nameWithId(annotation.key, name)),
      };
    }),
  );
}

function proxyProtocolFindings(listener: ExternalListener): RuleFinding[] {
  // The rule `external-setting-unused` reports such an annotation on a route.
  if (isRoutedByHost(listener)) return [];
  return listExternalAnnotations(listener).flatMap(({ path, annotations }) =>
    Object.entries(annotations)
      .filter(([key, value]) => enablesProxyProtocol(key, value))
      .map(([key, value]) => ({
        path: formatSettingPath([...path, key]),
        found: JSON.stringify(value),
        expected: "a load balancer that passes connections on unchanged",
        remedy: `${key === AWS_TARGET_GROUP_ATTRIBUTES ? "write proxy_protocol_v2.enabled=false in it" : "remove it"}; to preserve the addresses of clients where the provider supports that, set ${listenerSettingPath(listener, "trafficPolicy")}=Local`,
      })),
  );
}

export const EXTERNAL_ANNOTATION_RULES: readonly SettingsRule[] = [
  {
    id: "external-annotation-placeholder",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Annotations should use only the placeholders `{id}` and `{host}`, because no other placeholders are replaced.",
    check: forEachExternalListener(placeholderFindings),
  },
  {
    id: "external-annotation-shared",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "An annotation that identifies a load balancer, a DNS record or an address should differ for each Service, because the Services would otherwise compete for it.",
    check: (settings) =>
      firstPerPath([...forEachExternalListener(sharedValueFindings)(settings), ...valuesOfOtherListeners(settings)]),
  },
  {
    id: "external-aws-name-invalid",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A load balancer's name should follow the naming rules of AWS. Otherwise AWS does not create the load balancer.",
    check: forEachExternalListener(awsNameFindings),
  },
  {
    id: "external-proxy-protocol",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Load balancers should not use the PROXY protocol, because Kafka closes connections that start with its header.",
    check: forEachExternalListener(proxyProtocolFindings),
  },
  {
    id: "external-tls-ended",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A load balancer must not end the TLS of a listener, unless it encrypts again towards the brokers and the listener needs no client certificates.",
    check: forEachExternalListener(tlsTerminationFindings),
  },
  {
    id: "external-broker-annotations",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If you give annotations to individual brokers, every broker should have an entry, so that you do not forget a newly added broker.",
    check: forEachExternalListener(missingEntryFindings),
  },
  {
    id: "external-broker-annotations-extra",
    // The route of a broker that is being removed stays during that deployment, and needs its entry.
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The list of annotations for individual brokers should not have more entries than there are brokers, because the extra entries have no effect.",
    check: forEachExternalListener(extraEntryFindings),
  },
  {
    id: "external-dns-annotation-old",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If an annotation for external-dns has `alpha` in its prefix, you should add a copy without `alpha`. By default, external-dns 0.22 and later ignore the old prefix.",
    check: forEachExternalListener((listener) =>
      listExternalAnnotations(listener).flatMap(({ path, annotations }) =>
        Object.keys(annotations).flatMap((key) => {
          const current = key.replace(/^external-dns\.alpha\./, "external-dns.");
          if (Object.hasOwn(annotations, current)) return [];
          return [
            {
              path: formatSettingPath([...path, key]),
              found: "a key that external-dns 0.22 and later ignore by default",
              expected: current,
              remedy: "add that key with the same value; keep the old one until external-dns is upgraded",
            },
          ];
        }),
      ),
    ),
  },
];
