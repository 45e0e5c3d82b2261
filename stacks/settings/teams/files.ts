/**
 * Finds the teams' files in the teams folder. `<team>.yaml` applies to all stacks, and `<team>.<stack>.yaml` to one
 * stack.
 */
import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { decodeYamlBytes } from "../files/engineYaml.ts";
import { resolveProjectRoot } from "../files/rootFolder.ts";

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
  /** The reason why the file could not be read. */
  readonly unreadable?: {
    readonly line: number;
    readonly found: string;
    readonly expected: string;
    readonly remedy: string;
  };
}

/** A team's name cannot contain a dot, but a stack's name can. */
const FILE_NAME = /^([^.]+)(?:\.(.+))?\.ya?ml$/;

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
    const [, team, ofStack] = FILE_NAME.exec(name) ?? [];
    if (team === undefined) return filesInSubfolder(join(dir, name), `${folder}/${name}`, name);
    if (ofStack !== undefined && ofStack !== stack) {
      // If this stack's own file is somewhere else, the files of other stacks may be too, so a missing file proves
      // nothing.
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
        remedy: "put the text itself there",
      };
      return [{ ...file, text: "", unreadable }];
    }
    return [{ ...file, ...decodeYamlBytes(readFileSync(path)) }];
  });
}

/**
 * Lists the files in a subfolder that somebody created for a team, so that they can be reported. A team must use a
 * single file.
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
