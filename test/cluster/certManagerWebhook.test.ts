/** Checks that the local cluster's API server calls cert-manager's admission webhook. No pods are started. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { KubeConfig, KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";
import { parse } from "yaml";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { projectPath } from "../support/paths.ts";

const API_VERSION = "cert-manager.io/v1";
const GOLDEN_FOLDER = "test/golden/expected";

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

/** Returns the cert-manager objects of all golden stacks, with the name of the golden file. */
function goldenObjects(): { file: string; object: Manifest }[] {
  return readdirSync(projectPath(GOLDEN_FOLDER)).flatMap((file) => {
    const text = readFileSync(projectPath(GOLDEN_FOLDER, file), "utf8");
    if (!text.includes(API_VERSION)) return [];
    const { resources } = parse(text) as { resources: Record<string, { inputs?: Manifest }> };
    return Object.values(resources).flatMap(({ inputs }) =>
      inputs?.apiVersion === API_VERSION ? [{ file, object: inputs }] : [],
    );
  });
}

describe("cert-manager's webhook in the local cluster", function () {
  this.timeout(900_000);
  let api: KubernetesObjectApi;

  before(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    api = KubernetesObjectApi.makeApiClient(kubeconfig);
  });

  /** A dry run needs an existing namespace, and `default` always exists. */
  const dryRun = (object: Manifest): Promise<unknown> => {
    const moved = { ...object, metadata: { ...object.metadata, namespace: "default" } };
    return api.patch(moved, undefined, "All", "webhook-test", true, PatchStrategy.ServerSideApply);
  };

  it("denies a Certificate that matches the CRD's schema but is valid for less than an hour", async () => {
    const name = "short-lived";
    const validFor = (duration: string) => ({
      apiVersion: API_VERSION,
      kind: "Certificate",
      metadata: { name },
      spec: { secretName: name, commonName: name, issuerRef: { name }, duration },
    });
    await dryRun(validFor("1h"));
    await assert.rejects(dryRun(validFor("59m")), /webhook\.cert-manager\.io\W+ denied the request: spec\.duration/);
  });

  it("accepts the Certificates and Issuers of the golden stacks", async () => {
    const objects = goldenObjects();
    assert.deepEqual(new Set(objects.map(({ object }) => object.kind)), new Set(["Certificate", "Issuer"]));
    const denied: string[] = [];
    for (const { file, object } of objects) {
      await dryRun(object).catch((error: unknown) => denied.push(`${file}, ${object.metadata.name}: ${String(error)}`));
    }
    assert.deepEqual(denied, []);
  });
});
