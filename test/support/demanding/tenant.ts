/** Prepares namespaces and accounts as the administrator of a shared cluster does for a team. */
import { writeFileSync } from "node:fs";
import {
  type AuthenticationV1TokenRequest,
  CoreV1Api,
  KubeConfig,
  type KubernetesObject,
  KubernetesObjectApi,
} from "@kubernetes/client-node";
import { yamlBlocksOfPage } from "../clouds/cloudStack.ts";

const RBAC = "rbac.authorization.k8s.io";
const TOKEN_SECONDS = 3 * 3_600;

const LIMIT_RANGE = {
  limits: [
    {
      type: "Container",
      defaultRequest: { cpu: "10m", memory: "32Mi" },
      _default: { cpu: "2", memory: "512Mi" },
      max: { memory: "2Gi" },
    },
  ],
};

const QUOTA = {
  hard: {
    "requests.cpu": "2",
    "requests.memory": "8Gi",
    "limits.memory": "16Gi",
    pods: "30",
    "requests.storage": "20Gi",
  },
};

/** Creates a namespace that enforces the `restricted` Pod Security level, with a LimitRange and a ResourceQuota. */
export async function createRestrictedNamespace(kubeconfig: KubeConfig, namespace: string): Promise<void> {
  const api = KubernetesObjectApi.makeApiClient(kubeconfig);
  const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
  await api.create({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace, labels } });
  const metadata = { name: "tenant", namespace };
  await api.create({ apiVersion: "v1", kind: "LimitRange", metadata, spec: LIMIT_RANGE });
  await api.create({ apiVersion: "v1", kind: "ResourceQuota", metadata, spec: QUOTA });
}

export interface DocumentedAccount {
  /** The page of docs/ that shows the role. */
  readonly page: string;
  /** The name of the role, which the ServiceAccount gets too. */
  readonly role: string;
  /** The namespaces in which the role applies. The ServiceAccount is in the first one. */
  readonly namespaces: readonly [string, ...string[]];
  /** The file to which the account's kubeconfig is written. */
  readonly file: string;
}

/** Creates a ServiceAccount that has only the permissions which the manual lists. */
export async function createDocumentedAccount(
  kubeconfig: KubeConfig,
  { page, role: name, namespaces, file }: DocumentedAccount,
): Promise<void> {
  const api = KubernetesObjectApi.makeApiClient(kubeconfig);
  const [home] = namespaces;
  const documented = (yamlBlocksOfPage(page) as KubernetesObject[]).find(({ metadata }) => metadata?.name === name);
  if (documented === undefined) throw new Error(`${page} has no role ${name}.`);
  await api.create({ apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace: home } });
  for (const namespace of namespaces) {
    const metadata = { name, namespace };
    await api.create({ ...documented, kind: "Role", metadata });
    await api.create({
      apiVersion: `${RBAC}/v1`,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: RBAC, kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace: home }],
    });
  }
  const body: unknown = { spec: { expirationSeconds: TOKEN_SECONDS } };
  const { status } = await kubeconfig
    .makeApiClient(CoreV1Api)
    .createNamespacedServiceAccountToken({ namespace: home, name, body: body as AuthenticationV1TokenRequest });
  const own = new KubeConfig();
  const cluster = kubeconfig.getCurrentCluster();
  if (cluster === null) throw new Error("The kubeconfig has no cluster.");
  own.loadFromClusterAndUser(cluster, { name, token: status?.token ?? "" });
  writeFileSync(file, own.exportConfig());
}
