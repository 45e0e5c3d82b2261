/**
 * Finds the teams' files in the teams folder. `<team>.yaml` applies to all stacks, and `<team>.<stack>.yaml` to one
 * stack.
 */
import { existsSync, lstatSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { resolveProjectRoot } from "../files/rootFolder.ts";
import { readTextFile } from "../files/textFile.ts";

export interface TeamFile {
  /** The path as messages show it, such as `teams/shop.yaml`. */
  readonly path: string;
  readonly team: string;
  /** Whether the file is specific to this stack, and therefore overrides the team's general file. */
  readonly ofStack: boolean;
  readonly text: string;
  /** The name of the stack that the file is for, if no such stack exists. */
  readonly unknownStack?: string;
  /** Set if the file is in a subfolder, where it is not read. */
  readonly isInSubfolder?: true;
  /** Set if the file is not read, because its extension has capital letters. */
  readonly hasCapitalExtension?: true;
  /** The reason why the file could not be read. */
  readonly unreadable?: {
    readonly line: number;
    readonly found: string;
    readonly expected: string;
    readonly remedy: string;
  };
}

/**
 * Captures the team and the optional stack. The first dot separates the two, because only a stack's name may contain
 * dots.
 */
const FILE_NAME = /^([^.]+)(?:\.(.+))?\.ya?ml$/;

/** A file such as `shop.YAML` has never been read. Reading it now could change or delete the team's topics. */
const hasCapitalExtension = (name: string): boolean => !FILE_NAME.test(name) && FILE_NAME.test(name.toLowerCase());

/** Reads the team files in the folder that `teams.folder` specifies. */
export type TeamFileReader = (folder: string) => readonly TeamFile[];

/**
 * Creates the reader for one stack's team files.
 * @param dir the folder of Pulumi.yaml
 * @param stack the stack's name. Only the last part of `organization/project/prod` is used.
 */
export const createTeamFileReader = (dir: string, stack: string): TeamFileReader => {
  const root = resolveProjectRoot(dir);
  const isStack = (name: string) => existsSync(join(root, `Pulumi.${name}.yaml`));
  return (folder) => readTeamFiles(resolve(root, folder), folder, basename(stack), isStack);
};

function readTeamFiles(dir: string, folder: string, stack: string, isStack: (name: string) => boolean): TeamFile[] {
  return listFolder(dir).flatMap((name): TeamFile[] => {
    if (hasCapitalExtension(name))
      return [{ path: `${folder}/${name}`, team: "", ofStack: false, text: "", hasCapitalExtension: true }];
    const [, team, ofStack] = FILE_NAME.exec(name) ?? [];
    if (team === undefined) return filesInSubfolder(join(dir, name), `${folder}/${name}`, name);
    if (ofStack !== undefined && ofStack !== stack) {
      // Report a team file whose stack has no Pulumi.<stack>.yaml, but only if the current stack's file is in the
      // project folder. Otherwise the stack files are kept elsewhere, and the other stack may well exist.
      const isStray = isStack(stack) && !isStack(ofStack);
      return isStray ? [{ path: `${folder}/${name}`, team, ofStack: true, text: "", unknownStack: ofStack }] : [];
    }
    const file = { path: `${folder}/${name}`, team, ofStack: ofStack !== undefined };
    const path = join(dir, name);
    // Reject symbolic links, because a link could expose any file on the machine that reads it.
    if (!lstatSync(path).isFile()) {
      const unreadable = {
        line: 1,
        found: "a link or a folder",
        expected: "a file",
        remedy: "replace it with a regular file",
      };
      return [{ ...file, text: "", unreadable }];
    }
    return [{ ...file, ...readTextFile(path) }];
  });
}

/**
 * Lists the YAML files in a subfolder of the teams folder. Such files are never read, so they are listed only to warn
 * about them.
 */
const filesInSubfolder = (dir: string, path: string, team: string): TeamFile[] =>
  team.startsWith(".") || !lstatSync(dir).isDirectory()
    ? []
    : listFolder(dir)
        .filter((name) => FILE_NAME.test(name))
        .map((name) => ({ path: `${path}/${name}`, team, ofStack: false, text: "", isInSubfolder: true }));

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return [];
    throw error;
  }
}
