/** Checks what the installed package exports and renders. test/endurance/installedPackage.test.ts deploys with it. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { GENERATED_FOLDER } from "../../compat/modules.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import manifest from "../../package.json" with { type: "json" };
import { INLINED_LIBRARIES } from "../../tools/release/inline.ts";
import { OwnProject } from "../support/engine/ownProject.ts";
import { ARCHIVE, EMBEDDED, ROOT, usePackage } from "../support/processes/installedPackage.ts";
import { listLoadedFiles, packagesOf } from "../support/processes/loadedFiles.ts";
import { RELEASED_PREFIX, readReleasedExports } from "../support/releasedModules.ts";

const run = promisify(execFile);

async function checkTypes(cwd: string, ...args: readonly string[]): Promise<void> {
  const tsc = join(ROOT, "node_modules", "typescript", "bin", "tsc");
  const options = ["--noEmit", "--strict", "--skipLibCheck", "--target", "es2023"];
  const types = ["--types", "node", "--typeRoots", join(ROOT, "node_modules", "@types")];
  await run(process.execPath, [tsc, ...options, ...types, ...args], { cwd }).catch((error: unknown) => {
    throw new Error((error as { stdout: string }).stdout);
  });
}

describe("the package", function () {
  this.timeout(900_000);
  const { folder: folderOf, install } = usePackage();

  it("keeps the released paths, names and types of its components, for Node.js and for bundlers", async () => {
    const folder = folderOf("components");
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
    const folder = folderOf("components");
    const released = Map.groupBy(readReleasedExports(), ({ path }) => path);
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

  it("renders the same manifests from its tarball as a checkout, without installing the large libraries or esbuild", async () => {
    const folder = folderOf("components");
    for (const name of [...INLINED_LIBRARIES, "esbuild"])
      assert.ok(!existsSync(join(folder, "node_modules", name)), name);
    const script = join(folder, "node_modules", "kafka-platform", "deploy", "command.mjs");
    const command = (cwd: string, file: string, ...args: string[]) => run(process.execPath, [file, ...args], { cwd });
    await command(folder, script, "init");
    const rendered = async (name: string, cwd: string, file: string) => {
      const out = folderOf(name);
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

  it("runs `check` from its linked files, and can load all of them", () => {
    const folder = folderOf("components");
    const installed = join(folder, "node_modules", "kafka-platform");
    const files = listLoadedFiles(
      [join(installed, "deploy", "command.mjs"), "check", "--preset", "selfmonitor"],
      folder,
    );
    assert.deepEqual(packagesOf(files), ["kafka-platform"]);
    assert.deepEqual(
      files.filter((url) => url.includes("/node_modules/kafka-platform/") && !url.endsWith(".mjs")),
      [],
    );
    // The server exits at once if it has no parent process.
    const linked = globSync(join(installed, "linked", "**", "*.mjs")).filter((file) => !file.includes("programServer"));
    const code = `for (const file of ${JSON.stringify(linked)}) await import(file); process.exit();`;
    assert.ok(listLoadedFiles(["--input-type=module", "--eval", code], folder).length > linked.length);
  });

  it("contains the manual, and prints the installed path of a page in its help and in its errors", async () => {
    const cwd = folderOf("components");
    const command = (...args: string[]) =>
      run(process.execPath, [join("node_modules", "kafka-platform", "deploy", "command.mjs"), ...args], { cwd }).catch(
        (error: unknown) => error as { stdout: string; stderr: string },
      );
    for (const args of [
      ["restart", "--help"],
      ["check", "--preset", "none", "--set", "backup.enabled=true"],
    ]) {
      const { stdout, stderr } = await command(...args);
      const [page = ""] = /[\w/.-]*docs\/[\w/-]+\.md/.exec(stdout + stderr) ?? [];
      assert.match(page, /^node_modules\/kafka-platform\/docs\//, stdout + stderr);
      assert.ok(existsSync(join(cwd, page)), page);
    }
  });

  it("uses the Pulumi SDK of a program that has the oldest supported release, and previews a platform with TLS", async () => {
    const project = await OwnProject.open((await ensureEmbeddedCluster()).kubeconfig);
    try {
      const oldest = Object.entries(manifest.peerDependencies).map(([name, range]) => `${name}@${range.slice(1)}`);
      await project.shell(`npm install --no-audit --ignore-scripts --save-exact "${ARCHIVE}" ${oldest.join(" ")}`);
      assert.deepEqual(globSync("**/node_modules/@pulumi/pulumi", { cwd: project.folder }), [
        "node_modules/@pulumi/pulumi",
      ]);
      const example = "npm pkg set type=module; cp node_modules/kafka-platform/examples/own-program/* .";
      const preview = await project.shell(`${example}; pulumi stack init dev; pulumi preview`);
      assert.match(preview, /cert-manager\.io\/v1:Certificate .* create/);
    } finally {
      project.remove();
    }
  });

  it("provides types with which the example programs compile", async () => {
    const folder = folderOf("archive");
    await install("archive", ARCHIVE, EMBEDDED);
    cpSync(join(ROOT, "examples"), join(folder, "examples"), { recursive: true });
    const files = globSync("examples/*/index.ts", { cwd: folder });
    assert.ok(files.length > 1);
    await checkTypes(folder, "--module", "nodenext", "--allowImportingTsExtensions", ...files);
  });
});
