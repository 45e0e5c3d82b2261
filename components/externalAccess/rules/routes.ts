/** Rules for access through OpenShift Routes. */

import { listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { platformLabels } from "../../shared/labels.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { listExternalAnnotations } from "../annotations.ts";
import { HOST_KEYS, isValidHost } from "../hosts.ts";
import { externalBrokerHost, usesOpenShiftRoutes } from "../listener.ts";
import { ROUTER_ANNOTATION_PREFIX, SOURCE_RANGE_ANNOTATIONS } from "../openshiftRoutes.ts";
import { routedHostFindings } from "./gateway.ts";
import { accessPath } from "./helpers.ts";
import { sourceRangeRemedy } from "./sourceRanges.ts";

const PLATFORM_LABEL_KEYS = Object.keys(platformLabels("", { system: "", environment: "" }));

/**
 * A Route is named after its host. Both `render` and the router, for a long list of source ranges, put that name and the
 * namespace into a file name, which can have 255 characters.
 */
const MAX_HOST_LENGTH = 180;

/** The default of `max.poll.interval.ms`, which is how long a consumer may wait in silence for its group to rebalance. */
const LONGEST_REQUEST_MS = 300_000;

/** On a passthrough Route, both annotations set the idle timeout. The first takes precedence. */
const TIMEOUT_ANNOTATIONS = ["timeout-tunnel", "timeout"].map((key) => ROUTER_ANNOTATION_PREFIX + key);
const MS_BY_ROUTER_UNIT: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1_000, m: 60_000 };

const withRoutes = (check: (settings: Settings) => RuleFinding[]) => (settings: Settings) =>
  usesOpenShiftRoutes(settings.externalAccess) ? check(settings) : [];

function hostFindings(settings: Settings): RuleFinding[] {
  const withDomainHint = routedHostFindings(settings, "a router").map((finding) => ({
    ...finding,
    remedy: `${finding.remedy}; \`oc get ingresses.config cluster -o jsonpath={.spec.domain}\` prints the routers' domain`,
  }));
  const { externalAccess } = settings;
  const tooLong = HOST_KEYS.flatMap((key) => {
    const value = externalAccess[key] ?? null;
    if (value === null || !isValidHost(key, value)) return [];
    // The template is valid with a single digit, but the ids of pools have more.
    const hosts =
      key === "hostTemplate" ? listBrokerIds(settings).map((id) => externalBrokerHost(externalAccess, id)) : [value];
    const host = hosts.find((name) => name.length > MAX_HOST_LENGTH || !isValidHost("bootstrapHost", name));
    if (host === undefined) return [];
    const path = accessPath(key);
    const expected = `at most 63 characters between two dots, and ${MAX_HOST_LENGTH} in total`;
    return [{ path, found: `the host ${host}`, expected, remedy: `shorten ${path}` }];
  });
  return [...withDomainHint, ...tooLong];
}

const listAnnotations = ({ externalAccess }: Settings, keys: readonly string[]) =>
  listExternalAnnotations(externalAccess).flatMap(({ path, annotations }) =>
    Object.entries(annotations)
      .filter(([key]) => keys.includes(key))
      .map(([key, value]) => ({ path: formatSettingPath([...path, key]), value })),
  );

function reservedMetadataFindings(settings: Settings): RuleFinding[] {
  const labels = Object.keys(settings.externalAccess.routeLabels ?? {})
    .filter((key) => PLATFORM_LABEL_KEYS.includes(key))
    .map((key) => ({
      path: formatSettingPath(["externalAccess", "routeLabels", key]),
      found: "a label that the platform sets itself",
      expected: `a key other than ${PLATFORM_LABEL_KEYS.join(", ")}`,
      remedy: "remove it, and let the router select the Routes by another label",
    }));
  const annotations = listAnnotations(settings, SOURCE_RANGE_ANNOTATIONS).map(({ path, value }) => ({
    path,
    found: JSON.stringify(value),
    expected: `the networks in ${accessPath("sourceRanges")}, because a router admits every client if it cannot read the annotation`,
    remedy: `remove it, and ${sourceRangeRemedy(settings.externalAccess, [value]) ?? `list the networks in ${accessPath("sourceRanges")} as address/bits`}`,
  }));
  return [...labels, ...annotations];
}

function shortTimeoutFindings(settings: Settings): RuleFinding[] {
  return listAnnotations(settings, TIMEOUT_ANNOTATIONS).flatMap(({ path, value }) => {
    const [, amount, unit = "ms"] = /^([1-9]\d*)(us|ms|s|m)?$/.exec(value) ?? [];
    if (amount === undefined || Number(amount) * (MS_BY_ROUTER_UNIT[unit] ?? 1) > LONGEST_REQUEST_MS) return [];
    return [
      {
        path,
        found: `${JSON.stringify(value)}${value === amount ? ", which means milliseconds" : ""}`,
        expected: "more than 5m",
        remedy: 'write "1h" instead, which is the default of routers',
      },
    ];
  });
}

export const OPENSHIFT_ROUTE_RULES: readonly SettingsRule[] = [
  {
    id: "route-without-tls",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use OpenShift Routes, the security mode must be `scram-tls`, because the router selects a broker by the host name in the TLS handshake.",
    check: withRoutes(({ security: { mode } }) =>
      mode === "scram-tls"
        ? []
        : [
            {
              path: "security.mode",
              found: `${mode}, with ${accessPath("type")}=route`,
              expected: "scram-tls",
              remedy: `set security.mode=scram-tls, or set ${accessPath("type")}=loadBalancer`,
            },
          ],
    ),
  },
  {
    id: "route-host-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "With OpenShift Routes, each broker and the bootstrap address must have a different DNS name, because the router routes connections by host name.",
    check: withRoutes(hostFindings),
  },
  {
    id: "route-metadata-reserved",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "You must not give Routes the platform's own labels, or the router's annotations for allowed addresses, because the platform sets them.",
    check: withRoutes(reservedMetadataFindings),
  },
  {
    id: "route-timeout-short",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The timeout of a Route should exceed five minutes, because the router would otherwise disconnect consumers that wait for their group to rebalance.",
    check: withRoutes(shortTimeoutFindings),
  },
];
