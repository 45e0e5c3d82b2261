/** Explains why the right router does not serve an OpenShift Route. */
import type { Settings } from "../../../components/settings.ts";

/** The fields of a Route that this file reads. */
export interface OpenShiftRoute {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: { readonly host: string };
  readonly status?: { readonly ingress?: readonly RouterAnswer[] | null };
}
interface RouterAnswer {
  readonly host?: string;
  readonly routerName?: string;
  /** OpenShift sets this to `router-<name>.<domain>`. */
  readonly routerCanonicalHostname?: string;
  readonly conditions?: readonly {
    readonly type: string;
    readonly status: string;
    readonly reason?: string;
    readonly message?: string;
  }[];
}

/** Remedies, keyed by the reasons that OpenShift's router gives. */
const REMEDIES: Readonly<Record<string, string>> = {
  HostAlreadyClaimed: "An older Route has this host. Delete that Route, or choose other hosts in externalAccess.",
  RouteNotAdmitted: "Ask the cluster's administrator which domains the router allows, and choose hosts in one of them.",
};

const DEFAULT_ROUTER = "default";

/** Returns the answers of all routers, and the answer of the router whose domain contains the host. */
function readAnswers({ spec, status }: OpenShiftRoute) {
  // A router's answer remains in the status for a moment after somebody has changed the host.
  const all = (status?.ingress ?? [])
    .filter(({ host }) => host === spec.host)
    .flatMap(({ routerName = "", routerCanonicalHostname = "", conditions = [] }) => {
      const domain = routerCanonicalHostname.replace(`router-${routerName}.`, "");
      return conditions.filter(({ type }) => type === "Admitted").map((answer) => ({ routerName, domain, ...answer }));
    });
  // If the domains of several routers contain the host, DNS uses the wildcard record of the longest domain.
  const [ofDomain] = all
    .filter(({ domain }) => spec.host.endsWith(`.${domain}`))
    .toSorted((a, b) => b.domain.length - a.domain.length);
  return { all, ofDomain };
}

/**
 * Returns the reasons why a Route is not served. If a router's domain contains the host, only that router counts.
 * Otherwise DNS may point to any router, so one admission is enough.
 */
export function describeUnadmittedRoute(route: OpenShiftRoute): string[] {
  const title = `Route ${route.metadata.namespace}/${route.metadata.name}`;
  const { all, ofDomain } = readAnswers(route);
  const answers = ofDomain ? [ofDomain] : all;
  if (answers.some(({ status }) => status === "True")) return [];
  if (answers.length === 0)
    return [
      `No router has answered ${title}: check that an IngressController selects this namespace and the labels in externalAccess.routeLabels.`,
    ];
  return answers.map(({ routerName, reason = "no reason given", message }) =>
    [`Router ${routerName} rejects ${title}: ${reason}${message ? ` (${message})` : ""}.`, REMEDIES[reason] ?? []]
      .flat()
      .join(" "),
  );
}

/**
 * Warns if the default router serves Routes that are labelled for another router, which it does unless it has a selector.
 * These are not problems, because the stack's own DNS records may point to the default router on purpose.
 */
export function describeUnexpectedRouters(
  routes: readonly OpenShiftRoute[],
  { routeLabels = {}, sourceRanges }: Settings["externalAccess"],
): string[] {
  const answers = routes.map(readAnswers);
  const isInDefaultDomain = answers.some(({ ofDomain }) => ofDomain?.routerName === DEFAULT_ROUTER);
  if (Object.keys(routeLabels).length === 0 || isInDefaultDomain) return [];
  const given = answers.flatMap(({ all }) => all);
  const admitting = new Set(given.filter(({ status }) => status === "True").map(({ routerName }) => routerName));
  if (!admitting.delete(DEFAULT_ROUTER)) return [];
  if (admitting.size === 0)
    return [
      "Only the default router has admitted the Routes, but their hosts are outside its domain. Check that the IngressController of that domain selects this namespace and the labels in externalAccess.routeLabels.",
    ];
  if (sourceRanges.length > 0) return [];
  return [
    `The default router serves the Routes in addition to ${[...admitting].join(", ")}, so everybody who can reach the default router can connect to the brokers. Set externalAccess.sourceRanges, or ask the cluster's administrator to exclude the labels in externalAccess.routeLabels from the default router.`,
  ];
}
