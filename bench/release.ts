/** Provides the releases that the benchmarks run beside this checkout, and runs the command of a checkout as a user does. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { checkOutRelease } from "../test/support/engine/released.ts";

export interface Release {
  readonly version: string;
  readonly commit: string;
}

/** The goals were set against this release, so it does not follow the list of releases. */
export const BASELINE_RELEASE: Release = { version: "0.5.0", commit: "68ae1e10" };
export const RELEASE_NAME = `release ${BASELINE_RELEASE.version}`;
/** The goals of `edit` and `preview` were set against this release instead. */
export const DEPLOYMENT_BASELINE: Release = { version: "0.6.0", commit: "b945fad7" };

export interface Checkout {
  readonly name: string;
  readonly folder: string;
}

export const THIS_CHECKOUT: Checkout = { name: "this checkout", folder: PROJECT_ROOT };

/** Replaces the symbolic links to this checkout's packages, because npx would take longer to start in the release. */
function copyPackages(target: string): void {
  const copy = (flags: string): void => {
    rmSync(target, { recursive: true, force: true });
    execFileSync("cp", [flags, join(PROJECT_ROOT, "node_modules"), target], { stdio: "pipe" });
  };
  try {
    copy("-al");
  } catch {
    // Hard links cannot cross file systems.
    copy("-a");
  }
  rmSync(join(target, ".cache"), { recursive: true, force: true });
}

export async function withBaselineRelease<T>(
  work: (release: Checkout) => Promise<T>,
  { version, commit }: Release = BASELINE_RELEASE,
): Promise<T> {
  const release = await checkOutRelease(commit);
  try {
    copyPackages(join(release.folder, "node_modules"));
    return await work({ name: `release ${version}`, folder: release.folder });
  } finally {
    release.remove();
  }
}

/** Imports a checkout's own version of a module, because the inputs of the agent differ between releases. */
export const importFromCheckout = <Module>({ folder }: Checkout, path: string): Promise<Module> =>
  import(pathToFileURL(join(folder, path)).href) as Promise<Module>;

export const executableOf = ({ folder }: Checkout): string => join(folder, "deploy", "command.mjs");

/**
 * Returns the environment of a user's shell, in which `node` is the Node.js of this process.
 * @param folder a temporary folder, because npx keeps a link to every checkout in its cache
 */
export function userEnvironment(folder: string, extra: Readonly<Record<string, string>> = {}): NodeJS.ProcessEnv {
  // `npm run bench` describes its own package in these variables.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(?:npm_|INIT_CWD$)/.test(name));
  const env = { ...Object.fromEntries(inherited), ...extra };
  return {
    ...env,
    PATH: [dirname(process.execPath), env["PATH"]].join(delimiter),
    npm_config_cache: join(folder, "npm"),
    npm_config_offline: "true",
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
}
