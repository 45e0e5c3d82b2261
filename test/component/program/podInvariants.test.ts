/** Tests the invariants that must hold for every pod of every stack file, and of every preset in every environment. */
import assert from "node:assert/strict";
import { POOL_LABEL, poolStatefulSetName } from "../../../kafka/brokers/ids.ts";
import { parseHeapBytes, parseQuantityBytes } from "../../../kafka/values/units.ts";
import {
  findPodSpec,
  itHoldsForEveryStack,
  recordedContainers,
  resourcesOfKinds,
  workloadsWithPods,
} from "../../support/mocks/invariants.ts";
import { inputAt, resourceKind } from "../../support/mocks/world.ts";

describe("every stack's pods", function () {
  this.timeout(240_000);

  itHoldsForEveryStack("R-BRK-05 give the JVM heap at most half of the memory limit", (resources) => {
    let checked = 0;
    for (const { pod, resource } of workloadsWithPods(resources)) {
      for (const { name, command, resources: sizes } of recordedContainers(pod)) {
        // The last value is the server's heap. An earlier value is for the tools that prepare the Kafka node.
        const heap = /-Xmx(\w+)/.exec(command?.findLast((word) => word.startsWith("KAFKA_HEAP_OPTS=")) ?? "")?.[1];
        if (heap === undefined) continue;
        const share = (parseHeapBytes(heap) ?? 0) / (parseQuantityBytes(sizes?.limits?.["memory"] ?? "0") ?? 0);
        assert.ok(share <= 0.5, `${resource.urn} ${name}: heap ${heap} is ${share} of its memory`);
        checked++;
      }
    }
    assert.ok(checked > 0);
  });

  itHoldsForEveryStack("R-NS-09 have requests and limits for every container", (resources, stack) => {
    for (const { pod, resource } of workloadsWithPods(resources)) {
      for (const { name, resources: sizes } of recordedContainers(pod)) {
        assert.ok(sizes?.requests?.["cpu"] && sizes.requests["memory"], `${resource.urn} ${name}: requests`);
        assert.ok(sizes.requests["ephemeral-storage"], `${resource.urn} ${name}: evicted first where a disk runs full`);
        assert.ok(sizes.limits?.["memory"], `${resource.urn} ${name}: memory limit`);
        const guarded = stack.settings().namespace.limitRange !== null;
        if (guarded) assert.ok(sizes.limits["cpu"], `${resource.urn} ${name}: the LimitRange would set its own`);
      }
    }
  });

  itHoldsForEveryStack(
    "R-USR-16 use a ServiceAccount of the stack, and mount a token only if that account has a role",
    (resources) => {
      const named = (kind: string) =>
        resources.filter((one) => resourceKind(one) === kind).map((one) => String(inputAt(one, "metadata.name")));
      const [accounts, roles] = [named("ServiceAccount"), [...named("Role"), ...named("ClusterRole")]];
      for (const { pod, resource } of workloadsWithPods(resources)) {
        const { serviceAccountName: account = "", volumes = [] } = pod;
        assert.ok(accounts.includes(account), `${resource.urn}: account ${account}`);
        if (resourceKind(resource) === "StatefulSet") {
          // All pools of brokers use the account of the default pool.
          const pool = (inputAt(resource, "metadata.labels") as Record<string, string>)[POOL_LABEL];
          assert.equal(poolStatefulSetName(account, pool), inputAt(resource, "metadata.name"), resource.urn);
        }
        if (JSON.stringify(volumes).includes("serviceAccountToken")) {
          assert.ok(
            roles.some((role) => role.startsWith(account)),
            `${resource.urn}: a token without rights`,
          );
        }
      }
    },
  );

  itHoldsForEveryStack(
    "R-NS-06 R-BRK-21 meet the restricted Pod Security Standard in every one of their containers",
    (resources) => {
      for (const { pod, resource } of workloadsWithPods(resources)) {
        assert.equal(pod.securityContext?.["runAsNonRoot"], true, resource.urn);
        assert.deepEqual(pod.securityContext["seccompProfile"], { type: "RuntimeDefault" }, resource.urn);
        assert.equal(pod.automountServiceAccountToken, false, resource.urn);
        for (const { name, securityContext } of recordedContainers(pod)) {
          assert.equal(securityContext?.["allowPrivilegeEscalation"], false, `${resource.urn} ${name}`);
          assert.equal(securityContext["readOnlyRootFilesystem"], true, `${resource.urn} ${name}`);
          assert.deepEqual(securityContext["capabilities"], { drop: ["ALL"] }, `${resource.urn} ${name}`);
        }
      }
    },
  );

  itHoldsForEveryStack("pin images to a tag or digest, never latest", (resources) => {
    for (const { pod } of workloadsWithPods(resources)) {
      for (const { image } of recordedContainers(pod)) assert.match(image, /(:(?!latest)[^/:]+|@sha256:.+)$/);
    }
  });

  itHoldsForEveryStack(
    "R-BRK-19 have anti-affinity and zone spreading in production if they belong to a StatefulSet",
    (resources, stack) => {
      if (stack.settings().environment !== "prod") return;
      for (const set of resourcesOfKinds(resources, "StatefulSet")) {
        assert.ok(findPodSpec(set)?.affinity, set.urn);
        assert.ok((findPodSpec(set)?.topologySpreadConstraints ?? []).length > 0, set.urn);
      }
    },
  );
});
