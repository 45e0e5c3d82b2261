/**
 * `npm run pack` creates the archives of both packages in dist/. The main package omits the code that builds the
 * embedded cluster, because users who have Kubernetes do not need it. That code is in kafka-platform-embedded.
 */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundlePrograms, PREBUILT_PROGRAMS_FILE } from "../../agent/bundle.ts";
import { runNpm } from "../../cli/release/run.ts";
import { linkProgram } from "../link/bundle.ts";
import { INLINED_LIBRARIES, inlineLibraries, writeLicenseNotices } from "./inline.ts";

const ROOT = join(import.meta.dirname, "..", "..");
const checkout = { cwd: ROOT };
const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly files: readonly string[];
} & Readonly<Record<string, unknown>>;

const dependencies = (isKept: (name: string) => boolean) =>
  Object.fromEntries(Object.entries(manifest.dependencies).filter(([name]) => isKept(name)));
const isNotTypeScript = (path: string) => !path.endsWith(".ts");

/** @param fill writes the package's files into its folder, and returns its package.json */
async function pack(name: string, fill: (folder: string) => Promise<object>): Promise<void> {
  const folder = join(ROOT, "dist", name);
  rmSync(folder, { recursive: true, force: true });
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(await fill(folder), null, 2)}\n`);
  console.log(await runNpm(checkout, "pack", "--pack-destination", "dist", folder));
}

/** Writes the files that `loadLinked` in deploy/load.mjs imports. Users' programs import the separate modules instead. */
async function writeLinkedProgram(root: string): Promise<void> {
  const { modules, libraries, inputs } = await linkProgram({
    root,
    extension: ".js",
    rootUrl: "../../",
    libraries: INLINED_LIBRARIES,
    missingModules: ["/embedded.js"],
  });
  const folder = join(root, "linked");
  mkdirSync(join(folder, "program"), { recursive: true });
  for (const [name, code] of modules) writeFileSync(join(folder, "program", name), code);
  for (const [name, code] of libraries) writeFileSync(join(folder, name), code);
  writeLicenseNotices(folder, inputs);
}

await pack("kafka-platform-embedded", async (folder) => {
  await runNpm(checkout, "exec", "--", "tsc", "-p", "tsconfig.embedded.json");
  // The Go sources and the stand-in providers' launchers are not TypeScript, so they have to be copied.
  for (const path of ["local/build", "local/providers", "LICENSE"])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true, filter: isNotTypeScript });
  const used = ["@grpc/grpc-js", "google-protobuf", "yaml"];
  return {
    name: "kafka-platform-embedded",
    version: manifest["version"],
    description:
      "Builds and runs a Kubernetes and a Pulumi engine on a Linux machine that has neither, for kafka-platform",
    license: manifest["license"],
    type: "module",
    exports: { ".": "./local/embedded.js", "./package.json": "./package.json" },
    engines: manifest["engines"],
    dependencies: dependencies((name) => used.includes(name)),
    peerDependencies: manifest["peerDependencies"],
  };
});

await pack("kafka-platform", async (folder) => {
  // npm runs `prepack` before this script, so the list includes the compiled files.
  const listed = await runNpm(checkout, "pack", "--dry-run", "--ignore-scripts", "--json");
  const [{ files }] = JSON.parse(listed) as [{ files: { path: string }[] }];
  if (!files.some(({ path }) => path === "index.js"))
    throw new Error("Nothing is compiled, as npm has skipped `prepack`: run `npm run pack --ignore-scripts=false`.");
  for (const { path } of files)
    if (isNotTypeScript(path) || /^(?:examples|types)\//.test(path)) cpSync(join(ROOT, path), join(folder, path));
  writeFileSync(join(folder, "agent", PREBUILT_PROGRAMS_FILE), JSON.stringify(await bundlePrograms()));
  await writeLinkedProgram(folder);
  await inlineLibraries(folder);
  return {
    ...manifest,
    files: [...manifest.files, "linked", "vendor"],
    // The package is already compiled and bundled, so it does not need the build tools.
    dependencies: dependencies((name) => ![...INLINED_LIBRARIES, "esbuild", "tsx"].includes(name)),
    // Pulumi runs `npm install` in the folder of a plugin, which would act on these.
    devDependencies: undefined,
    scripts: undefined,
  };
});
