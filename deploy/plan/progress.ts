/** Formats an operation's plan and outputs as human-readable text. */
import { STATE_OUTPUT_NAMES } from "../../stacks/state/formats.ts";
import type { Outputs } from "../engine/results.ts";

export {
  formatChangeCounts,
  formatDeployEvent,
  formatOperationSummary,
  formatStepLabel,
  isComponentStep,
} from "../progress/eventText.ts";
export { formatDeployPlan, type PlanFormatOptions } from "./planText.ts";

/** Formats the outputs for the terminal, omitting the outputs that only the program reads. */
export function formatStackOutputs(outputs: Outputs): string {
  const shown = Object.entries(outputs).filter(([name]) => !STATE_OUTPUT_NAMES.includes(name));
  return JSON.stringify(Object.fromEntries(shown), null, 2);
}
