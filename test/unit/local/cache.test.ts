import { strict as assert } from "node:assert";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { goBinariesFolder, stagingModuleDirectives } from "../../../local/build/go.ts";
import { buildFolderOnce, cacheFolder, cacheKey, withCacheLock } from "../../../local/cache.ts";
import { itOnLinux } from "../../support/linuxOnly.ts";

describe("the local build cache", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "local-cache-"));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  it("is in KAFKA_PLATFORM_CACHE, or else under XDG_CACHE_HOME, or else under ~/.cache", () => {
    assert.equal(cacheFolder({ KAFKA_PLATFORM_CACHE: "/own", XDG_CACHE_HOME: "/xdg" }), "/own");
    assert.equal(cacheFolder({ KAFKA_PLATFORM_CACHE: "", XDG_CACHE_HOME: "/xdg" }), "/xdg/kafka-platform");
    assert.match(cacheFolder({}), /\/\.cache\/kafka-platform$/);
  });

  it("has keys that include the version, and change only with the version or the recipe", () => {
    const key = cacheKey("pulumi", "3.230.0", { flags: 1 });
    assert.match(key, /^pulumi-3\.230\.0-[0-9a-f]{8}$/);
    assert.equal(key, cacheKey("pulumi", "3.230.0", { flags: 1 }));
    assert.notEqual(key, cacheKey("pulumi", "3.231.0", { flags: 1 }));
    assert.notEqual(key, cacheKey("pulumi", "3.230.0", { flags: 2 }));
  });

  it("includes each tool's version in the name of its folder", () => {
    assert.match(goBinariesFolder("/cache", "kubernetes"), /^\/cache\/tools\/kubernetes-1\.34\.2-[0-9a-f]{8}\/bin$/);
    assert.match(goBinariesFolder("/cache", "coredns"), /^\/cache\/tools\/coredns-1\.12\.4-[0-9a-f]{8}\/bin$/);
  });

  it("builds a missing folder only once", async () => {
    let builds = 0;
    const build = (folder: string): Promise<void> => {
      builds += 1;
      writeFileSync(join(folder, "tool"), "");
      return Promise.resolve();
    };
    await buildFolderOnce(join(root, "a/b"), build);
    await buildFolderOnce(join(root, "a/b"), build);
    assert.equal(builds, 1);
    assert.deepEqual(readdirSync(join(root, "a/b")), ["tool"]);
  });

  it("removes the files of a failed build, and builds again on the next call", async () => {
    const folder = join(root, "tool");
    const failing = buildFolderOnce(folder, (temporary) => {
      writeFileSync(join(temporary, "half"), "");
      return Promise.reject(new Error("disk full"));
    });
    await assert.rejects(failing, /disk full/);
    assert.deepEqual(readdirSync(root), []);
    await buildFolderOnce(folder, () => Promise.resolve());
    assert.ok(existsSync(folder));
  });

  it("removes the temporary folder of a build that was killed", async () => {
    mkdirSync(join(root, ".tool.x1y2z3"));
    mkdirSync(join(root, ".toolbox.x1y2z3"));
    await buildFolderOnce(join(root, "tool"), () => Promise.resolve());
    assert.deepEqual(readdirSync(root).sort(), [".toolbox.x1y2z3", "tool"]);
  });

  // The lock needs flock.
  itOnLinux("lets one run at a time hold the lock, and frees it after a failure", async () => {
    const order: string[] = [];
    const work = (name: string) => async (): Promise<void> => {
      order.push(`${name} begins`);
      await sleep(50);
      order.push(`${name} ends`);
    };
    await assert.rejects(
      withCacheLock(
        root,
        () => undefined,
        () => Promise.reject(new Error("no")),
      ),
      /^Error: no$/,
    );
    await Promise.all([
      withCacheLock(root, () => undefined, work("one")),
      withCacheLock(root, () => undefined, work("two")),
    ]);
    assert.equal(order[0]?.split(" ")[0], order[1]?.split(" ")[0]);
    assert.equal(order[2]?.split(" ")[0], order[3]?.split(" ")[0]);
    assert.equal(order.length, 4);
  });

  itOnLinux("stops waiting for the lock when the signal is aborted", async () => {
    const work = () => Promise.resolve("ran");
    const waitWhileLocked = () => withCacheLock(root, () => undefined, work, AbortSignal.timeout(50));
    await assert.rejects(
      withCacheLock(root, () => undefined, waitWhileLocked),
      /Cannot lock/,
    );
  });
});

describe("the go.mod directives for building Kubernetes", () => {
  it("pin the staging modules to their published versions", () => {
    const goMod =
      "replace (\n\tk8s.io/api => ./staging/src/k8s.io/api\n\tk8s.io/cri-api => ./staging/src/k8s.io/cri-api\n)\n";
    assert.deepEqual(stagingModuleDirectives(goMod, "1.34.2"), [
      "require k8s.io/api v0.34.2",
      "replace k8s.io/api => k8s.io/api v0.34.2",
      "require k8s.io/cri-api v0.34.2",
      "replace k8s.io/cri-api => k8s.io/cri-api v0.34.2",
    ]);
  });
});
