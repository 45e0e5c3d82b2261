/** The package as its users have it: installed from its archive or by a git address, in a folder of their own. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { GENERATED_FOLDER } from "../../compat/modules.ts";
import { groupBy } from "../../kafka/values/lists.ts";
import { INLINED_LIBRARIES } from "../../tools/release/inline.ts";
import { RELEASED_PREFIX, readReleasedExports } from "../support/releasedModules.ts";

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, "../..");
const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as { version: string };
/** What `npm run pack` makes. */
const [ARCHIVE, EMBEDDED] = ["kafka-platform", "kafka-platform-embedded"].map((name) =>
  join(ROOT, "dist", `${name}-${version}.tgz`),
) as [string, string];

async function checkTypes(cwd: string, ...args: readonly string[]): Promise<void> {
  const tsc = join(ROOT, "node_modules", "typescript", "bin", "tsc");
  const options = ["--noEmit", "--strict", "--skipLibCheck", "--target", "es2023"];
  const types = ["--types", "node", "--typeRoots", join(ROOT, "node_modules", "@types")];
  await run(process.execPath, [tsc, ...options, ...types, ...args], { cwd }).catch((error: unknown) => {
    throw new Error((error as { stdout: string }).stdout);
  });
}

/** Runs plain `pulumi` on the started stack `dev`, in a shell that has evaluated the output of `local env`. */
async function assertPlainPulumiWorks(cwd: string, exports: string): Promise<void> {
  const stackFile = readFileSync(join(cwd, "Pulumi.dev.yaml"), "utf8");
  const pulumi = async (args: string) => (await run("sh", ["-c", `${exports}pulumi ${args}`], { cwd })).stdout;
  assert.match(await pulumi("up --stack dev --yes --skip-preview --expect-no-changes"), /\d+ unchanged/);
  assert.match(await pulumi("stack output --stack dev externalBrokers"), /^localhost:300\d\d$/m);
  assert.equal(readFileSync(join(cwd, "Pulumi.dev.yaml"), "utf8"), stackFile);
}

