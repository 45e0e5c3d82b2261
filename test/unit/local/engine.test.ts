import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { goBinariesFolder } from "../../../local/build/go.ts";
import { ensurePulumiEngine, findInstalledEngine } from "../../../local/engine.ts";

describe("local engine: choosing between installed and built Pulumi binaries", () => {
  let root: string;
  let env: NodeJS.ProcessEnv;

  /** Creates an executable that prints its own path, under the test's folder. */
  const program = (...path: string[]): string => {
    const file = join(root, ...path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `#!/bin/sh\necho "${file} $KAFKA_PLATFORM_NODE"\n`, { mode: 0o755 });
    return file;
  };
  const standIns = (): string => dirname(program("standins/pulumi-resource-random"));
  /** Creates placeholders for the binaries that Go would build, so that the test builds nothing. */
  const prebuilt = (): void => {
    for (const name of ["pulumi", "pulumi-language-nodejs", "pulumi-resource-kubernetes"] as const) {
      const folder = goBinariesFolder(join(root, "cache"), name);
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, name), "", { mode: 0o755 });
    }
  };
  const onPath = (name: string, path: string): string =>
    spawnSync("/bin/sh", ["-c", name], { env: { PATH: path }, encoding: "utf8" }).stdout.trim();

  beforeEach(() => {
    root = realpathSync(mkdtempSync(join(tmpdir(), "local-engine-")));
    env = { HOME: join(root, "home"), PATH: join(root, "bin"), KAFKA_PLATFORM_CACHE: join(root, "cache") };
    mkdirSync(join(root, "bin"));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  it("finds nothing on a bare machine", () => {
    assert.deepEqual(findInstalledEngine(env), {
      pulumi: undefined,
      languageHost: undefined,
      providers: { kubernetes: undefined, random: undefined },
    });
  });

  it("finds the CLI on PATH before the one in PULUMI_HOME, and plugins beside it", () => {
    const cli = program("bin/pulumi");
    program("home/.pulumi/bin/pulumi");
    const host = program("bin/pulumi-language-nodejs");
    const provider = program("bin/pulumi-resource-random");
    const found = findInstalledEngine(env);
    assert.equal(found.pulumi, cli);
    assert.equal(found.languageHost, host);
    assert.equal(found.providers.random, provider);
  });

  it("does not mistake its own built binaries on PATH for the user's installation", () => {
    const [built, standIn] = [program("cache/tools/p/bin/pulumi"), program("cache/stand-ins/s/pulumi-resource-random")];
    const path = [dirname(built), dirname(standIn), join(root, "bin")].join(delimiter);
    const found = findInstalledEngine({ ...env, PATH: path });
    assert.deepEqual([found.pulumi, found.providers.random], [undefined, undefined]);
  });

  it("finds the CLI and plugins in the PULUMI_HOME that the user set", () => {
    const cli = program("own/bin/pulumi");
    const kubernetes = program("own/plugins/resource-kubernetes-v4.34.2/pulumi-resource-kubernetes");
    const host = program("own/plugins/language-nodejs-v3.230.0/pulumi-language-nodejs");
    const found = findInstalledEngine({ ...env, PULUMI_HOME: join(root, "own") });
    assert.deepEqual([found.pulumi, found.providers.kubernetes, found.languageHost], [cli, kubernetes, host]);
  });

  it("ignores an installed provider whose version differs from the SDK's", () => {
    program("home/.pulumi/plugins/resource-kubernetes-v4.9.0/pulumi-resource-kubernetes");
    program("home/.pulumi/plugins/resource-kubernetes-v4.100.0/pulumi-resource-kubernetes");
    assert.equal(findInstalledEngine(env).providers.kubernetes, undefined);
  });

  it("ignores a file that is not executable", () => {
    writeFileSync(join(root, "bin/pulumi"), "");
    assert.equal(findInstalledEngine(env).pulumi, undefined);
  });

  it("reports which binaries are built and which are stand-ins, and how to install the real provider", async () => {
    prebuilt();
    const engine = await ensurePulumiEngine({ env, standIns: standIns() });
    assert.equal(engine.pulumiOrigin, "built");
    assert.equal(engine.languageHost.origin, "built");
    assert.deepEqual([engine.providers.kubernetes.origin, engine.providers.random.origin], ["built", "stand-in"]);
    assert.match(engine.describe().join("\n"), /pulumi: built from its Go module v3\.280\.0/);
    assert.match(engine.describe().join("\n"), /pulumi plugin install resource random \d/);
  });

  it("gives a built engine a separate PULUMI_HOME, and disables automatic plugin downloads", async () => {
    prebuilt();
    const engine = await ensurePulumiEngine({ env, standIns: standIns() });
    assert.equal(engine.env["PULUMI_HOME"], join(root, "cache/pulumi-home"));
    assert.equal(engine.env["PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION"], "true");
    assert.ok(engine.env["PATH"]?.split(delimiter).includes(dirname(engine.pulumi)));
  });

  it("uses only the user's binaries if all of them are installed", async () => {
    for (const name of ["pulumi", "pulumi-language-nodejs", "pulumi-resource-kubernetes", "pulumi-resource-random"]) {
      program("bin", name);
    }
    const engine = await ensurePulumiEngine({ env, standIns: standIns() });
    assert.deepEqual(engine.env, { PATH: join(root, "bin"), PULUMI_SKIP_UPDATE_CHECK: "true" });
    assert.deepEqual(
      engine.describe().map((line) => / yours /.test(line)),
      [true, true, true, true],
    );
  });

  it("adds only the missing binaries to PATH, and runs the stand-in with the current Node.js", async () => {
    program("bin/pulumi");
    program("bin/pulumi-language-nodejs");
    program("home/.pulumi/plugins/resource-kubernetes-v4.34.2/pulumi-resource-kubernetes");
    const folder = standIns();
    const engine = await ensurePulumiEngine({ env, standIns: folder });
    const path = engine.env["PATH"] ?? "";
    assert.equal(onPath("pulumi-resource-random", path), `${folder}/pulumi-resource-random ${process.execPath}`);
    assert.equal(onPath("pulumi-resource-kubernetes", path), "", "what was built would hide the user's own");
    assert.deepEqual([engine.providers.kubernetes.origin, engine.providers.random.origin], ["found", "stand-in"]);
  });

  it("does not override environment variables that the user has set", async () => {
    prebuilt();
    const own = { PULUMI_HOME: join(root, "own"), PULUMI_SKIP_UPDATE_CHECK: "false" };
    const engine = await ensurePulumiEngine({ env: { ...env, ...own }, standIns: standIns() });
    assert.equal(engine.env["PULUMI_HOME"], undefined);
    assert.equal(engine.env["PULUMI_SKIP_UPDATE_CHECK"], undefined);
  });

  it("does not change PULUMI_HOME if it contains the user's plugins", async () => {
    prebuilt();
    program("home/.pulumi/plugins/resource-kubernetes-v4.34.2/pulumi-resource-kubernetes");
    const engine = await ensurePulumiEngine({ env, standIns: standIns() });
    assert.equal(engine.env["PULUMI_HOME"], undefined);
  });

  it("tries the download only once, and falls back to the built engine", async () => {
    prebuilt();
    writeFileSync(join(root, "bin/npx"), `#!/bin/sh\necho "$*" >> ${root}/called\nexit 1\n`, { mode: 0o755 });
    const said: string[] = [];
    const start = () =>
      ensurePulumiEngine({ env, standIns: standIns(), fetch: true, progress: (line) => void said.push(line) });
    assert.equal((await start()).pulumiOrigin, "built");
    assert.match(said.splice(0).join("\n"), /^downloading Pulumi [^]*^the download failed, so the engine is built/m);
    assert.equal((await start()).pulumiOrigin, "built");
    assert.deepEqual(said, []);
    assert.equal(readFileSync(join(root, "called"), "utf8").trim().split("\n").length, 1);
  });
});
