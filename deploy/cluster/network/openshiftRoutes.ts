/** Explains why no router serves an OpenShift Route. */

/** The fields of a Route that this file reads. */
export interface OpenShiftRoute {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: { readonly host: string };
  readonly status?: { readonly ingress?: readonly RouterAnswer[] | null };
}
interface RouterAnswer {
  readonly host?: string;
  readonly routerName?: string;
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

/** Returns one line for each router that rejects the Route, or no lines if any router has admitted it. */
export function describeUnadmittedRoute({ metadata, spec, status }: OpenShiftRoute): string[] {
  const route = `Route ${metadata.namespace}/${metadata.name}`;
  // A router's answer remains in the status for a moment after somebody has changed the host.
  const answers = (status?.ingress ?? [])
    .filter(({ host }) => host === spec.host)
    .flatMap(({ routerName, conditions = [] }) =>
      conditions.filter(({ type }) => type === "Admitted").map((condition) => ({ routerName, ...condition })),
    );
  if (answers.some((answer) => answer.status === "True")) return [];
  if (answers.length === 0)
    return [
      `No router has answered ${route}: check that an IngressController selects this namespace and the labels in externalAccess.routeLabels.`,
    ];
  return answers.map(({ routerName, reason = "no reason given", message }) =>
    [`Router ${routerName} rejects ${route}: ${reason}${message ? ` (${message})` : ""}.`, REMEDIES[reason] ?? []]
      .flat()
      .join(" "),
  );
}
