/** Tests how Argo CD and Flux would treat the rendered objects, according to their annotations. */
import assert from "node:assert/strict";
import type { RenderedManifest } from "../../../../cli/render/manifests.ts";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

/** The API server's limit for all annotations of an object. */
const MAX_ANNOTATION_BYTES = 262_144;
const [ARGO_OPTIONS, FLUX] = ["argocd.argoproj.io/sync-options", "kustomize.toolkit.fluxcd.io"];

const render = (deletionProtection: boolean): Promise<RenderedManifest[]> =>
  renderStackManifests(loadTestSettings({ ...ALL_COMPONENTS_ENABLED, deletionProtection }).settings);
const annotation = ({ object }: RenderedManifest, key: string): string =>
  (object["metadata"] as { annotations?: Record<string, string> }).annotations?.[key] ?? "";
const filesOf = (manifests: readonly RenderedManifest[]): string[] => manifests.map(({ file }) => file).sort();

describe("rendered objects under GitOps", () => {
  let rendered: RenderedManifest[];
  before(async () => {
    rendered = await render(true);
  });

  it("use server-side apply if they are too large for a client-side apply", () => {
    const large = rendered.filter(({ object }) => JSON.stringify(object).length > MAX_ANNOTATION_BYTES / 2);
    assert.ok(large.length > 0);
    assert.deepEqual(
      filesOf(large.filter((one) => !annotation(one, ARGO_OPTIONS).includes("ServerSideApply=true"))),
      [],
    );
  });

  it("disable Flux's variable substitution if they contain variables", () => {
    const withVariables = rendered.filter(({ object }) => JSON.stringify(object).includes("${"));
    assert.ok(withVariables.length > 0);
    assert.deepEqual(filesOf(withVariables.filter((one) => annotation(one, `${FLUX}/substitute`) !== "disabled")), []);
  });

  it("are neither pruned nor deleted if they hold data, but only under deletionProtection", async () => {
    const kept = filesOf(rendered.filter((one) => annotation(one, ARGO_OPTIONS) === "Prune=false,Delete=false"));
    assert.deepEqual(kept, [
      "certificate-kafka-kafka-ca.yaml",
      "namespace-kafka.yaml",
      "statefulset-kafka-kafka-controller.yaml",
      "statefulset-kafka-kafka.yaml",
    ]);
    assert.deepEqual(filesOf(rendered.filter((one) => annotation(one, `${FLUX}/prune`) === "disabled")), kept);
    assert.doesNotMatch(
      JSON.stringify((await render(false)).map(({ object }) => object["metadata"])),
      /Prune=|\/prune/,
    );
  });

  it("have none of these annotations in a pod template, where they would restart pods", () => {
    assert.doesNotMatch(JSON.stringify(rendered.map(({ object }) => object["spec"])), /argoproj\.io|fluxcd\.io/);
  });
});
