/** Tests the cluster check against a real API server, with real RBAC and admission. No test deploys a stack. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { localhostListenerSettings } from "../../cli/start/localhost.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { filterByKind } from "../../components/shared/objects.ts";
import { formatProblem } from "../../components/shared/settings/problem.ts";
import { findClusterProblems } from "../../stacks/clusterCheck/index.ts";
import { readFactsOfCluster } from "../../stacks/clusterCheck/read/index.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { LOCAL_CLUSTER_OVERRIDE } from "../../stacks/settings/rules/allowUnsafe.ts";
import { flattenAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { type Manifest, manifestPath } from "../support/clouds/apiClient.ts";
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

  describe("for claims", () => {
    const POLICIES = "admissionregistration.k8s.io";
    const SMALL = {
      environment: "dev",
      controllers: { mode: "combined" },
      kafka: { replicas: 3, storage: { data: "10Gi", logs: null, class: "gp2" } },
    } as const;
    const UNSET_CLASS = { kafka: { storage: { class: null } } };
    const policies: Manifest[] = [];
    before(async () => {
      cloud = await sharedCloud("eks");
    });
    afterEach(async () => {
      for (const policy of policies.splice(0)) await cloud.api.delete(manifestPath(policy));
    });

    const smallStackIn = async (name: string) => deepMergeSettings(await stackIn(name), SMALL);
    const claim = (name: string) => ({
      metadata: { name },
      spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } } },
    });

    async function setQuota(namespace: string, hard: Record<string, string>, name = "team"): Promise<void> {
      const quota = { apiVersion: "v1", kind: "ResourceQuota", metadata: { name, namespace }, spec: { hard } };
      await cloud.api.apply(quota);
      await cloud.waitUntil("the status of the quota", async () => {
        const { status } = await cloud.api.get<{ status: { hard?: object; used?: object } }>(manifestPath(quota));
        return status.used !== undefined && isDeepStrictEqual(status.hard, hard);
      });
    }

    /** Applies a policy to the claims of one namespace, and waits until the answer to a dry run contains `marker`. */
    async function enforce(type: "Mutating" | "Validating", namespace: string, spec: object, marker: string) {
      const metadata = { name: `claims-in-${namespace}` };
      const matchConstraints = {
        namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
        resourceRules: [
          { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["persistentvolumeclaims"] },
        ],
      };
      const apiVersion = `${POLICIES}/${type === "Mutating" ? "v1beta1" : "v1"}`;
      const binding = { policyName: metadata.name, ...(type === "Validating" && { validationActions: ["Deny"] }) };
      for (const policy of [
        { apiVersion, kind: `${type}AdmissionPolicy`, metadata, spec: { matchConstraints, ...spec } },
        { apiVersion, kind: `${type}AdmissionPolicyBinding`, metadata, spec: binding },
      ]) {
        policies.push(policy);
        await cloud.api.apply(policy);
      }
      const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims?dryRun=All`;
      await cloud.waitUntil("the policy", async () =>
        (await cloud.api.send("POST", path, claim("probe")).catch(String)).includes(marker),
      );
    }
    const assignClass = (namespace: string, name: string): Promise<void> => {
      const expression = `Object{spec: Object.spec{storageClassName: "${name}"}}`;
      const mutations = [{ patchType: "ApplyConfiguration", applyConfiguration: { expression } }];
      return enforce("Mutating", namespace, { reinvocationPolicy: "Never", mutations }, name);
    };

    it("refuses claims that fit a quota one by one but not together, and accepts the quota of its remedy", async () => {
      const stack = await smallStackIn("check-quota");
      await setQuota("check-quota", { "requests.storage": "25Gi", persistentvolumeclaims: "2" });
      const text = await check("admin", stack);
      assert.match(
        text,
        /^error \[storage-quota-exceeded\] kafka\.storage: .*"persistentvolumeclaims":"3".*\nerror .*$/,
      );
      assert.match(text, /kubectl -n check-quota patch resourcequota team .*"requests\.storage":"30Gi"/);
      await setQuota("check-quota", { "requests.storage": "30Gi", persistentvolumeclaims: "3" });
      assert.equal(await check("admin", stack), "");
      assert.deepEqual(await cloud.api.list("/api/v1/namespaces/check-quota/persistentvolumeclaims"), []);
    });

    it("counts a claim that exists only once, and reports a full quota only once", async () => {
      const stack = await smallStackIn("check-reuse");
      await setQuota("check-reuse", { "requests.storage": "30Gi" });
      for (const ordinal of [0, 1, 2])
        await cloud.api.send(
          "POST",
          "/api/v1/namespaces/check-reuse/persistentvolumeclaims",
          claim(`data-kafka-${ordinal}`),
        );
      assert.doesNotMatch(await check("admin", stack), /quota/);
      assert.match(
        await check("admin", stack, { kafka: { replicas: 5 } }, { isDeployed: true }),
        /^error \[storage-quota-exceeded\] .*\(data-kafka-3, data-kafka-4\).*"50Gi".*$/,
      );
    });

    it("uses the new limit of the stack's own quota if the deployment raises it", async () => {
      const quota = { cpu: "100", memory: "200Gi", storage: "30Gi" };
      const stack = deepMergeSettings(await smallStackIn("check-own"), { namespace: { quota } });
      const [own] = filterByKind(componentSpecsForSettings(loadTestSettings(stack).settings), "ResourceQuota");
      await setQuota("check-own", { "requests.storage": "5Gi" }, own?.name);
      const grown = { kafka: { replicas: 5 }, namespace: { quota: { storage: "100Gi" } } };
      assert.equal(await check("admin", stack, grown, { isDeployed: true }), "");
    });

    it("refuses a claim that a LimitRange rejects, and warns about one that a policy rejects", async () => {
      const stack = await smallStackIn("check-size");
      const validations = [{ expression: "false", message: "claims need a cost centre" }];
      await enforce("Validating", "check-size", { validations }, "cost centre");
      assert.match(await check("admin", stack), /^warning \[admission-refused\] .*data-kafka-0.*cost centre.*$/);
      await cloud.api.apply({
        apiVersion: "v1",
        kind: "LimitRange",
        metadata: { name: "team", namespace: "check-size" },
        spec: { limits: [{ type: "PersistentVolumeClaim", max: { storage: "5Gi" } }] },
      });
      assert.match(await check("admin", stack), /^error \[admission-refused\] kafka\.storage: .*maximum storage.*$/);
    });

    it("takes the class that a policy assigns, also for that class's quota", async () => {
      const stack = await smallStackIn("check-assigned");
      assert.match(await check("admin", stack, UNSET_CLASS), /^error \[storage-class-missing\]/);
      await assignClass("check-assigned", "tenant-disk");
      assert.match(await check("admin", stack), /^error .*tenant-disk \(assigned by .* — create the StorageClass/);
      await cloud.addStorageClass({ name: "tenant-disk" });
      assert.equal(await check("admin", stack, UNSET_CLASS), "");
      const keyOf = (name: string): string => `${name}.storageclass.storage.k8s.io/requests.storage`;
      await setQuota("check-assigned", { [keyOf("gp2")]: "1Gi", [keyOf("tenant-disk")]: "20Gi" });
      assert.match(await check("admin", stack), /^error \[storage-quota-exceeded\] .* of tenant-disk\.storageclass.*$/);
    });

    it("uses the policies of the default namespace for a new namespace, but not its quota", async () => {
      const stack = deepMergeSettings(PRODUCTION, { ...SMALL, namespace: { name: "check-new" } });
      await assignClass("default", "gp2");
      assert.equal(await check("admin", stack, UNSET_CLASS), "");
      await setQuota("default", { "requests.storage": "1Gi" });
      const text = await check("admin", stack).finally(() =>
        cloud.api.delete("/api/v1/namespaces/default/resourcequotas/team"),
      );
      assert.equal(text, "");
    });

    it("still compares the total with the quota for an account that may not create claims", async () => {
      const stack = await smallStackIn("check-viewer");
      await bind("check-viewer", "view");
      await setQuota("check-viewer", { "requests.storage": "25Gi" });
      assert.match(
        await check("tenant", stack),
        /^error \[storage-quota-exceeded\].*\nwarning \[cluster-check-skipped\].*admission of claims \(no permission\).*$/,
      );
    });
  });

  describe("for a stack with the localhost listener", () => {
    it("refuses a new pool whose ports another stack has, and accepts the firstId of its remedy", async () => {
      cloud = await sharedCloud("plain");
      await stackIn("check-neighbour");
      await cloud.api.apply({
        apiVersion: "v1",
        kind: "Service",
        metadata: { name: "brokers", namespace: "check-neighbour" },
        spec: {
          type: "NodePort",
          ports: [30_003, 30_011, 30_020].map((port) => ({ name: `p${port}`, port, nodePort: port })),
        },
      });
      const stack = deepMergeSettings(await stackIn("check-ports"), {
        environment: "dev",
        controllers: { mode: "dedicated" },
        kafka: { replicas: 3 },
        externalAccess: localhostListenerSettings(30_000),
        allowUnsafe: [LOCAL_CLUSTER_OVERRIDE],
      });
      const checkChange = (change: SettingsInput) => check("admin", stack, change, { isDeployed: true });
      const poolAt = (firstId: number) => ({ kafka: { pools: { big: { firstId, replicas: 2 } } } });
      assert.match(
        await checkChange(poolAt(10)),
        /^error \[local-port-taken\] .*check-neighbour uses \(30011\).* — set kafka\.pools\.big\.firstId=30$/,
      );
      assert.equal(await checkChange(poolAt(30)), "");
      assert.match(
        await checkChange({ kafka: { replicas: 4 } }),
        /^error \S+ kafka\.replicas: .*new pool with firstId: 30/,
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
