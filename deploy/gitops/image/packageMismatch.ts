/** Compares the packages that a commit asks for with those of the image, so that a commit never runs with another release. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

interface LockFile {
  readonly packages?: Readonly<Record<string, { readonly version?: string; readonly integrity?: string }>>;
}

const PACKAGE = "kafka-platform";
/** A project need not list the peer dependencies, so only its lock file shows their versions. */
const LOCKED_PACKAGES = [PACKAGE, "@pulumi/kubernetes", "@pulumi/pulumi", "@pulumi/random"];

const readJson = (file: string): unknown => (existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {});

function readRequested(folder: string): Readonly<Record<string, string>> {
  const { dependencies, devDependencies } = readJson(join(folder, "package.json")) as Manifest;
  return { ...devDependencies, ...dependencies };
}

/** The lock file tells two releases apart if package.json has a range, or if their archives have the same name. */
function readLocked(folder: string, name: string): string | undefined {
  const entry = (readJson(join(folder, "package-lock.json")) as LockFile).packages?.[`node_modules/${name}`];
  return entry && `${entry.version} (${entry.integrity ?? "no checksum"})`;
}

const describe = (key: string, found = "nothing", expected = "nothing"): string =>
  `This commit needs another image. ${key}: found ${found}, expected ${expected}, with which the image was built. ` +
  "Build gitops/Dockerfile from this commit, and set the new image in the Stack's spec.workspaceTemplate.spec.image.";

/** @returns undefined if the commit can run in the image */
export function describePackageMismatch(commit: string, image: string): string | undefined {
  const [wanted, installed] = [readRequested(commit), readRequested(image)];
  const different = [PACKAGE, ...Object.keys(wanted)].find((name) => wanted[name] !== installed[name]);
  if (different !== undefined) return describe(`${different} in package.json`, wanted[different], installed[different]);
  const changed = LOCKED_PACKAGES.find((name) => readLocked(commit, name) !== readLocked(image, name));
  return (
    changed && describe(`${changed} in package-lock.json`, readLocked(commit, changed), readLocked(image, changed))
  );
}
