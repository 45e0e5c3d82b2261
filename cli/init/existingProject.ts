/** Finds out what a folder already contains, so that `init` never changes the meaning of somebody else's project. */
import { existsSync, readdirSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { getAtPath, isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";
import { PROGRAM_ENTRY_FILE } from "../../deploy/entryFile.mjs";
import { readTextFile } from "../../stacks/settings/files/textFile.ts";
import { readYamlFile } from "../../stacks/settings/files/yamlFile.ts";

const PROJECT_NAME = "kafka-platform";
/** The names of Pulumi's project file. */
const PROJECT_FILES = ["Pulumi.json", "Pulumi.yml", "Pulumi.yaml"];

export interface ExistingProject {
  /** Whether the project runs index.mjs, or will once it is created. */
  readonly usesEntryFile: boolean;
}

const findProjectFile = (folder: string): string | undefined =>
  PROJECT_FILES.find((file) => existsSync(join(folder, file)));

function readProject(folder: string, file: string): JsonObject {
  const { content } = readYamlFile(folder, file);
  return isJsonObject(content) ? content : {};
}

const textAt = (project: JsonObject, ...path: string[]): string | undefined => {
  const value = getAtPath(project, path);
  return typeof value === "string" ? value : undefined;
};

const refusal = (cause: string): Error =>
  new Error(
    `Nothing was written, because ${cause}.\n` +
      "To create a separate project, run init in an empty folder. " +
      "To add Kafka to an existing Pulumi program, use `new KafkaPlatform()` in it (docs/package.md).",
  );

/** @throws Error if the folder belongs to another project, or has an index.mjs that does not run this package */
export function inspectProjectFolder(folder: string): ExistingProject {
  const file = findProjectFile(folder);
  const entry = join(folder, PROGRAM_ENTRY_FILE);
  const source = existsSync(entry) ? readTextFile(entry).text : undefined;
  const runsProgram = /["']kafka-platform\/program["']/.test(source ?? "");
  const foreignEntry = () => refusal(`${PROGRAM_ENTRY_FILE} exists and does not import kafka-platform/program`);
  if (file === undefined) {
    assertNotPartOfOuterProject(folder);
    if (source !== undefined && !runsProgram) throw foreignEntry();
    return { usesEntryFile: true };
  }

  const project = readProject(folder, file);
  const name = textAt(project, "name");
  const runtime = textAt(project, "runtime") ?? textAt(project, "runtime", "name");
  const main = textAt(project, "main");
  const usesEntryFile = main === undefined ? !hasOtherProgram(folder) : resolve(folder, main) === entry;
  const declaresSettings = getAtPath(project, ["config", "preset"]) !== undefined;
  const isOwn = file === "Pulumi.yaml" && name === PROJECT_NAME && runtime === "nodejs";
  if (!isOwn || !(declaresSettings || usesEntryFile))
    throw refusal(`${file} belongs to another Pulumi project (name: ${name ?? "none"}, runtime: ${runtime ?? "none"})`);
  // In a project that init has created, the user may have moved the import into another file.
  const mayDelegate = declaresSettings && /["'](?:\.\.?\/|kafka-platform["'])/.test(source ?? "");
  if (usesEntryFile && source !== undefined && !runsProgram && !mayDelegate) throw foreignEntry();
  return { usesEntryFile };
}

/** Without `main` in the project file, Pulumi runs the `main` of package.json, or else an index file. */
function hasOtherProgram(folder: string): boolean {
  const manifest = join(folder, "package.json");
  if (existsSync(manifest) && /"main"\s*:\s*"(?!(?:\.\/)?index\.mjs")/.test(readTextFile(manifest).text)) return true;
  return ["index.js", "index.ts", "index.mts"].some((file) => existsSync(join(folder, file)));
}

/** A project in a subfolder is harmless, unless the outer project keeps its program or its stack files there. */
function assertNotPartOfOuterProject(folder: string, outer: string = dirname(folder)): void {
  const file = findProjectFile(outer);
  if (file === undefined) {
    if (dirname(outer) !== outer) assertNotPartOfOuterProject(folder, dirname(outer));
    return;
  }
  const project = readProject(outer, file);
  for (const key of ["main", "stackConfigDir"]) {
    const path = resolve(outer, textAt(project, key) ?? "");
    if (`${path}${sep}`.startsWith(`${folder}${sep}`))
      throw refusal(`this folder is part of another Pulumi project (${key} in ${relative(folder, join(outer, file))})`);
  }
}

/** Whether the folder may contain JavaScript or TypeScript, whose module type a new package.json would change. */
export const mayContainCode = (folder: string): boolean =>
  readdirSync(folder, { withFileTypes: true }).some(
    (entry) =>
      !/^(?:\.git|\.github|node_modules)$/.test(entry.name) && (entry.isDirectory() || /\.[jt]sx?$/.test(entry.name)),
  );
