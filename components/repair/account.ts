/** Builds the repair's account. Apart from Events, pods and the hosts of Routes, its permissions are for objects with given names. */
import type { types } from "@pulumi/kubernetes";
import type { PlatformContext } from "../context.ts";
import { CUSTOM_HOST_ACCESS } from "../externalAccess/openshiftRoutes.ts";
import { rbacRoleObjects, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { PAUSE_CONFIG_MAP_NAME, REPAIR_NAME } from "./names.ts";
import { isApplied, type RepairTarget } from "./targets.ts";

type PolicyRule = types.input.rbac.v1.PolicyRule;

const coreRule = (resource: string, resourceNames: readonly string[], verbs: string[]): PolicyRule[] =>
  // A rule without resource names would apply to all objects.
  resourceNames.length === 0
    ? []
    : [{ apiGroups: [""], resources: [resource], resourceNames: [...resourceNames], verbs }];

/** Server-side apply is a `patch` that also needs `create` for a new object. Unlike a POST, it can be limited by name. */
const verbsOf = ({ policy }: RepairTarget): string[] => [
  "get",
  ...(policy.ifMissing === "create" ? ["create"] : []),
  ...(isApplied(policy) ? ["patch"] : []),
];

function rulesFor(targets: readonly RepairTarget[]): PolicyRule[] {
  const groups = Map.groupBy(targets, (target) => {
    const { api, plural } = target.address;
    return [api === "api/v1" ? "" : api.split("/")[1], plural, ...verbsOf(target)].join(" ");
  });
  const { group: routeGroup, resource: customHost, verb } = CUSTOM_HOST_ACCESS;
  const createsRoutes = targets.some(({ address }) => address.kind === "Route");
  const claims = targets.flatMap(({ policy }) => policy.claims ?? []);
  return [
    ...[...groups].map(([key, alike]) => {
      const [group = "", plural = "", ...verbs] = key.split(" ");
      return {
        apiGroups: [group],
        resources: [plural],
        resourceNames: alike.map(({ address }) => address.name),
        verbs,
      };
    }),
    ...(createsRoutes ? [{ apiGroups: [routeGroup], resources: [customHost], verbs: [verb] }] : []),
    ...coreRule("persistentvolumeclaims", claims, ["get"]),
    { apiGroups: [""], resources: ["events"], verbs: ["create"] },
  ];
}

export function repairAccountObjects(
  { stack, imagePullSecrets, ...context }: PlatformContext,
  targets: readonly RepairTarget[],
  listSecrets: readonly string[],
): PlatformObject[] {
  const labels = context.labels("kafka-agent");
  const home = stack.namespace.name;
  const byNamespace = Map.groupBy(targets, ({ address }) => address.namespace);
  return [
    ...serviceAccountWithRoleObjects({ name: REPAIR_NAME, labels, imagePullSecrets }, [
      ...coreRule("secrets", listSecrets, ["get"]),
      ...coreRule("configmaps", [PAUSE_CONFIG_MAP_NAME], ["get"]),
      ...coreRule("configmaps", [REPAIR_NAME], ["get", "create", "patch"]),
      // The pods that somebody has added to a StatefulSet can have any ordinal, so their names are not known.
      { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
      ...rulesFor(byNamespace.get(home) ?? []),
    ]),
    ...[...byNamespace]
      .filter(([namespace]) => namespace !== home)
      .flatMap(([namespace, there]) =>
        rbacRoleObjects(
          // Another platform may have the same client namespace, but its objects there have another prefix.
          {
            name: `${stack.names.client}-restorer`,
            labels,
            account: REPAIR_NAME,
            accountIn: home,
            namespace,
            prefix: `${namespace}-`,
          },
          rulesFor(there),
        ),
      ),
  ];
}
