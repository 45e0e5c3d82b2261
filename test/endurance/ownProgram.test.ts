/** Installs the archive in a user's own program, and runs examples/own-program on pods. */
import assert from "node:assert/strict";
import { globSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { runNpm } from "../../cli/release/run.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { Pods, pollUntil } from "../support/cluster/kube.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { allowLeaseDeletion } from "../support/engine/leaseDeletion.ts";
import { OwnProject } from "../support/engine/ownProject.ts";
import { checkOutRelease } from "../support/engine/released.ts";
import { projectPath } from "../support/paths.ts";
import { ARCHIVE, usePackage } from "../support/processes/installedPackage.ts";

const NAMESPACES = ["shop", "shop-kafka"];
const PNPM = "npx --yes pnpm@12.31.0";
/** The last release that had the SDKs as ordinary dependencies, and the versions that its manual told users to install. */
const RELEASE = { commit: "b945fad7", sdks: "@pulumi/pulumi@3.230.0 @pulumi/kubernetes@4.34.2" };

const page = readFileSync(projectPath("docs", "package.md"), "utf8");
const [, COMMANDS = ""] = /## In your own program.*?```sh\n(.*?)```/s.exec(page) ?? [];

describe("the example of a user's own program", function () {
  this.timeout(900_000);
  usePackage();
  const kubeconfig = new KubeConfig();
  let core: CoreV1Api;
  let project: OwnProject;

  beforeEach(async () => {
    const cluster = await ensureEmbeddedCluster();
    kubeconfig.loadFromFile(cluster.kubeconfig);
    core = kubeconfig.makeApiClient(CoreV1Api);
    project = await OwnProject.open(cluster.kubeconfig);
  });
  afterEach(async () => {
    for (const name of NAMESPACES) await core.deleteNamespace({ name }).catch(() => undefined);
    await pollUntil("the namespaces are gone", 180, async () =>
      (await core.listNamespace()).items.every(({ metadata }) => !NAMESPACES.includes(metadata?.name ?? "")),
    );
    project.remove();
  });

  /** Returns the version of each copy of the SDK. */
  function listSdkCopies(): string[] {
    const patterns = ["**/node_modules/@pulumi/pulumi", "node_modules/.pnpm/*/node_modules/@pulumi/pulumi"];
    const folders = globSync(patterns, { cwd: project.folder }).map((path) => realpathSync(join(project.folder, path)));
    const read = (folder: string) =>
      JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as { version: string };
    return [...new Set(folders)].map((folder) => read(folder).version);
  }

  for (const [installer, commands] of [
    ["npm", COMMANDS],
    ["pnpm", COMMANDS.replace("npm install", `${PNPM} add --ignore-scripts`)],
  ] as const)
    it(`writes a record with TLS after ${installer} has installed one copy of the newest SDK`, async () => {
      const output = await project.shell(commands, { archive: ARCHIVE });
      assert.deepEqual(listSdkCopies(), [(await project.shell("npm view @pulumi/pulumi version")).trim()]);
      assert.match(output, /brokers: "kafka-0\.\S*shop-kafka/);
      const { items } = await core.listNamespacedPod({ namespace: "shop" });
      assert.deepEqual(
        items.map(({ status }) => status?.phase),
        ["Succeeded"],
      );
      await project.shell("pulumi destroy --yes --skip-preview");
    });

  it("updates from release 0.6.0 with the old SDK, and then to the newest SDK, with no replacement and no restart", async () => {
    const release = await checkOutRelease(RELEASE.commit);
    try {
      await runNpm({ cwd: release.folder }, "run", "pack");
      const [archive] = globSync(join(release.folder, "dist", "kafka-platform-[0-9]*.tgz"));
      const install = `npm init --yes; npm pkg set type=module; cp "${archive}" old.tgz`;
      await project.shell(`${install}; npm install --save-exact ./old.tgz ${RELEASE.sdks}`);
    } finally {
      release.remove();
    }
    const revoke = await allowLeaseDeletion(kubeconfig);
    const deploy = `cp "${projectPath("examples", "own-program")}"/* .; pulumi stack init dev; pulumi up --yes`;
    await project.shell(deploy).finally(revoke);
    const listStopped = await trackStoppedPods(new Pods(kubeconfig, "shop-kafka"));

    async function update(packages: string): Promise<void> {
      await project.shell(`npm install ${packages}`);
      const output = await project.shell("pulumi up --yes");
      assert.doesNotMatch(output, /:(?:StatefulSet|Service|Certificate|Namespace|Random\w+) .*(?:replace|delet)/);
      assert.deepEqual(await listStopped(), []);
      await project.shell("pulumi preview --expect-no-changes");
    }
    await update(`"${ARCHIVE}"`);
    assert.deepEqual(listSdkCopies(), ["3.230.0"]);
    await update("@pulumi/pulumi@latest @pulumi/kubernetes@latest @pulumi/random@latest");
    assert.equal(listSdkCopies().length, 1);
  });
});
