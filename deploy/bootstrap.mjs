/**
 * Installs the packages of package-lock.json if any are missing or have the wrong version, and does nothing otherwise.
 * It runs before `npm start`, `npm test` and similar scripts, so it must work with no packages installed.
 */
import "./nodeVersion.mjs";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const modules = join(root, "node_modules");

/**
 * Returns the packages of a lock file by path. Returns undefined if the file is missing, as it is after an unfinished
 * install.
 */
function readLockedPackages(file) {
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")).packages : undefined;
}

/** Returns the reason why the packages must be installed, or undefined if they are up to date. */
function findInstallReason() {
  const installed = readLockedPackages(join(modules, ".package-lock.json"));
  if (installed === undefined) return "none are installed";
  const wanted = readLockedPackages(join(root, "package-lock.json"));
  const mismatch = Object.keys(wanted).find((path) => {
    // Optional packages depend on the operating system, so a missing optional package is not a mismatch.
    if (path === "" || (installed[path] === undefined && wanted[path].optional)) return false;
    return installed[path]?.version !== wanted[path].version;
  });
  return mismatch === undefined ? undefined : `${mismatch} is not the one of package-lock.json`;
}

const installReason = findInstallReason();
if (installReason !== undefined) {
  console.error(`Installing packages: ${installReason} …`);
  const npm = process.env.npm_execpath;
  // NODE_ENV=production would omit the development dependencies, and a user's npm configuration may omit Pulumi's
  // packages, which are peer dependencies.
  const included = ["--include=dev", "--include=peer", "--legacy-peer-deps=false"];
  const args = ["ci", ...included, "--no-audit", "--no-fund", "--loglevel=error"];
  // Standard output is reserved for the next command, whose output may be parsed as JSON or evaluated by a shell.
  const options = { cwd: root, stdio: ["inherit", 2, "inherit"] };
  const { status } = npm
    ? spawnSync(process.execPath, [npm, ...args], options)
    : spawnSync("npm", args, { ...options, shell: process.platform === "win32" });
  if (status !== 0) process.exit(status ?? 1);
}
