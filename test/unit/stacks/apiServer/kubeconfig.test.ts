/** Tests which cluster a command reaches through $KUBECONFIG. Several files are merged, as in kubectl. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { defaultKubeconfigPath, loadKubeconfig } from "../../../../stacks/apiServer/kubeconfig.ts";

describe("the kubeconfig", () => {
  let folder: string;
  const at = (name: string) => join(folder, name);
  const write = (name: string, current: string, clusters: Readonly<Record<string, string>>) => {
    const entries = Object.entries(clusters);
    const config = {
      apiVersion: "v1",
      kind: "Config",
      "current-context": current,
      clusters: entries.map(([one, server]) => ({ name: one, cluster: { server } })),
      users: entries.map(([one]) => ({ name: one, user: { token: one } })),
      contexts: entries.map(([one]) => ({ name: one, context: { cluster: one, user: one } })),
    };
    writeFileSync(at(name), JSON.stringify(config));
  };
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-kubeconfig-"));
    write("first", "a", { a: "https://a.test" });
    write("second", "b", { a: "https://other.test", b: "https://b.test" });
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("is merged from all files in KUBECONFIG, where the first file wins and missing files are skipped", () => {
    const kubeconfig = defaultKubeconfigPath({ KUBECONFIG: [at("none"), at("first"), at("second")].join(delimiter) });
    const server = (context?: string) =>
      loadKubeconfig({ kubeconfig, ...(context === undefined ? {} : { context }) }).getCurrentCluster()?.server;
    assert.deepEqual([server(), server("a"), server("b")], ["https://a.test", "https://a.test", "https://b.test"]);
  });

  it("causes an error with its path if it is missing, or with its contexts if the context is unknown", () => {
    assert.throws(() => loadKubeconfig({ kubeconfig: at("none") }), /No kubeconfig at .*none\. Specify one/);
    assert.throws(() => loadKubeconfig({ kubeconfig: at("second"), context: "c" }), /No context c in .*: found a, b/);
  });
});
