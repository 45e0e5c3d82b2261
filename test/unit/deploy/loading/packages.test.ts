/** Lists the packages that the most frequent processes may load, because one careless import can double their time. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { FULL_PRODUCTION_CLI_ARGS } from "../../../../bench/production.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { projectPath } from "../../../support/paths.ts";
import { listLoadedFiles, packagesOf } from "../../../support/processes/loadedFiles.ts";

const manifest = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as Record<string, object>;
const dependencies = { ...manifest["dependencies"], ...manifest["peerDependencies"] };

const script = (code: string): string[] => ["--input-type=module", "--eval", code];
const LOAD_PROGRAM = 'await (await import("./deploy/load.mjs")).loadLinked("index");';
const CHECK = ["deploy/command.mjs", "check", ...FULL_PRODUCTION_CLI_ARGS];
const PULUMI_PACKAGES = ["@grpc/grpc-js", "@pulumi/kubernetes", "@pulumi/pulumi", "@pulumi/random", "google-protobuf"];

describe("the packages that a process loads", function () {
  this.timeout(240_000);

  for (const [name, args, expected] of [
    ["--help", ["deploy/command.mjs", "up", "--help"], ["commander"]],
    ["check", CHECK, ["commander", "yaml", "zod"]],
    ["the program", script(LOAD_PROGRAM), [...PULUMI_PACKAGES, "commander", "fflate", "yaml", "zod"]],
    [
      "the program's Kubernetes client",
      script('await import("./stacks/apiServer/client.ts");'),
      ["@kubernetes/client-node", "socks", "yaml"],
    ],
  ] as const)
    it(`are only the listed dependencies for ${name}`, () => {
      const loaded = packagesOf(listLoadedFiles(args, PROJECT_ROOT, { KAFKA_PLATFORM_SOURCES: "1" }));
      assert.deepEqual(
        loaded.filter((one) => one in dependencies),
        [...expected].sort(),
      );
    });

  it("come with few modules for --help, and without the linker", () => {
    const files = listLoadedFiles(["deploy/command.mjs", "up", "--help"], PROJECT_ROOT);
    assert.deepEqual(
      files.filter((url) => url.includes("/tools/link/")),
      [],
    );
    assert.ok(files.length < 60, files.join("\n"));
  });

  it("are linked for check, as are the modules of the checkout", () => {
    execFileSync(process.execPath, CHECK, { cwd: PROJECT_ROOT });
    const files = listLoadedFiles(CHECK, PROJECT_ROOT).filter((url) => !url.endsWith("/esbuild/lib/main.js"));
    assert.deepEqual(packagesOf(files), []);
    assert.ok(files.length < 30, files.join("\n"));
    assert.deepEqual(
      files.filter((url) => url.endsWith(".ts") && !/\/(?:tools\/link\/\w+|agent\/bundleCache)\.ts$/.test(url)),
      [],
    );
  });
});
