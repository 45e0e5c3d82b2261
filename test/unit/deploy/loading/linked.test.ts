/** Runs the real loader and linker in a small checkout. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { bundleCacheDir } from "../../../../agent/bundleCache.ts";
import { projectPath } from "../../../support/paths.ts";

const LOADER_FILES = ["deploy/load.mjs", "tools/link", "agent/bundleCache.ts", "agent/kafkaLibrary.ts"];
const KAFKA_CLIENT = "node_modules/@platformatic/kafka";

const SOURCES = {
  "package.json": '{ "type": "module" }',
  "tsconfig.json": "{}",
  "index.ts": `import { readFileSync } from "node:fs";
    import { client } from "@platformatic/kafka";
    import { word } from "./word.ts";
    export { Failure } from "./deploy/failure.ts";
    export const result = [word, client, readFileSync(new URL("file.txt", import.meta.url), "utf8"), "import.meta.url"];
    export const isLinked = String(new Error().stack).includes("/linked/");`,
  "word.ts": 'export const word: string = "one";',
  "file.txt": "text",
  "deploy/failure.ts": `import "./other.ts";
    export class Failure extends Error { name = this.constructor.name; static folder = import.meta.dirname; }`,
  "deploy/other.ts": "class Failure {}; Object.assign(globalThis, { other: Failure });",
  "cli/main.ts": 'export const lazy = () => import("../deploy/failure.ts");',
  "deploy/engine/programServer.ts": "export {};",
  [`${KAFKA_CLIENT}/package.json`]: '{ "type": "module", "main": "index.js" }',
  [`${KAFKA_CLIENT}/index.js`]: 'export const client = "old";',
};

describe("a linked checkout", function () {
  this.timeout(120_000);
  let home: string;
  let root: string;
  const cache = () => join(bundleCacheDir(root), "linked");
  const linkedFolders = () => globSync("*/index.mjs", { cwd: cache() }).map(dirname);

  /** Waits afterwards, because a link is not cached if a file was written in the instant before it. */
  async function write(files: Readonly<Record<string, string>>): Promise<void> {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
      // Every version of a file has the same time, as after `npm install` or `cp -p`.
      utimesSync(join(root, file), 1000, 1000);
    }
    await sleep(30);
  }

  async function evaluate(expression: string, cwd = root, env = {}): Promise<unknown> {
    const code = `import { loadLinked } from "./deploy/load.mjs";
      const index = await loadLinked("index");
      console.log(JSON.stringify(${expression}));`;
    const options = { cwd, env: { ...process.env, ...env } };
    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", code], options);
    return JSON.parse(stdout);
  }
  const run = (cwd = root, env = {}) => evaluate("[index.isLinked, ...index.result.slice(0, 2)]", cwd, env);

  beforeEach(async () => {
    home = realpathSync(mkdtempSync(join(tmpdir(), "linked #")));
    root = join(home, "checkout");
    for (const file of LOADER_FILES) cpSync(projectPath(file), join(root, file), { recursive: true });
    await write(SOURCES);
    symlinkSync(projectPath("node_modules", "esbuild"), join(root, "node_modules", "esbuild"));
  });
  afterEach(() => {
    rmSync(home, { recursive: true });
  });

  it("finds the files next to a module, keeps the names of errors, and has each module only once", async () => {
    const isSame = '(await (await loadLinked("cli/main")).lazy()).Failure === index.Failure';
    assert.deepEqual(
      await evaluate(`[index.isLinked, index.result, index.Failure.folder, new index.Failure().name, ${isSame}]`),
      [true, ["one", "old", "text", "import.meta.url"], join(root, "deploy"), "Failure", true],
    );
  });

  it("needs the linker only after a change, and notices each change of a module or a library", async () => {
    assert.deepEqual(await run(), [true, "one", "old"]);
    const withoutLinker = { ESBUILD_BINARY_PATH: join(root, "file.txt") };
    assert.deepEqual(await run(root, withoutLinker), [true, "one", "old"]);
    await write({ "word.ts": SOURCES["word.ts"].replace("one", "two") });
    assert.deepEqual(await run(), [true, "two", "old"]);
    await write({ [`${KAFKA_CLIENT}/index.js`]: 'export const client = "new";' });
    assert.deepEqual(await run(), [true, "two", "new"]);
    await write({
      [`${KAFKA_CLIENT}/package.json`]: '{ "type": "module", "main": "other.js" }',
      [`${KAFKA_CLIENT}/other.js`]: 'export const client = "other";',
    });
    assert.deepEqual(await run(), [true, "two", "other"]);
  });

  it("can be linked by several processes at once", async () => {
    assert.deepEqual(await Promise.all([run(), run(), run()]), Array(3).fill([true, "one", "old"]));
    assert.equal(linkedFolders().length, 1);
    assert.ok(!readdirSync(cache()).some((name) => name.startsWith("temporary")));
  });

  it("does not use the files of another checkout that has the same node_modules", async () => {
    await run();
    const copy = join(home, "copy");
    cpSync(root, copy, { recursive: true, filter: (path) => !path.endsWith("node_modules") });
    symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
    writeFileSync(join(copy, "word.ts"), 'export const word = "copy";');
    assert.deepEqual(await run(copy), [true, "copy", "old"]);
    assert.deepEqual(await run(), [true, "one", "old"]);
  });

  it("is linked again if its files were deleted, and removes only files that have not been used for a day", async () => {
    await run();
    const [first = ""] = linkedFolders();
    rmSync(join(cache(), first), { recursive: true });
    assert.deepEqual(await run(), [true, "one", "old"]);
    mkdirSync(join(cache(), "temporary-interrupted"));
    for (const name of readdirSync(cache())) utimesSync(join(cache(), name), 1000, 1000);
    await run();
    await write({ "word.ts": 'export const word = "two";' });
    assert.deepEqual(await run(), [true, "two", "old"]);
    assert.ok(linkedFolders().includes(first));
    assert.ok(!readdirSync(cache()).includes("temporary-interrupted"));
  });

  it("keeps the files of a process that has been running for more than a day", async () => {
    const code = `import { execFileSync } from "node:child_process";
      import { readdirSync, utimesSync, writeFileSync } from "node:fs";
      import { mock } from "node:test";
      import { loadLinked } from "./deploy/load.mjs";
      mock.timers.enable({ apis: ["setInterval"] });
      const main = await loadLinked("cli/main");
      const cache = ${JSON.stringify(cache())};
      for (const name of readdirSync(cache)) utimesSync(cache + "/" + name, 1000, 1000);
      mock.timers.tick(86_400_000);
      writeFileSync("word.ts", 'export const word = "two";');
      execFileSync(process.execPath, ["--eval", 'import("./deploy/load.mjs").then((it) => it.loadLinked("index"))']);
      console.log((await main.lazy()).Failure.name);`;
    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", code], {
      cwd: root,
    });
    assert.equal(stdout.trim(), "Failure");
  });

  it("runs the sources on request, or if the cache cannot be written", async () => {
    assert.deepEqual(await run(root, { KAFKA_PLATFORM_SOURCES: "1" }), [false, "one", "old"]);
    await write({ "node_modules/.cache": "not a folder" });
    assert.deepEqual(await run(), [false, "one", "old"]);
  });

  it("reports a syntax error with its source file, instead of running the previous link", async () => {
    await run();
    await write({ "word.ts": "export const word = ;" });
    await assert.rejects(run(), /word\.ts:1/);
  });
});
