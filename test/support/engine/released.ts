/** Checks out a released commit into a temporary folder, where it uses its own Pulumi SDKs and our other packages. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as deploy from "../../../deploy/index.ts";
import { buildFolderOnce, cacheFolder, cacheKey, withCacheLock } from "../../../local/cache.ts";
import { runHostCommand } from "../../../local/run.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../paths.ts";

/** The released commits, oldest first. Their stacks must keep working with every later version of the program. */
export const RELEASES = ["dfaa90f", "740816e", "12e4443", "7152b08", "68ae1e10", "b945fad7"] as const;

export interface ReleasedProgram {
  readonly folder: string;
  readonly deploy: typeof deploy;
  remove(): void;
}

/**
 * A release gets its own versions of these packages, and the checkout's versions of the others. Without TypeScript beside it,
 * Pulumi's SDK uses a bundled release that cannot read the first releases' tsconfig.json.
 */
const SDKS = [
  "@platformatic/kafka",
  "@platformatic/wasm-utils",
  "@pulumi/kubernetes",
  "@pulumi/pulumi",
  "@pulumi/random",
  "protobufjs",
  "typescript",
  "zod",
];
const SCOPES = ["@platformatic", "@pulumi"];

/** Installs the versions of the SDKs that a release specifies, and returns their node_modules. */
async function installSdks(release: string): Promise<string> {
  const manifest = JSON.parse(readFileSync(join(release, "package.json"), "utf8")) as Record<string, object>;
  const versions = Object.entries({
    ...manifest["devDependencies"],
    ...manifest["dependencies"],
    ...manifest["peerDependencies"],
  });
  const packages = versions.filter(([name]) => SDKS.includes(name)).map((entry) => entry.join("@"));
  const folder = join(cacheFolder(), "tools", cacheKey("released", "sdks", packages));
  const install = async (prefix: string): Promise<void> => {
    await runHostCommand("npm", ["install", "--prefix", prefix, "--no-audit", "--ignore-scripts", ...packages]);
  };
  await withCacheLock(join(cacheFolder(), "locks", "released-sdks"), console.log, () =>
    buildFolderOnce(folder, install),
  );
  return join(folder, "node_modules");
}

/** @throws Error that explains how to fetch the commit, if the clone does not contain it */
export async function checkOutRelease(commit: string): Promise<ReleasedProgram> {
  const folder = mkdtempSync(join(tmpdir(), `kafka-platform-${commit}-`));
  try {
    const archive = execFileSync("git", ["-C", PROJECT_ROOT, "archive", commit], { maxBuffer: 2 ** 28 });
    execFileSync("tar", ["-x", "-C", folder], { input: archive });
  } catch (error) {
    rmSync(folder, { recursive: true });
    throw new Error(`the released commit ${commit} is not in this clone; \`git fetch --unshallow\` brings it`, {
      cause: error,
    });
  }
  // The bundle cache is not shared, because otherwise each version could run the other version's agent.
  const names = [
    ...readdirSync(projectPath("node_modules")).filter((name) => name !== ".cache" && !SCOPES.includes(name)),
    ...SCOPES.flatMap((scope) => readdirSync(projectPath("node_modules", scope)).map((name) => `${scope}/${name}`)),
  ];
  const sdks = await installSdks(folder);
  for (const scope of SCOPES) mkdirSync(join(folder, "node_modules", scope), { recursive: true });
  for (const name of names)
    symlinkSync(
      join(SDKS.includes(name) ? sdks : projectPath("node_modules"), name),
      join(folder, "node_modules", name),
    );
  const url = pathToFileURL(join(folder, "deploy/index.ts")).href;
  return {
    folder,
    deploy: (await import(url)) as typeof deploy,
    remove: () => {
      rmSync(folder, { recursive: true });
    },
  };
}
