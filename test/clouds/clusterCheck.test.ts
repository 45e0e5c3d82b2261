/** Tests the cluster check against a real API server, with real RBAC and admission. No test deploys a stack. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { formatProblem } from "../../components/shared/settings/problem.ts";
import { findClusterProblems } from "../../stacks/clusterCheck/index.ts";
import { readFactsOfCluster } from "../../stacks/clusterCheck/read/index.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import type { Manifest } from "../support/clouds/apiClient.ts";
import { CloudStack, yamlBlocksOfPage } from "../support/clouds/cloudStack.ts";
import { type Deployer, type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const RBAC = "rbac.authorization.k8s.io";
const PRODUCTION: SettingsInput = { environment: "prod", security: { mode: "scram-tls" }, podDefaults: 2 };
const SKIPS_CLASSES_AND_NODES =
  /^warning \[cluster-check-skipped\] \S+ found no way to check StorageClasses \(no permission\), nodes and zones \(no permission\), expected.*$/;

describe("the cluster check", function () {
  this.timeout(300_000);
  let cloud: ImitatedCloud;
  const namespaces: string[] = [];

  /** Creates a namespace, and returns a stack that uses it. */
  async function stackIn(name: string, administrator?: Deployer): Promise<SettingsInput> {
    namespaces.push(name);
    await cloud.createNamespace(name, administrator);
    return { ...PRODUCTION, namespace: { name, create: false } };
  }

  /** Returns one line for each problem, which starts with its severity. */
  async function check(
    user: Deployer,
    base: SettingsInput,
    change: SettingsInput = {},
    { isPreview = true, isDeployed = false } = {},
  ): Promise<string> {
    const kubernetes = { kubeconfig: cloud.kubeconfigPath(user) };
    const { settings } = loadTestSettings(deepMergeSettings({ ...base, kubernetes }, change));
    const previous = isDeployed ? { applied: flattenAppliedSettings(loadTestSettings(base).settings) } : {};
    const options = { readFacts: readFactsOfCluster, chosen: {}, isPreview, isWholeProgram: true };
    const problems = await findClusterProblems(previous, settings, options);
    return problems.map((problem) => `${problem.severity} ${formatProblem(problem)}`).join("\n");
  }

  async function bind(
    namespace: string,
    role: string,
    subject: object = { kind: "User", name: "tenant" },
  ): Promise<void> {
    await cloud.api.apply({
      apiVersion: `${RBAC}/v1`,
      kind: "RoleBinding",
      metadata: { name: role, namespace },
      roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: role },
      subjects: [subject],
    });
  }

  const createRole = (name: string, rule: object): Promise<void> =>
    cloud.api.apply({ apiVersion: `${RBAC}/v1`, kind: "ClusterRole", metadata: { name }, rules: [rule] });

  after(async () => {
    for (const name of namespaces) await cloud.deleteNamespace(name);
  });

  describe("on a cluster with two zones and no default StorageClass", () => {
    before(async () => {
      cloud = await sharedCloud("eks", { "zone-a": 2, "zone-b": 2 });
    });

    it("refuses a preview, and reports all problems at once", async () => {
      const stack = await CloudStack.open(cloud, "check", {
        ...PRODUCTION,
        rackAwareness: { enabled: true },
        monitoring: { enabled: true },
        scheduling: { priorityClass: "missing" },
        clients: { namespaces: { "check-absent": {} } },
      });
      const problems = await stack.refusedPreview().finally(() => stack.remove());
      assert.deepEqual(problems.map(({ rule }) => rule).sort(), [
        "namespace-missing",
        "priority-class-missing",
        "prometheus-operator-missing",
        "storage-class-missing",
        "zones-too-few",
      ]);
    });

    it("accepts a static PersistentVolume whose StorageClass does not exist as an object", async () => {
      const single = {
        ...(await stackIn("check-static")),
        environment: "dev",
        controllers: { mode: "combined" },
        kafka: { replicas: 1, storage: { class: "static" } },
      } as const;
      assert.match(await check("admin", single), /^error \[storage-class-missing\].*set kafka\.storage\.class=gp2/);
      await cloud.api.apply({
        apiVersion: "v1",
        kind: "PersistentVolume",
        metadata: { name: "check-static" },
        spec: {
          storageClassName: "static",
          capacity: { storage: "1Ti" },
          accessModes: ["ReadWriteOnce"],
          hostPath: { path: "/unused" },
        },
      });
      assert.equal(
        await check("admin", single).finally(() => cloud.api.delete("/api/v1/persistentvolumes/check-static")),
        "",
      );
    });
  });

  describe("on Autopilot", () => {
    before(async () => {
      cloud = await sharedCloud("autopilot");
    });

    it("refuses small pods before the namespace exists, and accepts the remedy", async () => {
      const stack = { ...PRODUCTION, namespace: { name: "check-new" } };
      const text = await check("admin", stack, { podDefaults: 1 });
      assert.match(
        text,
        /^error .*Autopilot minimum.*set controllers\.resources\.requests\.cpu=500m.*\nerror .*set podDefaults=2$/,
      );
      assert.equal(await check("admin", stack), "");
    });

    it("refuses a change to a running stack only for the problems that the change introduces", async () => {
      const running = await stackIn("check-running");
      const small = { kafka: { resources: { requests: { cpu: "100m" } } } };
      assert.match(
        await check("admin", running, small, { isDeployed: true }),
        /^error .*kafka\.resources\.requests\.cpu=500m.*$/,
      );
      const tolerated = deepMergeSettings(running, small);
      assert.match(
        await check("admin", tolerated, { kafka: { heap: "512m" } }, { isDeployed: true }),
        /^warning .*refused too.*$/,
      );
    });

    it("warns about a zone whose nodes are full, and about a limit that the namespace adds", async () => {
      const stack = await stackIn("check-room");
      await cloud.fillZone("zone-c");
      const spec = { limits: [{ type: "Container", default: { cpu: "2" } }] };
      await cloud.api.apply({
        apiVersion: "v1",
        kind: "LimitRange",
        metadata: { name: "team", namespace: "check-room" },
        spec,
      });
      const text = await check("admin", stack, { rackAwareness: { enabled: true } });
      assert.match(
        text,
        /^warning \[zones-without-room\].*zone-c\nwarning \[admission-changes-resources\].*limits\.cpu from none to 2.*$/,
      );
    });
  });

  describe("on OpenShift, with rights in one namespace", () => {
    const ASSIGNED = { namespace: { podUser: "assigned" } } as const;
    before(async () => {
      cloud = await sharedCloud("openshift");
      for (const role of yamlBlocksOfPage("docs/platforms/permissions.md")) await cloud.api.apply(role as Manifest);
    });

    it("refuses a fixed user id, unless the pods' future ServiceAccounts may use a suitable security context constraint", async () => {
      const stack = await stackIn("check-scc", "tenant");
      assert.match(
        await check("tenant", stack),
        /^error \[admission-refused\].* — set namespace\.podUser=assigned\nwarning.*$/,
      );
      assert.match(await check("tenant", stack, ASSIGNED), SKIPS_CLASSES_AND_NODES);
      await createRole("check-nonroot", {
        apiGroups: ["security.openshift.io"],
        resources: ["securitycontextconstraints"],
        resourceNames: ["nonroot-v2"],
        verbs: ["use"],
      });
      await bind("check-scc", "check-nonroot", { kind: "ServiceAccount", name: "kafka", namespace: "check-scc" });
      assert.match(
        await check("tenant", stack),
        /^warning \[admission-refused\] \S+ found a rejection of StatefulSet kafka:/m,
      );
    });

    it("warns a cluster administrator about a fixed user id, although the dry runs pass", async () => {
      const stack = { ...PRODUCTION, namespace: { name: "check-new" } };
      assert.match(await check("admin", stack), /^warning \[admission-refused\].*set namespace\.podUser=assigned$/);
      assert.equal(await check("admin", stack, ASSIGNED), "");
    });

    it("tells a namespace administrator how to do without the ClusterRole", async () => {
      const stack = deepMergeSettings(await stackIn("check-admin", "tenant"), ASSIGNED);
      assert.match(
        await check("tenant", stack, { rackAwareness: { enabled: true } }),
        /^error .*clusterroles.*set rackAwareness\.zones=\[.*\nwarning.*$/,
      );
      const zones = ["zone-a", "zone-b", "zone-c"];
      assert.match(await check("tenant", stack, { rackAwareness: { enabled: true, zones } }), SKIPS_CLASSES_AND_NODES);
    });

    it("lets the documented previewer preview, and only the documented deployer deploy", async () => {
      const stack = await stackIn("check-roles");
      for (const role of ["view", "kafka-platform-previewer"]) await bind("check-roles", role);
      assert.match(await check("tenant", stack), /^warning \[cluster-check-skipped\].*cannot deploy.*$/);
      assert.match(await check("tenant", stack, {}, { isPreview: false }), /^error \[permission-missing\]/);
      await bind("check-roles", "kafka-platform-deployer");
      assert.match(await check("tenant", stack, {}, { isPreview: false }), /^warning \[cluster-check-skipped\].*$/);
    });

    it("requires the rights that the stack's Roles grant, unless the deployer may escalate and bind", async () => {
      const stack = deepMergeSettings(await stackIn("check-grant"), ASSIGNED);
      const resources = [
        "namespaces",
        "configmaps",
        "secrets",
        "services",
        "serviceaccounts",
        "pods",
        "persistentvolumeclaims",
        "statefulsets",
        "deployments",
        "replicasets",
        "jobs",
        "cronjobs",
        "poddisruptionbudgets",
        "networkpolicies",
        "roles",
        "rolebindings",
        "certificates",
        "issuers",
      ];
      await createRole("check-objects", {
        apiGroups: ["*"],
        resources,
        verbs: ["get", "list", "watch", "create", "patch", "delete"],
      });
      await bind("check-grant", "check-objects");
      const [, missing = ""] = /^error .*? may not (.*?), expected /.exec(await check("tenant", stack)) ?? [];
      for (const resource of ["leases.coordination.k8s.io", "deployments.apps/scale", "pods/eviction"])
        assert.ok(missing.includes(resource), `${resource} is not among: ${missing}`);
      await createRole("check-escalate", { apiGroups: [RBAC], resources: ["roles"], verbs: ["escalate", "bind"] });
      await bind("check-grant", "check-escalate");
      assert.doesNotMatch(await check("tenant", stack), /permission-missing/);
    });
  });
});
