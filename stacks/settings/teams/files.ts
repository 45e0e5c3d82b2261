/** Finds what teams have typed: `<team>.yaml` in their folder, and `<team>.<stack>.yaml` for one stack alone. */
import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { decodeYaml } from "../files/engineYaml.ts";
import { rootFolder } from "../files/rootFolder.ts";

export interface TeamFile {
  /** As messages name it, such as `teams/shop.yaml`. */
  readonly path: string;
  readonly team: string;
  /** Whether it is for this stack alone, and so lies over the other. */
  readonly ofStack: boolean;
  readonly text: string;
  /** The stack that it is for, where there is none of that name. */
  readonly noStack?: string;
  /** It lies in a folder below, where nobody reads it. */
  readonly inFolder?: true;
  /** Why there is no text. */
  readonly unreadable?: {
    readonly line: number;
    readonly found: string;
    readonly expected: string;
    readonly remedy: string;
  };
}

/** A team has no dot in its name, a stack may. */
const NAME = /^([^.]+)(?:\.(.+))?\.ya?ml$/;

/** Reads the files of a folder, which `teams.folder` names. */
export type TeamFiles = (folder: string) => readonly TeamFile[];

/**
 * @param dir folder of Pulumi.yaml
 * @param stack its name; that of `organization/project/prod` is prod
 */
export const teamFilesOf = (dir: string, stack: string): TeamFiles => {
  const root = rootFolder(dir);
  const isStack = (name: string) => existsSync(join(root, `Pulumi.${name}.yaml`));
  return (folder) => read(resolve(root, folder), folder, basename(stack), isStack);
};

function read(dir: string, folder: string, stack: string, isStack: (name: string) => boolean): TeamFile[] {
  return names(dir).flatMap((name): TeamFile[] => {
    const [, team, ofStack] = NAME.exec(name) ?? [];
    if (team === undefined) return below(join(dir, name), `${folder}/${name}`, name);
    if (ofStack !== undefined && ofStack !== stack) {
      // Where this stack's own file lies elsewhere, so may those of others.
      const isStray = isStack(stack) && !isStack(ofStack);
      return isStray ? [{ path: `${folder}/${name}`, team, ofStack: true, text: "", noStack: ofStack }] : [];
    }
    const file = { path: `${folder}/${name}`, team, ofStack: ofStack !== undefined };
    const path = join(dir, name);
    // A link could show any file of the machine that reads it.
    if (!lstatSync(path).isFile()) {
      const unreadable = {
        line: 1,
        found: "a link or a folder",
        expected: "a file",
        remedy: "put the text itself there",
      };
      return [{ ...file, text: "", unreadable }];
    }
    return [{ ...file, ...decodeYaml(readFileSync(path)) }];
  });
}

/** Files of a folder that somebody made for a team: each has one file. */
const below = (dir: string, path: string, team: string): TeamFile[] =>
  team.startsWith(".") || !lstatSync(dir).isDirectory()
    ? []
    : names(dir)
        .filter((name) => NAME.test(name))
        .map((name) => ({ path: `${path}/${name}`, team, ofStack: false, text: "", inFolder: true }));

function names(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return [];
    throw error;
  }
}
