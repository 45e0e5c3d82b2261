/**
 * Checks the permissions of a stack's ServiceAccounts on a real API server. The test applies the rendered Roles and
 * bindings, and starts no pod.
 */
import assert from "node:assert/strict";
import { KubeConfig, KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { registerPlatform } from "../../stacks/platform.ts";
import { createProviders } from "../../stacks/provider.ts";
import { type AccessQuery, isAccountAllowed } from "../support/cluster/accounts.ts";
import { recordProgram } from "../support/mocks/record.ts";
import { recordedManifests } from "../support/mocks/recordedManifests.ts";
import { STUB_PROGRAMS } from "../support/mocks/stacks.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const HOME = "test-accounts";
const APP = "test-accounts-app";
/** The kinds, in the order in which they can be created. */
const KINDS = ["Namespace", "ServiceAccount", "ClusterRole", "Role", "ClusterRoleBinding", "RoleBinding"];

interface Case {
  readonly account: string;
  /** Each entry is `verb resource name`, and refers to the platform's namespace unless it specifies another. */
  readonly may: readonly string[];
  readonly mayNot: readonly string[];
}
const CASES: Readonly<Record<string, Case>> = {
  "R-USR-08 an application looks up Services and their addresses": {
    account: `${APP}/kafka-user`,
    may: ["get services", "list services", "get endpoints", "list endpoints"],
    mayNot: [
      ...["get secrets kafka-client-app", "list secrets", "get configmaps", "get pods kafka-0", "list pods"],
      ...["watch services", "patch services kafka", "create pods/exec kafka-0", "get pods/log kafka-0"],
    ],
  },
  "R-BRK-18 a broker's account reads nodes": {
    account: `${HOME}/kafka`,
    may: ["get nodes local"],
    mayNot: ["list nodes", "patch nodes local", "get secrets kafka-nodes", "get configmaps", "get pods kafka-0"],
  },
  "R-USR-16 the ServiceAccount for restarts can read certificates and Kafka pods, and stop those pods": {
    account: `${HOME}/kafka-renewals`,
    may: [
      ...["get certificates.cert-manager.io kafka-certificate", "get pods kafka-0"],
      ...["create pods/eviction kafka-0", "create pods/eviction kafka-controller-2", "delete pods kafka-0"],
      "patch leases.coordination.k8s.io kafka-operations",
    ],
    mayNot: [
      ...["create pods/eviction other-0", "create pods/eviction kafka-3", "delete pods other-0", "list pods"],
      ...["get secrets kafka-certificate", "get secrets kafka-ca", "get certificates.cert-manager.io other"],
      ...["patch certificates.cert-manager.io kafka-certificate", "get nodes local"],
    ],
  },
  "the account of a deployment's Jobs stops the nodes' pods, ends Jobs, holds the Lease and scales the image check": {
    account: `${HOME}/kafka-rollout`,
    may: [
      ...["get pods kafka-0", "list pods", "list events", "get statefulsets.apps kafka"],
      ...["delete pods kafka-0", "delete pods kafka-controller-2", "create pods/eviction kafka-0"],
      ...["list jobs.batch", "delete jobs.batch kafka-settle-1a", "patch leases.coordination.k8s.io kafka-operations"],
      ...["get deployments.apps kafka-image-check", "patch deployments.apps/scale kafka-image-check"],
    ],
    mayNot: [
      ...["delete pods other-0", "delete pods kafka-3", "create pods/eviction other-0", "create pods"],
      ...["create jobs.batch", "patch leases.coordination.k8s.io other", "get secrets kafka-admin"],
      ...["patch deployments.apps kafka-image-check", "patch deployments.apps/scale kafka-disk-guard"],
      ...["patch statefulsets.apps kafka", "get statefulsets.apps other"],
    ],
  },
  "R-USR-16 the agent's account asks nothing": {
    account: `${HOME}/kafka-agent`,
    may: [],
    mayNot: ["get secrets kafka-admin", "get configmaps", "get pods kafka-0", "list services", "get nodes local"],
  },
};

const asked = (text: string): AccessQuery => {
  const [verb = "", resource = "", name] = text.split(" ");
  return { verb, resource, namespace: HOME, ...(name === undefined ? {} : { name }) };
};

describe("ServiceAccounts on a real API server", function () {
  this.timeout(120_000);
  const kubeconfig = new KubeConfig();
  let objects: KubernetesObjectApi;
  const made: Parameters<KubernetesObjectApi["delete"]>[0][] = [];

  before(async () => {
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    objects = KubernetesObjectApi.makeApiClient(kubeconfig);
    const { settings } = loadTestSettings({
      namespace: { name: HOME },
      deletionProtection: false,
      rackAwareness: { enabled: true },
      security: { mode: "scram-tls" },
      clients: { namespaces: { [APP]: { create: true, serviceAccount: "kafka-user" } } },
    });
    const run = () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
    const rendered = recordedManifests((await recordProgram(run, { stack: "dev" })).resources).map(
      ({ object }) => object,
    );
    for (const kind of KINDS) {
      for (const object of rendered.filter((one) => one.kind === kind)) {
        made.unshift(object);
        await objects.patch(object, undefined, undefined, "test", true, PatchStrategy.ServerSideApply);
      }
    }
  });
  after(async () => {
    for (const object of made) await objects.delete(object).catch(() => undefined);
  });

  for (const [what, { account, may, mayNot }] of Object.entries(CASES)) {
    it(`${what}, and nothing else`, async () => {
      const answers = await Promise.all(
        [...may, ...mayNot].map(
          async (text) => [text, await isAccountAllowed(kubeconfig, account, asked(text))] as const,
        ),
      );
      assert.deepEqual(
        answers.filter(([, allowed]) => allowed).map(([text]) => text),
        may,
      );
    });
  }

  it("R-USR-08 an application cannot list Services or Secrets outside the platform's namespace", async () => {
    for (const namespace of [APP, "kube-system"]) {
      for (const resource of ["services", "secrets"]) {
        const allowed = await isAccountAllowed(kubeconfig, `${APP}/kafka-user`, { verb: "list", resource, namespace });
        assert.equal(allowed, false, `${namespace} ${resource}`);
      }
    }
  });
});
