/**
 * Carries the gate's questions from the program's process to its parent. Every deployment asks whether it is reviewed. If
 * the parent announced that instead, its message could arrive after the engine's request, and the gate would be open.
 */
import type { ChildProcess } from "node:child_process";
import type { DeploymentForecast } from "../../../stacks/forecast/gate.ts";

export type Question =
  | { readonly question: "isReviewed" }
  | { readonly question: "mayContinue"; readonly forecast: DeploymentForecast };

/** Resolves with whether the deployment may continue. */
export type DeploymentReviewer = (forecast: DeploymentForecast) => Promise<boolean>;

/** The program's process exits if its parent is gone, so it never waits forever. */
export const askParent = (question: Question): Promise<boolean> =>
  new Promise((resolve) => {
    process.once("message", (answer) => {
      resolve(answer === true);
    });
    process.send?.(question);
  });

/** @returns a function that sets the reviewer of the process's deployments */
export function answerQuestions(child: ChildProcess): (reviewer: DeploymentReviewer) => void {
  let reviewer: DeploymentReviewer | undefined;
  // If the process has died, the engine reports that.
  const answer = (value: boolean): void => void child.send(value, () => undefined);
  child.on("message", (message: Question | { readonly question?: undefined }) => {
    if (message.question === "isReviewed") answer(reviewer !== undefined);
    else if (message.question === "mayContinue") void reviewer?.(message.forecast).then(answer);
  });
  return (next) => {
    reviewer = next;
  };
}
