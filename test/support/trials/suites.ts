/** Runs trials as mocha tests, with one test for each sequence. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { basename } from "node:path";
import { projectPath } from "../paths.ts";
import { readCase } from "./failures.ts";
import { TrialRunner } from "./runner.ts";
import type { LevelName } from "./steps.ts";

const SEQUENCE_LIMIT_MS = 2 * 3_600_000;

function assertPassed(failure: string | undefined): void {
  if (failure !== undefined) assert.fail(failure);
}

export function describeTrials(title: string, level: LevelName, seeds: readonly number[], length: number): void {
  describe(title, function () {
    this.timeout(SEQUENCE_LIMIT_MS);
    const runner = new TrialRunner();
    after(async () => {
      console.log(`\n${runner.coverage.format()}`);
      await runner.close();
    });
    for (const seed of seeds) {
      it(`violate no property in ${length} steps with the seed ${seed}`, async () => {
        assertPassed(await runner.generate(level, seed, length));
      });
    }
  });
}

/** Replays the sequences in cases/, each of which has once violated a property. */
export function describeStoredCases(title: string, level: LevelName): void {
  describe(title, function () {
    this.timeout(SEQUENCE_LIMIT_MS);
    const runner = new TrialRunner();
    after(() => runner.close());
    for (const file of globSync(projectPath("test/support/trials/cases/*.yaml")).sort()) {
      const stored = readCase(file);
      if (stored.level !== level) continue;
      it(stored.title, async () => {
        assertPassed(await runner.replay(basename(file, ".yaml"), stored));
      });
    }
  });
}
