/** Adds the GitHub workflows to a project that uses the package. It never overwrites a file. */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandLine } from "../../kafka/values/commandLine.ts";
import type { CreateFile } from "./newFiles.ts";
import { renderWorkflowFile, sortForDeployment, WORKFLOW_FILES } from "./workflowFiles.ts";

export interface WrittenWorkflows {
  readonly written: readonly string[];
  /** The existing workflows and scripts whose text is not what would be written now. */
  readonly different: readonly string[];
  /** Set if nothing was written, because the project is in a subfolder of this repository. */
  readonly outerRepository?: string;
}

export function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}

/** Returns an empty text for anything but a file. */
const readText = (file: string): string =>
  statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, "utf8").replaceAll("\r\n", "\n") : "";

/** @param folder the absolute path of the project, which must contain at least one stack file */
export function writeWorkflows(folder: string, create: CreateFile): WrittenWorkflows {
  const stacks = sortForDeployment(
    readdirSync(folder).flatMap((file) => /^Pulumi\.([\w.-]+)\.yaml$/.exec(file)?.[1] ?? []),
  );
  const repository = findRepository(folder) ?? folder;
  if (repository !== folder) return { written: [], different: [], outerRepository: repository };
  const written: string[] = [];
  const different: string[] = [];
  for (const path of WORKFLOW_FILES) {
    const [file, text] = [join(folder, path), renderWorkflowFile(path, stacks)];
    if (lstatSync(file, { throwIfNoEntry: false }) === undefined) {
      create(file, text);
      written.push(path);
    } else if (path.startsWith(".github/") && readText(file) !== text) {
      // The versions of Node.js and Pulumi are the project's own choice, so those files are not reported.
      different.push(path);
    }
  }
  return { written, different };
}

/** Matches the variable that enables a workflow. apply-stack.yml lists no stacks, and reads APPLY_IN_WINDOWS only in its steps. */
const SWITCH = /vars\.(?:PREVIEW_PULL_REQUESTS|APPLY_AFTER_MERGE|DETECT_DRIFT)\b|if: vars\.APPLY_IN_WINDOWS\b/;

/** Returns the package's workflows in the project that list stacks, but not this stack. */
function findWorkflowsWithoutStack(folder: string, stack: string): string[] {
  return WORKFLOW_FILES.filter((path) => {
    const text = readText(join(folder, path));
    // The project may have an unrelated workflow with the same name.
    if (!SWITCH.test(text)) return false;
    const listed = (text.match(/(?<=^ +stack:).*/gm) ?? []).flatMap((line) => line.split(/[^\w.-]+/));
    return !listed.includes(stack);
  });
}

const listFiles = (paths: readonly string[]): string[] => paths.map((path) => `  ${path}`);

/** Returns the lines that `init` prints after it has added a stack to a project. There are none if it has no workflows. */
export function describeWorkflowsWithoutStack(folder: string, stack: string): string[] {
  const paths = findWorkflowsWithoutStack(folder, stack);
  if (paths.length === 0) return [];
  return [
    `These GitHub workflows do not include stack ${stack} yet:`,
    ...listFiles(paths),
    `Add the stack to each file, or delete the files and run: ${commandLine(`init ${stack} --workflows`)}`,
  ];
}

/** Returns the sentences that `init` prints after the list of files. */
export function describeWrittenWorkflows(
  { written, different, outerRepository }: WrittenWorkflows,
  stack: string,
): string[] {
  if (outerRepository !== undefined)
    return [
      `No GitHub workflows were written, because GitHub reads them only from ${join(outerRepository, ".github")}.`,
    ];
  const lines = written.some((path) => path.startsWith(".github/workflows/"))
    ? ["The GitHub workflows do nothing until you enable them, as the top of each file explains."]
    : [];
  if (different.length === 0) return written.length === 0 ? ["The GitHub workflows are up to date."] : lines;
  return [
    ...lines,
    "These files were kept, but differ from the files that init would write:",
    ...listFiles(different),
    `To replace a file, move it away and run: ${commandLine(`init ${stack} --workflows`)}`,
  ];
}
