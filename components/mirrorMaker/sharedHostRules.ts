/** Rules that validate failover through a DNS name that two clusters share. */
import { allExternalHosts } from "../externalAccess/listener.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR } from "../shared/rule.ts";
import { type MirrorMakerSettingsView, remoteClusterEntries, sharedFailoverHost } from "./flows.ts";
import { mirrorSettingPath } from "./topicSelection.ts";

const brokerHostNames = (brokers: string): string[] =>
  brokers.split(",").map((broker) =>
    broker
      .trim()
      .replace(/\.?:\d+$/, "")
      .toLowerCase(),
  );

export const SHARED_HOST_RULES: readonly ComponentRule<MirrorMakerSettingsView>[] = [
  {
    id: "shared-host-copied",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "MirrorMaker reaches another cluster by that cluster's own names: the shared host can lead to this stack.",
    check: (stack) => {
      const shared = sharedFailoverHost(stack);
      if (!stack.mirrorMaker.enabled || shared === undefined) return [];
      return remoteClusterEntries(stack)
        .filter(([, { brokers }]) => brokerHostNames(brokers).includes(shared.toLowerCase()))
        .map(([alias, { brokers }]) => ({
          path: mirrorSettingPath(alias, "brokers"),
          found: `${brokers}, with externalAccess.sharedHost`,
          expected: "names of that cluster alone: after a failover the shared host leads to this stack",
          remedy: `set ${mirrorSettingPath(alias, "brokers")}=<its bootstrapHost>:<its mirrorPort>`,
        }));
    },
  },
  {
    id: "shared-host-own",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The shared host is none of the cluster's own names: those keep leading to it after a failover.",
    check: (stack) => {
      const [shared, access] = [sharedFailoverHost(stack), stack.externalAccess];
      const ownAccess = { ...access, bootstrapHost: access.bootstrapHost ?? null, sharedHost: null };
      if (
        !allExternalHosts(ownAccess, stack.kafka.replicas).some((host) => host.toLowerCase() === shared?.toLowerCase())
      )
        return [];
      const path = "externalAccess.sharedHost";
      const found = `${shared}, also the bootstrapHost or a broker's host`;
      return [{ path, found, expected: "a name that neither cluster has otherwise", remedy: `change ${path}` }];
    },
  },
  {
    id: "mirror-port-unreachable",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The listener for a standby's MirrorMaker has its own port on load balancers or a Gateway.",
    check: ({ externalAccess: access }) => {
      const { enabled, type, mirrorPort = null } = access;
      if (!enabled || mirrorPort === null) return [];
      const path = "externalAccess.mirrorPort";
      if (type === "nodePort") {
        const expected = "type loadBalancer or gateway: it has no node ports";
        return [{ path, found: `${mirrorPort}, with type nodePort`, expected, remedy: `set ${path}=null` }];
      }
      if (mirrorPort !== access.advertisedPort) return [];
      const found = `${mirrorPort}, also of externalAccess.advertisedPort`;
      return [{ path, found, expected: "a port of its own", remedy: `change ${path}` }];
    },
  },
];
