/** Loads every file of test/cases/, so that a new component need not be added to any list in the tests. */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { projectPath } from "../paths.ts";
import type { ComponentCases } from "./ruleCases.ts";

const load = createRequire(import.meta.url);

export const COMPONENT_CASES: readonly ComponentCases[] = readdirSync(projectPath("test/cases")).map(
  (file) => (load(projectPath("test/cases", file)) as { cases: ComponentCases }).cases,
);
