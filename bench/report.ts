/** Updates the table in bench/results.md. Each new measurement replaces its row, and the other rows are kept. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { upsertMarkedTableRows } from "../tools/docs/table.ts";
import type { BenchMeasurement } from "./row.ts";

const FILE = join(import.meta.dirname, "results.md");

/** Writes the measurements into the table between the two `bench` comments. */
export function writeBenchResultsTable(measured: readonly BenchMeasurement[]): void {
  const rows = measured.map(({ what, figure, goal, met, how }) => [
    what,
    figure,
    goal ?? "none",
    goal === undefined ? "" : met ? "met" : "not met",
    how,
  ]);
  const head = ["| what | measured | goal | | how |", "|---|---|---|---|---|"] as const;
  writeFileSync(FILE, upsertMarkedTableRows(readFileSync(FILE, "utf8"), "bench", head, rows));
}
