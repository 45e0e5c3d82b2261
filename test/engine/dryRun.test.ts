/**
 * Checks with a server-side dry run that a real API server accepts every object that the stacks and presets render.
 * This covers schemas, defaulting, admission and Pod Security, but does not prove that the pods would run.
 */
import assert from "node:assert/strict";
import { CoreV1Api, KubeConfig, KubernetesObjectApi, PatchStrategy, type V1Namespace } from "@kubernetes/client-node";
import type { RenderedManifest } from "../../cli/render/manifests.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { GOLDEN_STACKS, renderedManifests } from "../support/mocks/stacks.ts";
import { installOperatorCrds } from "../support/monitoring/operatorCrds.ts";

describe("rendered manifests against a real API server", function () {
  this.timeout(300_000);
  const kubeconfig = new KubeConfig();
  const made: string[] = [];
  let core: CoreV1Api;
  let objects: KubernetesObjectApi;
  let removeKinds: () => void;

  before(async () => {
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    core = kubeconfig.makeApiClient(CoreV1Api);
    removeKinds = installOperatorCrds();
    objects = KubernetesObjectApi.makeApiClient(kubeconfig);
  });
  after(async () => {
    for (const name of made) await core.deleteNamespace({ name });
    removeKinds();
  });

  /** Creates the namespace for the other objects, because a dry run would not create it. */
  async function ensureNamespace(name: string): Promise<void> {
    const { items } = await core.listNamespace();
    if (items.some(({ metadata }) => metadata?.name === name)) return;
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    const body: unknown = { metadata: { name, labels } };
    await core.createNamespace({ body: body as V1Namespace });
    made.push(name);
  }

  const refusal = async ({ file, object }: RenderedManifest): Promise<string[]> => {
    try {
      await objects.patch(object, undefined, "All", "dry-run", true, PatchStrategy.ServerSideApply);
      return [];
    } catch (error) {
      return [`${file}: ${error instanceof Error ? error.message : String(error)}`];
    }
  };

  /**
   * Moves an object to a separate namespace, because a running platform, for example that of `npm start`, may have an
   * object with the same name.
   */
  const apart = (manifest: RenderedManifest): RenderedManifest => {
    const metadata = manifest.object["metadata"] as { namespace?: string };
    if (metadata.namespace === undefined) return manifest;
    const elsewhere = { ...metadata, namespace: `${metadata.namespace}-dry-run` };
    return { ...manifest, object: { ...manifest.object, metadata: elsewhere } };
  };

  for (const stack of GOLDEN_STACKS) {
    it(`R-VAL-17 every object of ${stack.title} is accepted`, async () => {
      const rendered = (await renderedManifests(stack)).map(apart);
      const namespaces = new Set(
        rendered.flatMap(({ object }) => (object["metadata"] as { namespace?: string }).namespace ?? []),
      );
      for (const name of namespaces) await ensureNamespace(name);
      const refused: string[] = [];
      for (const manifest of rendered) refused.push(...(await refusal(manifest)));
      assert.deepEqual(refused, []);
      assert.ok(rendered.length > 10);
    });
  }
});
