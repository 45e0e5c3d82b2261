/**
 * Stores the test results of each tier in dist/test-results, for `npm test`, `.ci/run` and test/conformance.md. A run
 * replaces only the results of the files that it ran, so that a tier that takes hours can be run file by file.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectPath } from "../paths.ts";

export interface StoredTestResult {
  readonly title: string;
  /** `test/<tier>/…`. */
  readonly file: string;
  readonly state: "passed" | "failed" | "skipped";
  readonly ms: number;
  /** The first lines of the error message, if the test failed. */
  readonly why?: string;
}

const FOLDER = projectPath("dist", "test-results");

const tierOf = ({ file }: StoredTestResult): string => file.split("/")[1] ?? "";
const pathOf = (tier: string, folder: string): string => join(folder, `${tier}.json`);
const read = (path: string): StoredTestResult[] =>
  existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as StoredTestResult[]) : [];

/** Saves the results of completed test files, and replaces their earlier results. */
export function saveTestResults(results: readonly StoredTestResult[], folder = FOLDER): void {
  mkdirSync(folder, { recursive: true });
  const ran = new Set(results.map(({ file }) => file));
  for (const tier of new Set(results.map(tierOf))) {
    const path = pathOf(tier, folder);
    const kept = read(path).filter(({ file }) => !ran.has(file) && existsSync(projectPath(file)));
    const own = results.filter((result) => tierOf(result) === tier);
    writeFileSync(path, `${JSON.stringify([...kept, ...own], null, 2)}\n`);
  }
}

/** Returns the stored results of all tiers. */
export function loadTestResults(folder = FOLDER): StoredTestResult[] {
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith(".json")) : [];
  return files.flatMap((file) => read(join(folder, file)));
}

/** The number of tests in each state. */
export type TestCounts = Readonly<Record<StoredTestResult["state"], number>>;

export function countTestResults(results: readonly StoredTestResult[]): TestCounts {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const { state } of results) counts[state] += 1;
  return counts;
}

/** Returns `N passed, N failed`, followed by `, N skipped` if any test was skipped. */
export const formatTestCounts = ({ passed, failed, skipped }: TestCounts): string =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;

/** Deletes the stored results of these tiers. */
export function clearTestResults(tiers: readonly string[], folder = FOLDER): void {
  for (const tier of tiers) rmSync(pathOf(tier, folder), { force: true });
}
