/** Rules that validate failover through a DNS name that two clusters share. */
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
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
    summary:
      "MirrorMaker must connect to a remote cluster through that cluster's own host names. It cannot use `sharedHost`, because that name points to this stack after a failover.",
    check: (stack) => {
      const shared = sharedFailoverHost(stack);
      if (!stack.mirrorMaker.enabled || shared === undefined) return [];
      return remoteClusterEntries(stack)
        .filter(([, { brokers }]) => brokerHostNames(brokers).includes(shared.toLowerCase()))
        .map(([alias, { brokers }]) => ({
          path: mirrorSettingPath(alias, "brokers"),
          found: `${brokers}, with externalAccess.sharedHost`,
          expected: "hosts that belong only to that cluster",
          remedy: `set ${mirrorSettingPath(alias, "brokers")}=<its bootstrapHost>:<its mirrorPort>`,
        }));
    },
  },
  {
    id: "shared-host-own",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`externalAccess.sharedHost` must differ from the bootstrap host and the brokers' hosts, because those hosts must still point to this cluster after a failover.",
    check: (stack) => {
      const [shared, access] = [sharedFailoverHost(stack), stack.externalAccess];
      const ownAccess = { ...access, bootstrapHost: access.bootstrapHost ?? null, sharedHost: null };
      if (
        !allExternalHosts(ownAccess, listBrokerIds(stack)).some((host) => host.toLowerCase() === shared?.toLowerCase())
      )
        return [];
      const path = "externalAccess.sharedHost";
      const found = `${shared}, which is also the bootstrapHost or a broker's host`;
      return [
        { path, found, expected: "a host that neither cluster uses for anything else", remedy: `change ${path}` },
      ];
    },
  },
  {
    id: "mirror-port-unreachable",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`externalAccess.mirrorPort` must differ from the port for clients, and the type of external access must be `loadBalancer` or `gateway`.",
    check: ({ externalAccess: access }) => {
      const { enabled, type, mirrorPort = null } = access;
      if (!enabled || mirrorPort === null) return [];
      const path = "externalAccess.mirrorPort";
      if (type === "nodePort") {
        const expected = "type loadBalancer or gateway, because this listener has no node ports";
        return [{ path, found: `${mirrorPort}, with type nodePort`, expected, remedy: `set ${path}=null` }];
      }
      if (type === "route") {
        const expected = "type loadBalancer or gateway, because a router has only one port for each host";
        const remedy = `set ${path}=null, and give the standby's MirrorMaker a listener of type loadBalancer in listeners.additional`;
        return [{ path, found: `${mirrorPort}, with type route`, expected, remedy }];
      }
      if (mirrorPort !== access.advertisedPort) return [];
      const found = `${mirrorPort}, which is also used by externalAccess.advertisedPort`;
      return [{ path, found, expected: "a port that is not in use", remedy: `change ${path}` }];
    },
  },
];
