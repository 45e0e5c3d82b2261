#!/usr/bin/env node
/**
 * `npm run conformance` writes test/conformance.md from dist/test-results. With `--check`, it only reports whether the
 * page is up to date.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { Command } from "commander";
import { projectPath } from "../paths.ts";
import {
  collectProofs,
  conclusiveResults,
  parseClaims,
  type RequirementRegister,
  renderConformance,
  retainedProofs,
  unknownRequirementIds,
  withoutProofSummary,
} from "./conformance.ts";
import { loadTestResults } from "./results.ts";

const page = projectPath("test", "conformance.md");

const { check } = new Command("conformance")
  .description(
    "The state of every row of the register, from the last results of every test file. Files that did not run keep theirs.",
  )
  .option("--check", "write nothing; say what is not up to date, fail where the page claims what no test proves", false)
  .parse()
  .opts<{ check: boolean }>();

const register = JSON.parse(readFileSync(projectPath("test", "register.json"), "utf8")) as RequirementRegister;
const tests = conclusiveResults(loadTestResults());
const ran = new Set(tests.map(({ file }) => file));
const isOver = (file: string): boolean => ran.has(file) || !existsSync(projectPath(file));
const written = existsSync(page) ? readFileSync(page, "utf8") : "";
const current = renderConformance(register, collectProofs(tests), retainedProofs(written, isOver));

const strangers = unknownRequirementIds(register, tests);
if (strangers.length > 0) {
  console.error(`Test titles name rows that the register does not have: ${strangers.join(", ")}`);
  process.exitCode = 1;
} else if (check && withoutProofSummary(current) !== withoutProofSummary(written)) {
  const [before, after] = [parseClaims(written), parseClaims(current)];
  const overclaimed = [...before].filter((claim) => !after.has(claim)).map((claim) => `- ${claim}`);
  const unclaimed = [...after].filter((claim) => !before.has(claim)).map((claim) => `+ ${claim}`);
  console.error(
    ["test/conformance.md is not up to date; run `npm run conformance`:", ...overclaimed, ...unclaimed].join("\n"),
  );
  // A page that omits a proof is only outdated. The check fails only if the page claims something that no test proves.
  if (overclaimed.length > 0) process.exitCode = 1;
} else if (!check) {
  writeFileSync(page, current);
  console.log(
    `test/conformance.md: ${/^All .*\n.*$/m.exec(current)?.[0].replace("\n", " ") ?? ""} Test files that ran: ${ran.size}.`,
  );
} else {
  console.log("test/conformance.md is up to date.");
}
