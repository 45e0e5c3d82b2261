/** The step `recover`, which is also the check of the property `recovery`. */
import { isDeepStrictEqual } from "node:util";
import { readAdvice } from "./advice.ts";
import { runStatus } from "./properties/status.ts";
import type { Step } from "./steps.ts";
import type { Trial } from "./trial.ts";

const MAX_ROUNDS = 8;

/** @returns why the cluster is not healthy in the end, or undefined if it is */
export async function recover(trial: Trial): Promise<string | undefined> {
  const { project } = trial;
  await trial.run({ kind: "revert", to: "good" });
  const flags = new Set<string>();
  const followed: Step[] = [];
  let text = "";
  for (let round = 0; round < MAX_ROUNDS && !trial.mustStop; round += 1) {
    const { deployment } = await trial.run({ kind: "deploy", way: "yes", words: ["up", ...flags] });
    text = deployment?.result.output ?? "";
    if (deployment?.end === "finished") {
      const status = await runStatus(trial);
      const troubles = trial.listTroubles();
      if (status.isHealthy && troubles.length === 0) return undefined;
      text = [status.text, ...troubles].join("\n");
    }
    const advice = readAdvice(text, project.stack, project.file.settings);
    const newSteps = advice.steps.filter((step) => !followed.some((earlier) => isDeepStrictEqual(earlier, step)));
    const isRepetition = round === 0 && /run the same command again|run `up` again/i.test(text);
    if (newSteps.length === 0 && advice.flags.every((flag) => flags.has(flag)) && !isRepetition) break;
    for (const flag of advice.flags) flags.add(flag);
    for (const step of newSteps) {
      followed.push(step);
      await trial.run(step.kind === "deploy" ? { ...step, words: [...new Set([...step.words, ...flags])] } : step);
    }
  }
  return trial.mustStop
    ? undefined
    : `The advice does not lead to a healthy cluster. The last output was:\n${text.trim()}`;
}
