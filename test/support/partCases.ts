/** Every file of test/parts/, so that a new component is in no list of the tests. */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import type { PartCases } from "./cases.ts";

const load = createRequire(import.meta.url);

export const PART_CASES: readonly PartCases[] = readdirSync(new URL("../parts", import.meta.url)).map(
  (file) => (load(`../parts/${file}`) as { cases: PartCases }).cases,
);
