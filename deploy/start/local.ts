/** Where `npm start` works: a cluster, the engine that was found or built, and a state beside them. */
import { createHash, randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Settings } from "../../components/settings.ts";
import { imagesOf } from "../../components/shared/objects.ts";
import type { Tree } from "../../components/shared/settings/path.ts";
import { encrypts } from "../../kafka/security/modes.ts";
import { cacheFolder, stateHome } from "../../local/cache.ts";
import {
  type Engine,
  ensureEngine,
  ensureOwnCluster,
  type Needs,
  type OwnCluster,
  ownCluster,
} from "../../local/index.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { objectsOf } from "../../stacks/contents.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { decodeYaml, parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { stackFileInput } from "../../stacks/settings/files/stackFile.ts";
import { SettingsError } from "../../stacks/settings/load.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";
import { stackSettings } from "../stackSettings.ts";
import { largeParts, leftOutHere, leftOutText, withoutParts } from "./leftOut.ts";
import { withLocalhost } from "./localhost.ts";

/** Where a stack file names its cluster; the engine takes a key without namespace for the project's. */
const CLUSTER_KEYS = ["kafka-platform:kubernetes", "kubernetes"];

const namesCluster = (stackFile: string): boolean =>
  CLUSTER_KEYS.some((key) => parseYaml(stackFile).hasIn(["config", key]));

/**
 * The text of a stack file's working copy: the salt that the engine wrote into the copy before stays, and the cluster is the one
 * that the command names, whichever the stack file says.
 * @param ownPassphrase whether the passphrase was made here: a salt of the stack file belongs to another one
 */
export function workingCopy(stackFile: string, previous: string, context?: string, ownPassphrase = false): string {
  const copy = parseYaml(stackFile);
  const former: unknown = parseYaml(previous).get("encryptionsalt");
  const salt = ownPassphrase && former === copy.get("encryptionsalt") ? undefined : former;
  if (ownPassphrase) copy.delete("encryptionsalt");
  if (typeof salt === "string" && !copy.has("encryptionsalt")) copy.set("encryptionsalt", salt);
  for (const key of CLUSTER_KEYS) if (copy.hasIn(["config", key])) copy.deleteIn(["config", key]);
  if (context !== undefined) copy.setIn(["config", "kafka-platform:kubernetes", "context"], context);
  return copy.toString();
}

/** Folder of the state that belongs to a cluster: of a machine's own it goes down with it, of others it is no cache. */
export function stateFolder({ kubeconfig, context }: ClusterAccess, own: boolean): string {
  if (own) return join(dirname(kubeconfig), "pulumi");
  const key = createHash("sha256")
    .update(`${kubeconfig} ${context ?? ""}`)
    .digest("hex")
    .slice(0, 8);
  const [folder, former] = [join(stateHome(), key), join(cacheFolder(), "state", key)];
  // Where it lay before, from where somebody who clears caches would take it.
  if (!existsSync(folder) && existsSync(former)) cpSync(former, folder, { recursive: true });
  return folder;
}

/**
 * How the engine reaches a cluster and the state that belongs to it. The passphrase is made once; the stack file is worked
 * on as a copy, so that the engine's salt does not change the checkout.
 * @param own whether it is the cluster of this machine alone: its stacks are none of the backend that PULUMI_BACKEND_URL names
 * @param without parts to leave out
 */
export function engineOptions(
  stack: string,
  engine: Engine,
  access: ClusterAccess,
  folder: string,
  own = true,
  without: readonly string[] = [],
): EngineOptions {
  const env = { ...engine.env, KUBECONFIG: access.kubeconfig };
  mkdirSync(join(folder, "backend"), { recursive: true, mode: 0o700 });
  const configFile = join(folder, copyName(stack));
  const previous = existsSync(configFile) ? readFileSync(configFile, "utf8") : "";
  const source = decodeYaml(readFileSync(settingsFile(stack))).text;
  const ownBackend = own || (process.env["PULUMI_BACKEND_URL"] ?? "") === "";
  const copy = withoutParts(workingCopy(source, previous, access.context, ownBackend), without);
  writeFileSync(configFile, own ? reachable(copy, stack, previous, folder) : copy);
  if (!ownBackend) {
    return access.context === undefined && !namesCluster(source) ? { env } : { env, configFile };
  }
  const secret = join(folder, "passphrase");
  if (!existsSync(secret)) writeFileSync(secret, randomBytes(24).toString("base64url"), { mode: 0o600 });
  const backend = {
    PULUMI_BACKEND_URL: `file://${join(folder, "backend")}`,
    PULUMI_CONFIG_PASSPHRASE: readFileSync(secret, "utf8"),
  };
  return { env: { ...env, ...backend }, configFile };
}

/** With a way for programs on this machine, which a stack on its own cluster gets. */
function reachable(copy: string, stack: string, previous: string, folder: string): string {
  const others = readdirSync(folder)
    .filter((file) => /^Pulumi\..*\.yaml$/.test(file) && file !== copyName(stack))
    .map((file) => readFileSync(join(folder, file), "utf8"));
  const [text = copy] = partsOf(stack, (stackFile) => [withLocalhost(copy, stackFile, previous, others)]);
  return text;
}

const IN_CLOUDS = /^(s3|gs|azblob|postgres|awskms|azurekeyvault|gcpkms|hashivault):/;

/** Whether the engine has to reach a cloud for the state of a stack, or for the key of its secrets. */
export function usesClouds(stackFile: string, own: boolean, backend = process.env["PULUMI_BACKEND_URL"]): boolean {
  const secrets: unknown = parseYaml(stackFile).get("secretsprovider");
  return [own ? undefined : backend, secrets].some((address) => typeof address === "string" && IN_CLOUDS.test(address));
}

/** The engine for a stack. */
export function engineFor(stack: string, own: boolean, progress: (line: string) => void): Promise<Engine> {
  const clouds = usesClouds(decodeYaml(readFileSync(settingsFile(stack))).text, own);
  return ensureEngine({ progress, fetch: true, clouds });
}

/** Parts of a stack that the cluster of this machine leaves out. */
export const missingHere = (stack: string, { origin }: Pick<OwnCluster, "origin">): string[] =>
  partsOf(stack, (stackFile) => leftOutHere(stackFile, origin === "embedded"));

/** Parts that a stack gets after its first record: those that take long to start, where the machine's cluster has none of the stack yet. */
export function laterParts(stack: string): string[] {
  const { kubeconfig } = ownCluster() ?? {};
  const begun = kubeconfig !== undefined && existsSync(join(stateFolder({ kubeconfig }, true), copyName(stack)));
  const missing = missingHere(stack, { origin: "embedded" });
  return begun ? [] : partsOf(stack, largeParts).filter((part) => !missing.includes(part));
}

/** A stack's settings while some parts are still to come; undefined where the program refuses the file, in its own words. */
export function settingsOf(stack: string, later: readonly string[] = []): Settings | undefined {
  try {
    const without = [...later, ...missingHere(stack, { origin: "embedded" })];
    const set = without.map((part) => [`${part}.enabled`, false] as const);
    return stackSettings(stack, { file: settingsFile(stack), set }).settings;
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

/** What a stack needs of the embedded cluster: everything where its settings are not known. */
export const needsOf = (settings: Settings | undefined): Needs | undefined =>
  settings && {
    images: imagesOf(objectsOf(settings)),
    certManager: encrypts(settings),
  };

const copyName = (stack: string): string => `Pulumi.${stack.replaceAll("/", ".")}.yaml`;

function partsOf(stack: string, which: (stackFile: Tree) => string[]): string[] {
  try {
    return which(stackFileInput(PROJECT_ROOT, basename(stack), settingsFile(stack)));
  } catch (error) {
    // The program refuses the file, in its own words.
    if (error instanceof SettingsError) return [];
    throw error;
  }
}

/** The target of `npm run deploy -- … --local`: what `npm start` works on, brought up where it is not. */
export async function localTarget(stack: string, say: (line: string) => void): Promise<EngineOptions> {
  const cluster = await ensureOwnCluster(say, needsOf(settingsOf(stack)));
  const engine = await engineFor(stack, true, say);
  const missing = missingHere(stack, cluster);
  const text = leftOutText(stack, missing);
  if (text !== undefined) say(text);
  const { kubeconfig } = cluster;
  const folder = stateFolder({ kubeconfig }, true);
  return { ...engineOptions(stack, engine, { kubeconfig }, folder, true, missing), target: "--local" };
}

/** The target of `npm run deploy -- … --kubeconfig`: what `npm start -- --kubeconfig` works on. */
export async function clusterTarget(
  stack: string,
  access: ClusterAccess,
  say: (line: string) => void,
): Promise<EngineOptions> {
  const engine = await engineFor(stack, false, say);
  return { ...engineOptions(stack, engine, access, stateFolder(access, false), false), target: targetOf(access) };
}

/** The options by which `npm run deploy` finds a cluster again. */
export function targetOf({ kubeconfig, context }: ClusterAccess): string {
  return [`--kubeconfig ${kubeconfig}`, ...(context ? [`--context ${context}`] : [])].join(" ");
}
