/** Checks that the hosts of new OpenShift Routes are free, and that they lead to the cluster's routers. */
import type { HostKey } from "../../../components/externalAccess/hosts.ts";
import type { Settings } from "../../../components/settings.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

const settingOfHost = ({ externalAccess }: Settings, host: string): HostKey =>
  (["bootstrapHost", "sharedHost"] as const).find((key) => externalAccess[key]?.toLowerCase() === host) ??
  "hostTemplate";

/** The namespace gets a label of its own, because both together could exceed the 63 characters of one label. */
const suggestHost = (key: HostKey, { namespace }: Settings, domain: string): string =>
  `${key === "hostTemplate" ? "b{id}" : "bootstrap"}.${namespace.name}.${domain}`;

function claimedHostProblems({ settings, facts }: ClusterRuleInput): ClusterProblem[] {
  const bySetting = Map.groupBy(facts.routes?.otherRoutes ?? [], ({ host }) => settingOfHost(settings, host));
  return [...bySetting].map(([key, claims]) => ({
    rule: "route-host-claimed",
    severity: "error",
    path: `externalAccess.${key}`,
    found: summarizeList(claims.map(({ host, route }) => `${host} in Route ${route}`)),
    expected: "hosts that no other Route has",
    remedy: `choose another externalAccess.${key}, or delete the other Route once its clients have moved`,
  }));
}

function foreignDomainProblems({ settings, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const domains = facts.routes?.domains ?? [];
  const [domain] = domains;
  // A router that selects Routes by their labels has its own domain.
  if (domain === undefined || Object.keys(settings.externalAccess.routeLabels ?? {}).length > 0) return [];
  const outside = needs.routeHosts.filter((host) => !domains.some((known) => host.endsWith(`.${known}`)));
  return (
    [...Map.groupBy(outside, (host) => settingOfHost(settings, host))]
      // The shared host always needs a DNS record of its own, because a failover changes that record.
      .filter(([key]) => key !== "sharedHost")
      .map(([key, hosts]) => ({
        rule: "route-host-outside-domain",
        severity: "warning",
        path: `externalAccess.${key}`,
        found: summarizeList(hosts),
        expected: `hosts in the cluster's ingress domain ${domain}, or DNS records that point to the router`,
        remedy: `set externalAccess.${key}=${suggestHost(key, settings, domain)}, or continue if you create the DNS records`,
      }))
  );
}

export function routeProblems(input: ClusterRuleInput): ClusterProblem[] {
  // A stack whose hosts are in use must keep them, even when it adds a broker.
  const hadRoutes = input.before?.externalAccess.enabled === true && input.before.externalAccess.type === "route";
  return [...claimedHostProblems(input), ...(hadRoutes ? [] : foreignDomainProblems(input))];
}
