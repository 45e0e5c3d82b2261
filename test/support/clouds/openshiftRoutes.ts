/** Imitates OpenShift's Route API with a custom resource and an admission policy, and a router that only writes the status. */
import { isDeepStrictEqual } from "node:util";
import { type ApiClient, ignoreStatus, type Manifest, manifestPath, waitUntil } from "./apiClient.ts";

export const INGRESS_DOMAIN = "apps.openshift.invalid";
/** The router ignores Routes with this label, as if another router were responsible for them. */
export const SHARD_LABEL = "shard";

const GROUP = "route.openshift.io";
export const ROUTES_API = `/apis/${GROUP}/v1`;
const CONFIG_GROUP = "config.openshift.io";
const RBAC_GROUP = "rbac.authorization.k8s.io";

export interface RouteJson extends Manifest {
  readonly metadata: Manifest["metadata"] & {
    readonly creationTimestamp: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec: { readonly host: string; readonly to: { readonly name: string } };
  readonly status?: { readonly ingress?: readonly object[] };
}

const text = { type: "string" };
const anyObject = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
const HOST_LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";

const ROUTE_SPEC = {
  type: "object",
  required: ["to"],
  properties: {
    host: { ...text, maxLength: 253, pattern: `^${HOST_LABEL}(\\.${HOST_LABEL})*$` },
    to: {
      type: "object",
      required: ["name"],
      properties: {
        kind: { ...text, enum: ["Service"], default: "Service" },
        name: { ...text, minLength: 1 },
        weight: { type: "integer", minimum: 0, maximum: 256, default: 100 },
      },
    },
    port: {
      type: "object",
      required: ["targetPort"],
      properties: { targetPort: { "x-kubernetes-int-or-string": true } },
    },
    tls: {
      type: "object",
      properties: { termination: { ...text, enum: ["edge", "reencrypt", "passthrough"], default: "edge" } },
    },
    wildcardPolicy: {
      ...text,
      enum: ["None", "Subdomain"],
      default: "None",
      "x-kubernetes-validations": [{ rule: "self == oldSelf", message: "field is immutable" }],
    },
  },
};

const definition = (group: string, names: { kind: string; plural: string }, scope: string, version: object) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${names.plural}.${group}` },
  spec: { group, scope, names, versions: [{ name: "v1", served: true, storage: true, ...version }] },
});

const DEFINITIONS = [
  definition(GROUP, { kind: "Route", plural: "routes" }, "Namespaced", {
    schema: { openAPIV3Schema: { type: "object", properties: { spec: ROUTE_SPEC, status: anyObject } } },
    subresources: { status: {} },
    selectableFields: [{ jsonPath: ".spec.host" }],
  }),
  definition(CONFIG_GROUP, { kind: "Ingress", plural: "ingresses" }, "Cluster", {
    schema: { openAPIV3Schema: anyObject },
  }),
];

const POLICY = { apiVersion: "admissionregistration.k8s.io/v1", metadata: { name: "route-hosts" } };
const PROBE_NAME = "admission-probe";

const ACCESS_OBJECTS: readonly Manifest[] = [
  {
    ...POLICY,
    kind: "ValidatingAdmissionPolicy",
    spec: {
      matchConstraints: {
        resourceRules: [
          { apiGroups: [GROUP], apiVersions: ["v1"], operations: ["CREATE", "UPDATE"], resources: ["routes"] },
        ],
      },
      validations: [
        {
          // Like OpenShift, the policy asks the authorizer without the Route's name.
          expression:
            "object.spec.?host.orValue('') == (oldObject == null ? '' : oldObject.spec.?host.orValue('')) || " +
            `authorizer.group('${GROUP}').resource('routes').subresource('custom-host').namespace(request.namespace)` +
            ".check(oldObject == null ? 'create' : 'update').allowed()",
          message: "you do not have permission to set the host field of the route",
        },
        { expression: `object.metadata.name != '${PROBE_NAME}'`, message: "the policy is in force" },
      ],
    },
  },
  {
    ...POLICY,
    kind: "ValidatingAdmissionPolicyBinding",
    spec: { policyName: POLICY.metadata.name, validationActions: ["Deny"] },
  },
  {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: "ClusterRole",
    metadata: { name: "routes-admin", labels: { [`${RBAC_GROUP}/aggregate-to-admin`]: "true" } },
    rules: [
      {
        apiGroups: [GROUP],
        resources: ["routes"],
        verbs: ["get", "list", "watch", "create", "update", "patch", "delete"],
      },
      { apiGroups: [GROUP], resources: ["routes/custom-host"], verbs: ["create"] },
    ],
  },
];

/** Installs or removes the API, the cluster's ingress domain, and the rights of a namespace administrator. */
export async function serveRouteApi(api: ApiClient, isServed: boolean): Promise<void> {
  for (const object of [...DEFINITIONS, ...ACCESS_OBJECTS])
    await (isServed ? api.apply(object) : api.delete(manifestPath(object)));
  for (const group of [GROUP, CONFIG_GROUP])
    await waitUntil(`a change of the API group ${group}`, async () => {
      const isListed = (await api.send("GET", "/apis")).includes(group);
      return isListed === isServed && (await api.exists(`/apis/${group}/v1`)) === isServed;
    });
  if (!isServed) return;
  const metadata = { name: "cluster" };
  await api.apply({ apiVersion: `${CONFIG_GROUP}/v1`, kind: "Ingress", metadata, spec: { domain: INGRESS_DOMAIN } });
  const probe = { apiVersion: `${GROUP}/v1`, kind: "Route", metadata: { name: PROBE_NAME }, spec: { to: metadata } };
  await waitUntil("the admission of Routes", async () => {
    const answer = await api.send("POST", `${ROUTES_API}/namespaces/default/routes?dryRun=All`, probe).catch(String);
    return answer.includes("the policy is in force");
  });
}

const ageKey = ({ metadata }: RouteJson): string => `${metadata.creationTimestamp} ${metadata.uid}`;
const isSelected = ({ metadata }: RouteJson): boolean => metadata.labels?.[SHARD_LABEL] === undefined;

/** Admits the oldest Route for each host. The deletion of a Route takes effect with the next change of any Route. */
export function runRouter(api: ApiClient): void {
  api.watch(`${ROUTES_API}/routes`, async () => {
    const routes = await api.list<RouteJson>(`${ROUTES_API}/routes`);
    const owners = new Map<string, RouteJson>();
    for (const route of routes.filter(isSelected).toSorted((a, b) => ageKey(a).localeCompare(ageKey(b)))) {
      const { host } = route.spec;
      const owner = owners.get(host) ?? route;
      owners.set(host, owner);
      const answer =
        owner === route
          ? { status: "True" }
          : { status: "False", reason: "HostAlreadyClaimed", message: `an older route has the host ${host}` };
      const ingress = [{ host, routerName: "default", conditions: [{ type: "Admitted", ...answer }] }];
      if (!isDeepStrictEqual(route.status?.ingress, ingress))
        await api.patch(`${manifestPath(route)}/status`, { status: { ingress } }).catch(ignoreStatus(404));
    }
  });
}
