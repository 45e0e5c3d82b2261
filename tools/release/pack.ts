/**
 * `npm run pack`: makes the archives of both packages in dist/. The program's own comes without what builds the embedded cluster, as
 * whoever has a Kubernetes needs none of it; that is kafka-platform-embedded.
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundlePrograms, PREBUILT } from "../../agent/bundle.ts";
import { npm } from "../../deploy/release/run.ts";
import { INLINED, inline } from "./inline.ts";

const ROOT = join(import.meta.dirname, "..", "..");
const checkout = { cwd: ROOT };
const own = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly files: readonly string[];
} & Readonly<Record<string, unknown>>;

const dependencies = (isKept: (name: string) => boolean) =>
  Object.fromEntries(Object.entries(own.dependencies).filter(([name]) => isKept(name)));
const isNoTypeScript = (path: string) => !path.endsWith(".ts");

/** @param fill puts the package's files into its folder, and returns its package.json */
async function pack(name: string, fill: (folder: string) => Promise<object>): Promise<void> {
  const folder = join(ROOT, "dist", name);
  rmSync(folder, { recursive: true, force: true });
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(await fill(folder), null, 2)}\n`);
  console.log(await npm(checkout, "pack", "--pack-destination", "dist", folder));
}

await pack("kafka-platform-embedded", async (folder) => {
  await npm(checkout, "exec", "--", "tsc", "-p", "tsconfig.embedded.json");
  // What is built with Go, and the programs in place of providers, are no TypeScript.
  for (const path of ["local/build", "local/providers", "LICENSE"])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true, filter: isNoTypeScript });
  const used = ["@grpc/grpc-js", "@pulumi/kubernetes", "@pulumi/pulumi", "@pulumi/random", "google-protobuf", "yaml"];
  return {
    name: "kafka-platform-embedded",
    version: own["version"],
    description:
      "Builds and runs a Kubernetes and a Pulumi engine on a Linux machine that has neither, for kafka-platform",
    license: own["license"],
    type: "module",
    exports: { ".": "./local/embedded.js", "./package.json": "./package.json" },
    engines: own["engines"],
    dependencies: dependencies((name) => used.includes(name)),
  };
});

await pack("kafka-platform", async (folder) => {
  // npm has run `prepack` before this script, so the compiled files are among them.
  const listed = await npm(checkout, "pack", "--dry-run", "--ignore-scripts", "--json");
  const [{ files }] = JSON.parse(listed) as [{ files: { path: string }[] }];
  if (!files.some(({ path }) => path === "index.js"))
    throw new Error("Nothing is compiled, as npm has skipped `prepack`: run `npm run pack --ignore-scripts=false`.");
  for (const { path } of files)
    if (isNoTypeScript(path) || /^(?:examples|types)\//.test(path)) cpSync(join(ROOT, path), join(folder, path));
  writeFileSync(join(folder, "agent", PREBUILT), JSON.stringify(await bundlePrograms()));
  await inline(folder);
  return {
    ...own,
    files: [...own.files, "vendor"],
    // Nothing is left to compile or to bundle.
    dependencies: dependencies((name) => ![...INLINED, "esbuild", "tsx"].includes(name)),
    // Pulumi runs `npm install` in the folder of a plugin, which would act on these.
    devDependencies: undefined,
    scripts: undefined,
  };
});
