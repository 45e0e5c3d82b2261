/**
 * Sends the pods of every stack as a server-side dry run to a namespace that enforces the `restricted` standard.
 * Sending a StatefulSet or a Job would prove nothing, because Pod Security rejects only their pods.
 */
import assert from "node:assert/strict";
import { CoreV1Api, KubeConfig, type V1Namespace, type V1Pod } from "@kubernetes/client-node";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { recordedName, workloadsWithPods } from "../support/mocks/invariants.ts";
import { ALL_STACKS, recordedStack } from "../support/mocks/stacks.ts";
import { inputAt, resourceKind } from "../support/mocks/world.ts";

const NAMESPACE = "test-restricted";

/** Settings that no pod may have. Each one is added to a pod that is otherwise accepted. */
const FORBIDDEN: Readonly<
  Record<
    string,
    { readonly pod?: object; readonly container?: object; readonly volumes?: readonly object[]; readonly says: RegExp }
  >
> = {
  "a privileged container": { container: { privileged: true, allowPrivilegeEscalation: true }, says: /privileged/ },
  "a way to more privileges": { container: { allowPrivilegeEscalation: true }, says: /allowPrivilegeEscalation/ },
  capabilities: { container: { capabilities: { add: ["NET_ADMIN"] } }, says: /capabilities/ },
  root: { container: { runAsUser: 0, runAsNonRoot: false }, says: /runAs/ },
  "no seccomp profile": {
    pod: { securityContext: { seccompProfile: { type: "Unconfined" } } },
    says: /seccompProfile/,
  },
  "the node's network": { pod: { hostNetwork: true }, says: /host namespaces/ },
  "a folder of the node": { volumes: [{ name: "node", hostPath: { path: "/" } }], says: /hostPath/ },
};

/**
 * Returns a pod as a StatefulSet creates it, with its claims. The ServiceAccount and the PriorityClass are omitted,
 * because they would have to exist first and do not matter to Pod Security.
 */
const standalone = ({ resource, pod }: ReturnType<typeof workloadsWithPods>[number]) => {
  const claims = (inputAt(resource, "spec.volumeClaimTemplates") ?? []) as { metadata: { name: string } }[];
  const claimed = claims.map(({ metadata: { name } }) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const volumes: readonly object[] = [...(pod.volumes ?? []), ...claimed];
  return { ...pod, volumes, serviceAccountName: undefined, priorityClassName: undefined };
};

describe("a namespace that enforces the restricted Pod Security Standard", function () {
  this.timeout(180_000);
  let core: CoreV1Api;

  before(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    core = kubeconfig.makeApiClient(CoreV1Api);
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    const body: unknown = { metadata: { name: NAMESPACE, labels } };
    await core.createNamespace({ body: body as V1Namespace }).catch(() => undefined);
    const account = { namespace: NAMESPACE, name: "default" };
    await pollUntil("the account of pods that name none", 30, () => core.readNamespacedServiceAccount(account));
  });
  after(() => core.deleteNamespace({ name: NAMESPACE }));

  const refusal = async (spec: object): Promise<string | undefined> => {
    const body: unknown = { metadata: { generateName: "pod-" }, spec };
    try {
      await core.createNamespacedPod({ namespace: NAMESPACE, body: body as V1Pod, dryRun: "All" });
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  };

  it("R-NS-06 admits the pod of every StatefulSet, Job and CronJob of every stack", async () => {
    const refused: string[] = [];
    const seen = new Map<string, string>();
    for (const stack of ALL_STACKS) {
      for (const made of workloadsWithPods((await recordedStack(stack)).resources)) {
        const { resource } = made;
        seen.set(
          JSON.stringify(standalone(made)),
          `${stack.title}: ${resourceKind(resource)} ${recordedName(resource)}`,
        );
      }
    }
    for (const [pod, name] of seen) {
      const why = await refusal(JSON.parse(pod) as object);
      if (why !== undefined) refused.push(`${name}: ${why}`);
    }
    assert.deepEqual(refused, []);
    for (const kind of ["StatefulSet", "Job", "CronJob"]) {
      assert.ok(
        [...seen.values()].some((name) => name.includes(`: ${kind} `)),
        kind,
      );
    }
  });

  for (const [what, { pod = {}, container = {}, volumes = [], says }] of Object.entries(FORBIDDEN)) {
    it(`rejects ${what}`, async () => {
      const [stack] = ALL_STACKS;
      assert.ok(stack);
      const [made] = workloadsWithPods((await recordedStack(stack)).resources);
      assert.ok(made);
      const taken = standalone(made);
      const [first, ...others] = taken.containers;
      const changed = { ...first, securityContext: { ...first?.securityContext, ...container } };
      const containers = [changed, ...others];
      const why =
        (await refusal({ ...taken, containers, volumes: [...taken.volumes, ...volumes], ...pod })) ??
        "nothing is refused";
      assert.match(why, /violates PodSecurity \\*"restricted/);
      assert.match(why, says);
    });
  }
});
