/** Updates bench/results.md. Each benchmark replaces its own sections, and the other sections are kept. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, totalmem } from "node:os";
import { join } from "node:path";
import { renderMissedGoals } from "../tools/docs/figures.ts";
import { renderMarkdownTable, replaceMarkedSection } from "../tools/docs/table.ts";
import { wrapParagraphs } from "../tools/docs/wrap.ts";
import { BASELINE_RELEASE } from "./release.ts";
import type { BenchMeasurement } from "./row.ts";

const FILE = join(import.meta.dirname, "results.md");

function renderTable(measured: readonly BenchMeasurement[]): string {
  const hasPrevious = measured.some(({ previous }) => previous !== undefined);
  const hasGoals = measured.some(({ goal }) => goal !== undefined);
  const goalCells = ({ goal, met }: BenchMeasurement): string[] =>
    goal === undefined ? ["None", "–"] : [goal, met ? "Met" : "**Missed**"];
  return renderMarkdownTable(
    [
      "Measurement",
      "Result",
      ...(hasPrevious ? [`Result of release ${BASELINE_RELEASE.version}`] : []),
      ...(hasGoals ? ["Goal", "Status"] : []),
    ],
    measured.map((row) => [
      row.what,
      row.figure,
      ...(hasPrevious ? [row.previous ?? "–"] : []),
      ...(hasGoals ? goalCells(row) : []),
    ]),
  );
}

/**
 * Returns the page with the results of one benchmark, and with the list of missed goals that follows from them.
 * @param conditions completes the sentence "Measured with `npm run bench -- <name>` …"
 */
export function pageWithBenchResults(
  page: string,
  name: string,
  measured: readonly BenchMeasurement[],
  conditions: string,
): string {
  let updated = page;
  for (const section of new Set(measured.map((row) => row.section))) {
    const rows = measured.filter((row) => row.section === section);
    const paragraphs = [
      ...new Set(rows.map(({ how }) => how)),
      `Measured with \`npm run bench -- ${name}\` ${conditions}.`,
    ];
    const text = `${renderTable(rows)}\n\n${wrapParagraphs(paragraphs.join("\n\n"))}`;
    updated = replaceMarkedSection(updated, section ?? name, () => text);
  }
  return replaceMarkedSection(updated, "missed-goals", () => renderMissedGoals(updated));
}

export function describeConditions(): string {
  const commit = execFileSync("git", ["rev-parse", "--short=8", "HEAD"], {
    cwd: import.meta.dirname,
    encoding: "utf8",
  });
  const processor = cpus()[0]?.model.replaceAll(/\s+/g, " ").trim() ?? "unknown processor";
  const memory = Math.round(totalmem() / 2 ** 30);
  return `at commit \`${commit.trim()}\`, on ${availableParallelism()} cores (${processor}) with ${memory} GiB of memory`;
}

export function writeBenchResults(name: string, measured: readonly BenchMeasurement[], conditions: string): void {
  writeFileSync(FILE, pageWithBenchResults(readFileSync(FILE, "utf8"), name, measured, conditions));
}
