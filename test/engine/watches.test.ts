/** Operators' client libraries start a watch in different ways. Each way must report the objects that already exist. */
import assert from "node:assert/strict";
import { KubeConfig, Watch } from "@kubernetes/client-node";
import { ensureEmbeddedCluster } from "../../local/index.ts";

const PATH = "/api/v1/namespaces/default/services";

/** Returns the first event of a watch with these parameters. Rejects if the API server responds with an error. */
const firstEvent = (kubeconfig: KubeConfig, parameters: Record<string, string | boolean>): Promise<string> =>
  new Promise((resolve, reject) => {
    const seen = (type: string, object: { readonly metadata?: { readonly name?: string } }) => {
      resolve(`${type} ${object.metadata?.name ?? ""}`);
    };
    const ended = (error: unknown) => {
      reject(error instanceof Error ? error : new Error("it ended without an event"));
    };
    new Watch(kubeconfig).watch(PATH, { timeoutSeconds: "5", ...parameters }, seen, ended).catch(reject);
  });

describe("watches on the local cluster", function () {
  this.timeout(180_000);
  const kubeconfig = new KubeConfig();
  before(async () => {
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
  });

  for (const [title, parameters] of Object.entries({
    "with bookmarks and no resourceVersion, as informers in Java do": { allowWatchBookmarks: true },
    "with bookmarks, from any version": { allowWatchBookmarks: true, resourceVersion: "0" },
    "with neither": {},
  })) {
    it(`start with the existing objects: ${title}`, async () => {
      assert.equal(await firstEvent(kubeconfig, parameters), "ADDED kubernetes");
    });
  }
});
