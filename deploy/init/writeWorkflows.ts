/** Adds the GitHub workflows to a project that uses the package. It never overwrites a file. */
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { renderWorkflowFile, sortForDeployment, WORKFLOW_FILES } from "./workflowFiles.ts";

export interface WrittenWorkflows {
  /** The project's stacks, in the order of deployment. */
  readonly stacks: readonly string[];
  readonly written: readonly string[];
  /** The existing workflows and scripts whose text is not what would be written now. */
  readonly different: readonly string[];
  /** Set if nothing was written, because the project is in a subfolder of this repository. */
  readonly outerRepository?: string;
}

function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}

const hasText = (file: string, text: string): boolean =>
  statSync(file, { throwIfNoEntry: false })?.isFile() === true &&
  readFileSync(file, "utf8").replaceAll("\r\n", "\n") === text;

/** @param folder the absolute path of the project, which must contain at least one stack file */
export function writeWorkflows(folder: string): WrittenWorkflows {
  const stacks = sortForDeployment(
    readdirSync(folder).flatMap((file) => /^Pulumi\.([\w.-]+)\.yaml$/.exec(file)?.[1] ?? []),
  );
  const repository = findRepository(folder) ?? folder;
  if (repository !== folder) return { stacks, written: [], different: [], outerRepository: repository };
  const written: string[] = [];
  const different: string[] = [];
  for (const path of WORKFLOW_FILES) {
    const [file, text] = [join(folder, path), renderWorkflowFile(path, stacks)];
    if (lstatSync(file, { throwIfNoEntry: false }) === undefined) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text, { flag: "wx" });
      written.push(path);
    } else if (path.startsWith(".github/") && !hasText(file, text)) {
      // The versions of Node.js and Pulumi are the project's own choice, so those files are not reported.
      different.push(path);
    }
  }
  return { stacks, written, different };
}

/** Returns the lines that `init` prints about the workflows. There are none if all files are up to date. */
export function formatWrittenWorkflows(
  { stacks, written, different, outerRepository }: WrittenWorkflows,
  stack: string,
): string[] {
  if (outerRepository !== undefined)
    return [
      `No GitHub workflows were written, because this folder is not the top of the repository ${outerRepository}.`,
    ];
  const lines =
    written.length > WORKFLOW_FILES.length / 2 ? summarize(written) : written.map((path) => `wrote ${path}`);
  if (written.some((path) => path.startsWith(".github/workflows/")))
    lines.push("The GitHub workflows are disabled. The comment at the top of each file explains how to enable it.");
  if (different.length === 0) return lines;
  return [
    ...lines,
    `These files were kept, but differ from what init would write for ${stacks.join(", ")}:`,
    ...different.map((path) => `  ${path}`),
    `Edit them yourself, or delete them and run: ${commandLine(`init ${stack}`)}`,
  ];
}

function summarize(written: readonly string[]): string[] {
  const others = written.filter((path) => !path.startsWith(".github/"));
  return [...others.map((path) => `wrote ${path}`), `wrote ${written.length - others.length} files in .github/`];
}
