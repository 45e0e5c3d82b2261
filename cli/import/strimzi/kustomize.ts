/**
 * Checks that Kustomize would apply the Strimzi resources exactly as they are in the files. The import does not run
 * Kustomize, which may download resources and run plugins.
 */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, posix, resolve, sep } from "node:path";
import { getAtPath, isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { redactSecretsInText } from "../../../kafka/values/redaction.ts";
import { KUSTOMIZATION_FILES, readYamlDocuments, realPath } from "../yamlFiles.ts";
import { EXPORT_COMMAND } from "./kinds.ts";
import { findNearbyKustomizations, MAX_SEARCHED_FOLDERS } from "./nearbyKustomizations.ts";

export interface ManifestFile {
  readonly path: string;
  readonly objects: readonly JsonObject[];
  /** Whether the file contains a resource that the import reads, or a patch for such a resource. */
  readonly hasStrimzi: boolean;
}

interface Kustomization {
  readonly path: string;
  /** The real path of its folder. */
  readonly folder: string;
  /** The fields that change or generate resources. */
  readonly changes: readonly string[];
  /** The real paths of the files and kustomizations that it lists. */
  readonly listed: readonly string[];
  /** The entries that are remote, missing or outside the input. */
  readonly unread: readonly string[];
  /** The local entries that do not exist, so that Kustomize would fail too. */
  readonly missing: readonly string[];
}

const LIST_FIELDS = ["resources", "bases"];
/** Every other field counts as a change, including those that Kustomize adds later. */
const NEUTRAL_FIELDS = [
  ...LIST_FIELDS,
  "apiVersion",
  "kind",
  "metadata",
  "buildMetadata",
  "generatorOptions",
  "sortOptions",
];
const REMOTE_ENTRY = /:\/\/|@|^[\w-]+(?:\.[\w-]+)+\//;
const FLUX_CHANGE_FIELDS = [
  "commonMetadata",
  "components",
  "images",
  "namePrefix",
  "nameSuffix",
  "patches",
  "patchesJson6902",
  "patchesStrategicMerge",
  "targetNamespace",
];

const hasApiGroup = ({ apiVersion }: JsonObject, group: string): boolean =>
  typeof apiVersion === "string" && apiVersion.startsWith(`${group}/`);

const keysWithValue = (value: unknown): string[] =>
  Object.entries(isJsonObject(value) ? value : {})
    .filter(([, item]) => (typeof item === "object" ? Object.keys(item ?? {}).length > 0 : item !== ""))
    .map(([key]) => key);

/** Kustomize recognises the file by its name, and needs neither `kind` nor `apiVersion`. */
const findKustomization = ({ path, objects }: ManifestFile): JsonObject | undefined =>
  KUSTOMIZATION_FILES.includes(basename(path))
    ? (objects.find((object) => !hasApiGroup(object, "kustomize.toolkit.fluxcd.io")) ?? objects[0] ?? {})
    : objects.find((object) => hasApiGroup(object, "kustomize.config.k8s.io"));

/**
 * Kustomizations that have nothing to do with Strimzi are ignored, so that a whole repository can be imported.
 * @param hasKafka whether the files contain a Kafka resource. If not, any entry that was not read may lead to it.
 * @returns one line for each ignored kustomization that lists something outside the files
 * @throws Error with the command that builds the resources
 */
export function checkKustomizations(files: readonly ManifestFile[], hasKafka: boolean): string[] {
  const byPath = new Map(files.map((file) => [realPath(file.path), file]));
  const all = readKustomizations(byPath);
  const strimziFiles = [...byPath].filter(([, { hasStrimzi }]) => hasStrimzi).map(([id]) => id);
  const strimziFolders = new Set(strimziFiles.map((id) => dirname(id)));
  const parents = groupLinksByChild(all);
  const withParents = (ids: readonly string[]) =>
    reachableFrom(ids, (id) => parents.get(id)?.map(({ parent }) => parent));
  const withListed = (ids: readonly string[]) => reachableFrom(ids, (id) => all.get(id)?.listed);
  const rootsOf = (ids: Iterable<string>) => [...ids].filter((id) => all.has(id) && !parents.has(id));

  const mayHaveStrimzi = ({ folder, changes, unread }: Kustomization): boolean =>
    strimziFolders.has(folder) || (!hasKafka && (unread.length > 0 || changes.includes("helmCharts")));
  const involved = withParents([...strimziFiles, ...[...all].filter(([, k]) => mayHaveStrimzi(k)).map(([id]) => id)]);
  const built = withListed([...involved]);
  const refusal = (path: string, problem: string, roots: readonly string[], alternative = ""): Error =>
    new Error(`${path}: found ${problem}. ${describeBuild(roots.flatMap((id) => all.get(id) ?? []))}${alternative}.`);

  for (const [id, { path, changes, unread, missing }] of all) {
    // Only the user knows which of the overlays of the same resources the cluster has.
    const roots = () =>
      rootsOf(withParents([...withListed([id])].filter((other) => other === id || involved.has(other))));
    if (built.has(id) && missing.length > 0)
      throw new Error(
        `${path}: found ${summarizeList(missing)} in its resources, expected only paths that exist. Add the missing files, or import the output of "${EXPORT_COMMAND}".`,
      );
    if (involved.has(id) && changes.length > 0)
      throw refusal(path, `${changes.join(", ")}, expected resources that Kustomize does not change`, roots());
    if (built.has(id) && unread.length > 0)
      throw refusal(path, `${summarizeList(unread)} in its resources, expected only files of the input`, roots());
  }
  const filesBelow = Map.groupBy(
    strimziFiles.flatMap((id) => [...reachableFrom([id], (path) => [dirname(path)])].map((folder) => ({ folder, id }))),
    ({ folder }) => folder,
  );
  const owners = new Map<string, { root: string; selection: string }>();
  for (const root of rootsOf(involved)) {
    const { path = root, folder = "" } = all.get(root) ?? {};
    const selected = withListed([root]);
    const own = [...selected].filter((id) => byPath.get(id)?.hasStrimzi).sort();
    const unlisted = (filesBelow.get(folder) ?? []).map(({ id }) => id).filter((id) => !selected.has(id));
    if (unlisted.length > 0)
      throw refusal(
        path,
        `no entry for ${summarizeList(unlisted.map((id) => byPath.get(id)?.path ?? id))}, expected it to list all of Strimzi's resources in its folder`,
        [root],
        ", or pass each file that the cluster uses with its own --strimzi",
      );
    const selection = own.join("\n");
    const other = own.map((id) => owners.get(id)).find((owner) => owner && owner.selection !== selection);
    if (other)
      throw refusal(path, "one of several overlays with different resources, expected one", [other.root, root]);
    for (const id of own) owners.set(id, { root, selection });
  }
  const folders = [...strimziFolders, ...[...involved].flatMap((id) => all.get(id)?.folder ?? [])];
  for (const file of files) assertNoGitOpsChanges(file, folders);
  return [...all.values()]
    .filter(({ unread }) => unread.length > 0)
    .map(({ path, unread }) => `${summarizeList(unread)}, which ${path} lists: only the given files are read`);
}

/**
 * Reports the kustomizations outside the input that change its resources. They are no reason to reject the input, because
 * the cluster may use the base as it is.
 */
export function checkNearbyOverlays(files: readonly ManifestFile[]): Record<"problems" | "notes", string[]> {
  const byPath = new Map(files.map((file) => [realPath(file.path), file]));
  const strimziFiles = [...byPath].filter(([, { hasStrimzi }]) => hasStrimzi).map(([id]) => id);
  const { paths, isComplete } = findNearbyKustomizations([...new Set(strimziFiles.map((id) => dirname(id)))]);
  for (const path of paths)
    if (!byPath.has(realPath(path)) && existsSync(path) && statSync(path).isFile()) {
      const objects = readYamlDocuments(path, { allowsDuplicateKeys: true }).documents.filter(isJsonObject);
      byPath.set(realPath(path), { path, objects, hasStrimzi: false });
    }
  const all = readKustomizations(byPath);
  const parents = groupLinksByChild(all);
  const users = reachableFrom(strimziFiles, (id) => parents.get(id)?.map(({ parent }) => parent));
  const overlays = [...users].flatMap((id) => all.get(id) ?? []).filter(({ changes }) => changes.length > 0);
  const roots = [...users].filter((id) => !parents.has(id)).flatMap((id) => all.get(id) ?? []);
  const names = summarizeList(overlays.map(({ path, changes }) => `${path} (${changes.join(", ")})`));
  return {
    problems:
      overlays.length > 0
        ? [
            `the resources are changed by ${names}, which the input does not include, so sizes and retention may be wrong. ${describeBuild(roots)}. If the cluster uses the resources unchanged, import a copy of them from outside the repository`,
          ]
        : [],
    notes: isComplete
      ? []
      : [
          `overlays beyond the nearest ${MAX_SEARCHED_FOLDERS} folders: if one changes the resources, import the output of "kubectl kustomize <overlay>"`,
        ],
  };
}

function readKustomizations(files: ReadonlyMap<string, ManifestFile>): Map<string, Kustomization> {
  const all = new Map<string, Kustomization>();
  for (const [id, file] of files) {
    const fields = findKustomization(file);
    if (fields && !hasApiGroup(fields, "kustomize.toolkit.fluxcd.io"))
      all.set(id, toKustomization(file.path, fields, files));
  }
  return all;
}

function groupLinksByChild(
  all: ReadonlyMap<string, Kustomization>,
): ReadonlyMap<string, readonly { parent: string }[]> {
  const links = [...all].flatMap(([parent, { listed }]) => listed.map((child) => ({ parent, child })));
  return Map.groupBy(links, ({ child }) => child);
}

function toKustomization(path: string, fields: JsonObject, files: ReadonlyMap<string, ManifestFile>): Kustomization {
  const folder = realPath(dirname(path));
  const [listed, unread, missing]: [string[], string[], string[]] = [[], [], []];
  for (const entry of [...LIST_FIELDS, "components"].flatMap((key) => fields[key] ?? [])) {
    const name = typeof entry === "string" ? entry : "an entry that is not a path";
    const target = resolve(folder, name);
    const id = [target, ...KUSTOMIZATION_FILES.map((file) => join(target, file))]
      .filter((candidate) => existsSync(candidate))
      .map(realPath)
      .find((candidate) => files.has(candidate));
    if (id === undefined) unread.push(redactSecretsInText(name.replace(/(?<=:\/\/)[^/@]*@/, "")));
    else listed.push(id);
    if (!REMOTE_ENTRY.test(name) && !existsSync(target)) missing.push(name);
  }
  return {
    path,
    folder,
    listed,
    unread,
    missing,
    changes: keysWithValue(fields).filter((key) => !NEUTRAL_FIELDS.includes(key)),
  };
}

function reachableFrom(starts: readonly string[], next: (id: string) => readonly string[] | undefined): Set<string> {
  const reached = new Set(starts);
  for (const id of reached) for (const other of next(id) ?? []) reached.add(other);
  return reached;
}

function describeBuild(roots: readonly Kustomization[]): string {
  const folders = [...new Set(roots.map(({ path }) => dirname(path)))];
  const flag = roots.some(({ changes }) => changes.includes("helmCharts")) ? "--enable-helm " : "";
  const [only, ...others] = folders.map((folder) => (/^[\w./@+=-]+$/.test(folder) ? folder : `'${folder}'`));
  const command = `kubectl kustomize ${flag}${only === undefined || others.length > 0 ? "<overlay>" : only} > strimzi.yaml`;
  const choice = others.length > 0 ? ` with the overlay of your cluster (${summarizeList(folders, 8)})` : "";
  return `Run "${command}"${choice}, and import that file`;
}

/**
 * Flux and Argo CD can add their own changes to a folder. Their paths start at the root of a repository, which is
 * unknown, so a path matches wherever it appears.
 */
function assertNoGitOpsChanges({ path, objects }: ManifestFile, folders: readonly string[]): void {
  for (const object of objects) {
    const { spec } = object;
    const isFlux = hasApiGroup(object, "kustomize.toolkit.fluxcd.io");
    if (!isFlux && !hasApiGroup(object, "argoproj.io")) continue;
    for (const source of isFlux ? [spec] : [getAtPath(spec, ["sources"]) ?? getAtPath(spec, ["source"])].flat()) {
      const changes = isFlux
        ? keysWithValue(source).filter((key) => FLUX_CHANGE_FIELDS.includes(key))
        : keysWithValue(getAtPath(source, ["kustomize"])).filter((key) => key !== "version");
      const target = getAtPath(source, ["path"]);
      const part = posix.join("/", typeof target === "string" ? target : "", "/");
      if (changes.length > 0 && folders.some((folder) => `${folder.replaceAll(sep, "/")}/`.includes(part)))
        throw new Error(
          `${path}: found ${changes.join(", ")} for the folder of Strimzi's resources, expected resources that ${isFlux ? "Flux" : "Argo CD"} does not change. Import the output of "${EXPORT_COMMAND}" instead.`,
        );
    }
  }
}