describe("the package", function () {
  this.timeout(900_000);
  let home: string;

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "package-"));
    await run("npm", ["run", "--silent", "pack"], { cwd: ROOT });
    assert.equal(existsSync(join(ROOT, "index.js")), false, "nothing is left in the checkout");
    assert.equal(existsSync(join(ROOT, GENERATED_FOLDER)), false, "no generated module is left in the checkout");
  });
  after(() => {
    rmSync(home, { recursive: true, force: true });
  });

  /** Installs what npm takes in a new folder. */
  async function install(
    name: string,
    ...what: readonly string[]
  ): Promise<(...args: readonly string[]) => Promise<string>> {
    const cwd = join(home, name);
    mkdirSync(cwd, { recursive: true });
    const env = { ...process.env, KAFKA_PLATFORM_FETCH: "false" };
    await run("npm", ["install", "--no-audit", "--no-fund", "--ignore-scripts", ...what], { cwd, env });
    return async (...args) => {
      const command = [join("node_modules", ".bin", "kafka-platform"), ...args];
      return (await run(process.execPath, command, { cwd, env, maxBuffer: 2 ** 26 })).stdout;
    };
  }

  /** What every way of installing has to bring: init, check, render, and a start that reads its records back. */
  async function worksIn(name: string, command: Awaited<ReturnType<typeof install>>): Promise<void> {
    assert.match(await command("init"), /wrote Pulumi\.yaml/);
    assert.match(await command("config", "check", "dev"), /settings are valid/);
    await command("render", "--stack", "dev", "--out", "rendered");
    assert.ok(readdirSync(join(home, name, "rendered")).length > 20);
    const namespace = `  kafka-platform:namespace: { name: test-package-${name} }\n`;
    appendFileSync(join(home, name, "Pulumi.dev.yaml"), namespace);
    try {
      assert.match(await command("start"), /Kafka is up/);
      if (name === "archive") await assertPlainPulumiWorks(join(home, name), await command("local", "env"));
      assert.match(await command("deploy", "up", "dev", "--local", "--yes"), /^up of stack "dev": .*unchanged/);
      assert.match(await command("deploy", "verify", "dev", "--local"), /topics as declared: 1\/1/);
      assert.match(await command("deploy", "connections", "dev", "--local"), /^(?:\d+ {2}|Nobody is connected)/);
    } finally {
      await command("deploy", "destroy", "dev", "--local", "--yes");
    }
  }

  it("has its components by the paths, names and types that they had, for Node.js and for bundlers", async () => {
    const folder = join(home, "components");
    await install("components", ARCHIVE);
    cpSync(join(ROOT, "test", "released"), folder, { recursive: true });
    writeFileSync(join(folder, "package.json"), JSON.stringify({ type: "module" }));
    for (const module of ["node16", "esnext --moduleResolution bundler"]) {
      await checkTypes(folder, "--module", ...module.split(" "), "--allowImportingTsExtensions", "main.ts", "run.ts");
    }
    const made = await run(process.execPath, ["main.ts"], { cwd: folder });
    assert.match(made.stdout, /^36 components/);
    const results = await run(process.execPath, ["run.ts"], { cwd: folder });
    assert.deepEqual(Object.keys(JSON.parse(results.stdout) as object), ["functions", "parts", "program"]);
  });

  it("has every released path, value and type, and no others", async () => {
    const folder = join(home, "components");
    const released = groupBy(readReleasedExports(), ({ path }) => path);
    const expected = Object.fromEntries(
      [...released].map(([path, names]) => {
        const values = names.filter(({ isValue }) => isValue).map(({ name }) => name);
        return [path, [...new Set(values)].sort()];
      }),
    );
    const script = `
      const found = {};
      for (const path of ${JSON.stringify([...released.keys()])}) {
        const module = await import("${RELEASED_PREFIX}" + path);
        found[path] = Object.keys(module).filter((name) => module[name] !== undefined).sort();
      }
      console.log(JSON.stringify(found));`;
    writeFileSync(join(folder, "values.mjs"), script);
    assert.deepEqual(JSON.parse((await run(process.execPath, ["values.mjs"], { cwd: folder })).stdout), expected);

    const generated = globSync("**/*.js", { cwd: join(folder, "node_modules", "kafka-platform", GENERATED_FOLDER) });
    assert.deepEqual(generated.sort(), [...released.keys()].map((path) => `${path}.js`).sort());

    const imports = [...released].map(([path, names], index) => {
      const bindings = new Set(names.map(({ name }) => `${name} as ${name}_${index}`));
      return `import type { ${[...bindings].join(", ")} } from "${RELEASED_PREFIX}${path}";`;
    });
    writeFileSync(join(folder, "types.ts"), imports.join("\n"));
    await checkTypes(folder, "--module", "nodenext", "types.ts");
  });

  it("renders from its archive what a checkout does, without the large libraries and the bundler", async () => {
    const folder = join(home, "components");
    for (const name of [...INLINED_LIBRARIES, "esbuild"])
      assert.ok(!existsSync(join(folder, "node_modules", name)), name);
    const script = join(folder, "node_modules", "kafka-platform", "deploy", "command.mjs");
    const command = (cwd: string, file: string, ...args: string[]) => run(process.execPath, [file, ...args], { cwd });
    await command(folder, script, "init");
    const rendered = async (name: string, cwd: string, file: string) => {
      const out = join(home, name);
      const stack = ["--preset", "selfmonitor", "--env", "dev", "--set", "monitoring.enabled=true"];
      await command(cwd, file, "render", ...stack, "--out", out);
      const files = globSync("**/*.yaml", { cwd: out }).sort();
      assert.ok(files.length > 20);
      return files.map((one) => readFileSync(join(out, one), "utf8"));
    };
    assert.deepEqual(
      await rendered("of-archive", folder, script),
      await rendered("of-checkout", ROOT, "deploy/command.mjs"),
    );
  });

  it("runs from its archive", async () => {
    const command = await install("archive", ARCHIVE, EMBEDDED);
    await worksIn("archive", command);
    assert.match(await command("init"), /kept {2}Pulumi\.dev\.yaml/);
  });

  it("runs by a git address, and asks for what builds a cluster where it needs it", async () => {
    const address = `git+file://${ROOT}`;
    const alone = await install("git", address);
    await alone("init");
    await assert.rejects(alone("start"), /install the package kafka-platform-embedded/);
    rmSync(join(home, "git"), { recursive: true });
    await worksIn("git", await install("git", address, EMBEDDED));
  });

  it("has types for programs of one's own", async () => {
    const folder = join(home, "archive");
    cpSync(join(ROOT, "examples"), join(folder, "examples"), { recursive: true });
    const files = globSync("examples/*/index.ts", { cwd: folder });
    assert.ok(files.length > 1);
    await checkTypes(folder, "--module", "nodenext", "--allowImportingTsExtensions", ...files);
  });
});
