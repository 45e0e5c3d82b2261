/**
 * Produces the GitHub workflows for a project that uses the package. The source is this project's own files, which the
 * package includes, and only the stacks' names are replaced.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { environmentNamedBy } from "./environment.ts";

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");

/** Each path must also be covered by `files` in package.json. The other workflows test and release this project. */
export const WORKFLOW_FILES: readonly string[] = [
  ".github/actions/setup/action.yml",
  ".github/scripts/comment.sh",
  ".github/scripts/kafka-platform.sh",
  ".github/scripts/plan.sh",
  ".github/scripts/team-files.sh",
  ".github/scripts/window.sh",
  ".github/workflows/apply-stack.yml",
  ".github/workflows/apply-window.yml",
  ".github/workflows/apply.yml",
  ".github/workflows/drift.yml",
  ".github/workflows/preview-stack.yml",
  ".github/workflows/preview.yml",
  ".github/workflows/teams.yml",
  ".nvmrc",
  ".pulumi.version",
];

const SOURCE_STACKS = "stack: [dev, staging, prod]";

/** Sorts stacks into the order of deployment, which is development first and production last. */
export function sortForDeployment(stacks: readonly string[]): string[] {
  const stage = (stack: string): number => ({ dev: 0, staging: 1, prod: 2 })[environmentNamedBy(stack) ?? "staging"];
  return stacks.toSorted().sort((a, b) => stage(a) - stage(b));
}

/** Quotes a name that YAML would read as another type, such as `2025` or `true`. */
const toYaml = (text: string): string => stringify(text).trimEnd();

/** A job's id must start with a letter and cannot contain a dot. GitHub compares ids without regard to case. */
function toJobIds(stacks: readonly string[]): string[] {
  const isPlain = (stack: string): boolean => /^[a-z][a-z\d-]*$/.test(stack) && toYaml(stack) === stack;
  return stacks.map((stack, index) => (isPlain(stack) ? stack : `stack_${index + 1}_${stack.replace(/[^\w-]/g, "-")}`));
}

/** Writes one job for each stack. The source's first job has the switch, and its second job waits for the previous job. */
function chainApplyJobs(source: string, stacks: readonly string[]): string {
  const [head = "", first = "", later = ""] = source.split(/^(?= {2}(?:dev|staging|prod):$)/m);
  const ids = toJobIds(stacks);
  const jobs = stacks.map((stack, index) =>
    (index === 0 ? first : later)
      .replace(/^ {2}\w+:/, `  ${ids[index] ?? ""}:`)
      .replace(/(?<= needs: ).*|(?<= needs\.)\w+/g, ids[index - 1] ?? "")
      .replace(/(?<= concurrency: apply-).*/, stack)
      .replace(/(?<= stack: ).*/, toYaml(stack)),
  );
  return head + jobs.join("");
}

/**
 * Returns the text of a file in {@link WORKFLOW_FILES}.
 * @param stacks the project's stacks, in the order of deployment
 */
export function renderWorkflowFile(path: string, stacks: readonly string[]): string {
  // A package that was built from a checkout on Windows can have other line endings.
  const source = readFileSync(join(PACKAGE_ROOT, path), "utf8").replaceAll("\r\n", "\n");
  if (path === ".github/workflows/apply.yml") return chainApplyJobs(source, stacks);
  return source.replace(SOURCE_STACKS, `stack: [${stacks.map(toYaml).join(", ")}]`);
}
