/** Updates bench/results.md. Each benchmark replaces its own sections, and the other sections are kept. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, totalmem } from "node:os";
import { join } from "node:path";
import { renderMarkdownTable, replaceMarkedSection } from "../tools/docs/table.ts";
import { wrapParagraphs } from "../tools/docs/wrap.ts";
import type { BenchMeasurement } from "./row.ts";

const FILE = join(import.meta.dirname, "results.md");

function renderTable(measured: readonly BenchMeasurement[]): string {
  if (measured.every(({ goal }) => goal === undefined))
    return renderMarkdownTable(
      ["Measurement", "Result"],
      measured.map(({ what, figure }) => [what, figure]),
    );
  return renderMarkdownTable(
    ["Measurement", "Result", "Goal", "Status"],
    measured.map(({ what, figure, goal, met }) =>
      goal === undefined ? [what, figure, "None", "–"] : [what, figure, goal, met ? "Met" : "**Missed**"],
    ),
  );
}

/**
 * Returns the page with the results of one benchmark.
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
  return updated;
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
