/**
 * Validates the generated Stack with a real API server. The operator's schema is not in any package registry, so the tests
 * are defined only if OPERATOR_STACK_CRD is the path of the operator's file deploy/crds/pulumi.com_stacks.yaml.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { CustomObjectsApi, KubeConfig, type KubernetesObject, KubernetesObjectApi } from "@kubernetes/client-node";
import { parse } from "yaml";
import { renderStack } from "../../cli/gitops/stack.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";

const definitionFile = process.env["OPERATOR_STACK_CRD"];
const STACKS = { group: "pulumi.com", version: "v1", namespace: "default", plural: "stacks" };

if (definitionFile !== undefined) {
  describe("the Stack for the Pulumi Kubernetes Operator", function () {
    this.timeout(120_000);
    const kubeconfig = new KubeConfig();
    const definition = parse(readFileSync(definitionFile, "utf8")) as KubernetesObject;
    const validate = (text: string): Promise<unknown> =>
      kubeconfig.makeApiClient(CustomObjectsApi).createNamespacedCustomObject({
        ...STACKS,
        body: parse(text) as unknown,
        dryRun: "All",
        fieldValidation: "Strict",
      });
    const plain = { stack: "prod", namespace: STACKS.namespace, repoDir: "", windows: [] };

    before(async () => {
      kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
      // The typed clients would rename the schema's reserved words, such as `default`.
      await kubeconfig.makeApiClient(CustomObjectsApi).createClusterCustomObject({
        group: "apiextensions.k8s.io",
        version: "v1",
        plural: "customresourcedefinitions",
        body: definition,
      });
      await pollUntil("the API server serves Stacks", 30, () =>
        kubeconfig.makeApiClient(CustomObjectsApi).listNamespacedCustomObject(STACKS),
      );
    });
    after(() => KubernetesObjectApi.makeApiClient(kubeconfig).delete(definition));

    it("matches the operator's schema, with and without windows", async () => {
      await validate(renderStack(plain));
      await validate(
        renderStack({ ...plain, repoDir: "kafka", windows: [{ days: ["Tue"], from: "02:00", to: "02:05" }] }),
      );
    });

    it("is rejected with a misspelled field", async () => {
      await assert.rejects(validate(renderStack(plain).replace("envFrom", "envsFrom")), /unknown field/);
    });
  });
}
