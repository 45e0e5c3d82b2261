/** The types of entryFile.mjs. */
export const PROGRAM_ENTRY_FILE: string;
export const PROGRAM_ENTRY_SOURCE: string;

export interface ProgramLaunch {
  /** The file or folder that Pulumi runs. */
  readonly program: string;
  /** The options that the project passes to Node.js with `nodeargs`, separated by spaces. */
  readonly nodeOptions: string;
}

/** Whether the program is a checkout or the unchanged entry file, and no other file is loaded before it. */
export function runsOnlyThisPackage(launch: ProgramLaunch, packageRoot: string): boolean;
