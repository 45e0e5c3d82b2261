/** Runs generated and stored sequences, each on a new stack, and shortens a sequence that violates a property. */
import assert from "node:assert/strict";
import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { inspect } from "node:util";
import * as fc from "fast-check";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { ensurePulumiEngine } from "../../../local/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { checkOutRelease, RELEASES, type ReleasedProgram } from "../engine/released.ts";
import { projectPath } from "../paths.ts";
import { Coverage } from "./coverage.ts";
import { formatFailure, type TrialResult, writeCase } from "./failures.ts";
import { Random } from "./generator/random.ts";
import { SequenceGenerator } from "./generator/sequence.ts";
import { generateStart } from "./generator/start.ts";
import { startApiLevel } from "./levels/apiLevel.ts";
import { startPodLevel } from "./levels/podLevel.ts";
import { Project } from "./project.ts";
import type { LevelName, Sequence, Start, Step } from "./steps.ts";
import type { Effects } from "./transition.ts";
import { Trial } from "./trial.ts";

export interface RunnerOptions {
  /** Tests this released commit instead of the checkout. */
  readonly release?: string | undefined;
  /** Continues a sequence after a violation. */
  readonly keepGoing?: boolean | undefined;
  /** The time for shortening a failing sequence. By default, it is not shortened. */
  readonly shrinkMinutes?: number;
}

type TakeSteps = (trial: Trial, take: (step: Step) => Promise<Effects>) => Promise<void>;

const PREVIOUS_RELEASE = RELEASES.at(-1);
const RESULTS_FOLDER = projectPath("dist", "trials");

export class TrialRunner {
  readonly coverage = new Coverage();
  readonly #options: RunnerOptions;
  readonly #releases = new Map<string, Promise<ReleasedProgram>>();
  #logFile = "";

  constructor(options: RunnerOptions = {}) {
    this.#options = options;
  }

  /**
   * Generates and takes `length` steps, of which the last is a recovery.
   * @returns a report for people if a property is violated
   */
  async generate(level: LevelName, seed: number, length: number): Promise<string | undefined> {
    const random = await Random.fromSeed(seed);
    const takeSteps: TakeSteps = async (trial, take) => {
      const steps = new SequenceGenerator(random, trial, seed).steps();
      let effects: Effects = {};
      for (let count = 1; count < length && !trial.mustStop; count += 1) {
        const { value } = steps.next(effects);
        if (value !== undefined) effects = await take(value);
      }
      await take({ kind: "recover" });
    };
    return this.#runAndReport(`${level}-seed-${seed}`, () =>
      this.#runTrial(level, generateStart(random, seed), takeSteps),
    );
  }

  /** Like {@link generate}, for the steps of a stored sequence. */
  replay(name: string, sequence: Sequence): Promise<string | undefined> {
    return this.#runAndReport(name, () => this.#replay(sequence));
  }

  async close(): Promise<void> {
    for (const release of this.#releases.values()) (await release).remove();
  }

  async #runAndReport(name: string, run: () => Promise<TrialResult>): Promise<string | undefined> {
    const [logFile = "", caseFile = ""] = ["log", "yaml"].map((type) =>
      relative(".", `${RESULTS_FOLDER}/${name}.${type}`),
    );
    mkdirSync(RESULTS_FOLDER, { recursive: true });
    writeFileSync(logFile, "");
    this.#logFile = logFile;
    console.log(`\n== ${name}, with the commands' output in ${logFile}`);
    const result = await run();
    if (result.violations.length === 0 && result.error === undefined) return undefined;
    // The user may not want to wait for the shorter sequence.
    writeCase(caseFile, result);
    const shortest = await this.#shrink(result);
    writeCase(caseFile, shortest);
    return `${name} failed:\n${formatFailure(shortest)}\n\nTo replay and shorten it, run: npm run test:trials -- --replay ${caseFile}`;
  }

  #replay({ level, start, steps }: Sequence): Promise<TrialResult> {
    return this.#runTrial(level, start, async (_trial, take) => {
      for (const step of steps) await take(step);
    });
  }

  /** Leaves out steps for as long as the same property is violated, and returns the shortest sequence found in time. */
  async #shrink(failure: TrialResult): Promise<TrialResult> {
    const { shrinkMinutes = 0, keepGoing } = this.#options;
    if (shrinkMinutes === 0 || keepGoing || failure.violations.length === 0) return failure;
    const deadline = Date.now() + shrinkMinutes * 60_000;
    const steps = [...failure.sequence.steps];
    const tried = new Set<string>();
    let shortest = failure;
    const holds = async (part: Step[]): Promise<boolean> => {
      if (part.length === steps.length) return false;
      const id = part.map((step) => steps.indexOf(step)).join();
      if (Date.now() > deadline || part.at(-1) !== steps.at(-1) || tried.has(id)) return true;
      tried.add(id);
      console.log(`\nTrying ${part.length} of the ${steps.length} steps.`);
      const result = await this.#replay({ ...failure.sequence, steps: part });
      if (result.violations[0]?.property !== failure.violations[0]?.property) return true;
      shortest = result;
      return false;
    };
    // The first example is known to fail, so fast-check always reports a failure once it has finished shrinking.
    await assert.rejects(fc.assert(fc.property(fc.subarray(steps), holds), { examples: [[steps]], numRuns: 1 }));
    return shortest;
  }

  async #checkout(commit: string | undefined): Promise<string> {
    if (commit === undefined) return PROJECT_ROOT;
    const release = this.#releases.get(commit) ?? checkOutRelease(commit);
    this.#releases.set(commit, release);
    return (await release).folder;
  }

  async #runTrial(levelName: LevelName, start: Start, takeSteps: TakeSteps): Promise<TrialResult> {
    const { release, keepGoing = false } = this.#options;
    const log = (text: string): void => {
      appendFileSync(this.#logFile, `${text}\n`);
    };
    const report = (line: string): void => {
      console.log(`  ${line}`);
      log(`\n>>> ${new Date().toISOString()} ${line}`);
    };
    const { env: engineEnv } = await ensurePulumiEngine({ progress: console.log });
    const [checkout, first] = [
      await this.#checkout(release),
      await this.#checkout(start.isFromRelease ? PREVIOUS_RELEASE : release),
    ];
    const level = await (levelName === "api" ? startApiLevel() : startPodLevel());
    const project = new Project({
      checkout,
      engineEnv,
      kubeconfig: level.kubeconfig,
      limitSeconds: level.patienceSeconds.command,
    });
    const trial = new Trial(start, { level, project, coverage: this.coverage, keepGoing, report, log });
    const steps: Step[] = [];
    const run = async (): Promise<void> => {
      this.coverage.begin(project.file.settings);
      const deployStart = () => trial.deployStart(first);
      await (first === checkout ? deployStart() : level.deployRelease(deployStart));
      await takeSteps(trial, (step) => {
        if (!trial.mustStop) steps.push(step);
        return trial.run(step);
      });
    };
    try {
      await (release === undefined ? run() : level.deployRelease(run));
    } catch (error) {
      report(`The trial could not continue: ${getErrorMessage(error)}`);
      return { sequence: { level: levelName, start, steps }, violations: trial.violations, error: inspect(error) };
    } finally {
      project.remove();
      await level.close();
    }
    return { sequence: { level: levelName, start, steps }, violations: trial.violations };
  }
}
