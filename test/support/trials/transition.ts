/** What one step did, as the properties see it. */
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import type { CommandResult } from "./command.ts";
import type { KafkaObservation } from "./levels/level.ts";
import type { PodStop } from "./observations/podEvents.ts";
import type { PrintedPlan } from "./observations/printedPlan.ts";
import type { Snapshot } from "./observations/snapshot.ts";
import type { DeployStep, Step } from "./steps.ts";

export interface Observation {
  readonly snapshot: Snapshot;
  readonly kafka: KafkaObservation;
}

export interface Deployment {
  readonly step: DeployStep;
  readonly result: CommandResult;
  /** The plan that the user saw before they confirmed it. */
  readonly plan: PrintedPlan;
  /** `refused` means that the command claims, by its exit code or its text, that it has changed nothing. */
  readonly end: "finished" | "refused" | "failed";
  /** Whether the user has confirmed the plan's losses, and not only the plan. */
  readonly confirmsLosses: boolean;
  /** The stack file when the command ended. */
  readonly settings: JsonObject;
  readonly hasEditedFile: boolean;
  /** Whether the step's fault has happened. */
  readonly hadFault: boolean;
}

export interface Effects {
  readonly deployment?: Deployment;
  /** The pods that the trial itself has stopped, with the time. */
  readonly victims?: ReadonlyMap<string, number>;
}

export interface Transition extends Effects {
  readonly step: Step;
  readonly before: Observation;
  readonly after: Observation;
  readonly stops: readonly PodStop[];
}

/** Returns whether the trial itself changes the cluster in a step, so that its effects are not the platform's. */
export const isManual = ({ kind }: Step): boolean => kind === "kubectl" || kind === "manualFix" || kind === "kafkaTool";

export const ignoresWindow = ({ step }: Deployment): boolean => step.words.includes("--now");
