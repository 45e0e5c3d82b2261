import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import { commandSearchFolders } from "../../../agent/bundle.ts";
import { bundleCacheDir, cachedBuild } from "../../../agent/bundleCache.ts";

describe("a cached bundle", () => {
  let folder: string;
  let source: string;
  let times: number;
  const made = (file = join(folder, "cache", "bundle.json")) =>
    cachedBuild(file, () => Promise.resolve({ inputs: [source], made: { code: `bundle ${++times}` } }));
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "bundles-"));
    source = join(folder, "source.ts");
    writeFileSync(source, "one");
    times = 0;
    await after(20);
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("is rebuilt when a job/index.ts appears, also in a job/ folder that already exists", async () => {
    const components = join(folder, "components");
    const build = () =>
      cachedBuild(join(folder, "agent.json"), () =>
        Promise.resolve({ inputs: commandSearchFolders(components), made: ++times }),
      );
    mkdirSync(join(components, "withJobFolder", "job"), { recursive: true });
    mkdirSync(join(components, "withoutJobFolder"));
    await after(20);
    assert.deepEqual([await build(), await build()], [1, 1]);
    for (const [index, component] of ["withJobFolder", "withoutJobFolder", "new"].entries()) {
      mkdirSync(join(components, component, "job"), { recursive: true });
      writeFileSync(join(components, component, "job", "index.ts"), "");
      await after(20);
      assert.deepEqual([await build(), await build()], [index + 2, index + 2], component);
    }
  });

  it("is built once, and again after a change that keeps the source's size", async () => {
    assert.deepEqual([await made(), await made()], [{ code: "bundle 1" }, { code: "bundle 1" }]);
    writeFileSync(source, "two");
    await after(20);
    assert.deepEqual([await made(), await made()], [{ code: "bundle 2" }, { code: "bundle 2" }]);
  });

  it("is cached separately for checkouts that share node_modules through a symlink", async () => {
    const [first, second] = [join(folder, "first"), join(folder, "second")];
    mkdirSync(join(first, "node_modules"), { recursive: true });
    mkdirSync(second);
    symlinkSync(join(first, "node_modules"), join(second, "node_modules"));
    const codes = [];
    for (const root of [first, second, first, second])
      codes.push((await made(join(bundleCacheDir(root), "agent.json"))).code);
    assert.deepEqual(codes, ["bundle 1", "bundle 2", "bundle 1", "bundle 2"]);
  });

  it("is rebuilt if the cache file is truncated", async () => {
    await made();
    writeFileSync(join(folder, "cache", "bundle.json"), '{"stamps":');
    assert.deepEqual(await made(), { code: "bundle 2" });
  });

  it("is not kept if a source file was saved during the build", async () => {
    const file = join(folder, "cache", "bundle.json");
    const make = async () => {
      await after(5);
      writeFileSync(source, "new");
      return { inputs: [source], made: { code: `bundle ${++times}` } };
    };
    assert.deepEqual(
      [await cachedBuild(file, make), await cachedBuild(file, make)],
      [{ code: "bundle 1" }, { code: "bundle 2" }],
    );
  });

  it("is built every time if the cache is not writable", async () => {
    const file = join(source, "bundle.json");
    assert.deepEqual([await made(file), await made(file)], [{ code: "bundle 1" }, { code: "bundle 2" }]);
  });
});
