/** The steps of a trial. They are plain data, so that a sequence can be stored, shortened and replayed. */
import { formatSettingPath, type JsonObject, type TreeEdit } from "../../../components/shared/settings/path.ts";

export const LEVEL_NAMES = ["api", "pods"] as const;
export type LevelName = (typeof LEVEL_NAMES)[number];

export type WindowState = "open" | "closed" | "none";

/** The point of a deployment at which a fault happens. If the deployment never gets there, the fault does not happen. */
export type Moment =
  | { readonly after: "question" }
  | { readonly after: "firstChange"; readonly ms: number }
  | { readonly after: "job"; readonly number: number }
  | { readonly after: "firstRestart" };

export type PodFault = { readonly kind: "deletePod" | "killPod"; readonly pod: string } | { readonly kind: "drain" };

export type Fault =
  | PodFault
  | { readonly kind: "interrupt" | "killCommand" | "killMachine" | "evictJob" | "expireJob" | "sameDeployment" }
  /** A colleague deploys the same stack from another checkout, whose stack file has these edits. */
  | { readonly kind: "otherDeployment"; readonly edits: readonly TreeEdit[] };

export interface DeployStep {
  readonly kind: "deploy";
  /**
   * - `yes` passes `--yes`, `terminal` answers the question, and `unconfirmed` does neither.
   * - `approved` passes the fingerprint of the last `approve` step.
   * - `pulumi` runs plain `pulumi up`.
   */
  readonly way: "yes" | "terminal" | "unconfirmed" | "approved" | "pulumi";
  /** The command and its arguments, without the stack's name, such as `["rotate", "ca", "--back"]`. */
  readonly words: readonly string[];
  readonly fault?: Fault & { readonly moment: Moment };
}

export type Step =
  | DeployStep
  | {
      readonly kind: "edit";
      readonly intent: "valid" | "invalid" | "harmful" | "advice";
      readonly edits: readonly TreeEdit[];
    }
  /** Restores one of the stack files that `History` keeps. */
  | { readonly kind: "revert"; readonly to: "good" | "accepted" | "previous" }
  /** A step of its own, because the days of a closed window depend on the date of the run. */
  | { readonly kind: "window"; readonly state: WindowState }
  | { readonly kind: "approve" }
  /** Runs a command that does not deploy, such as `pause` or `cancel`. */
  | { readonly kind: "command"; readonly words: readonly string[] }
  /** @property object the key of the changed object in a snapshot. It is absent if the product has advised the command. */
  | { readonly kind: "kubectl"; readonly object?: string; readonly words: readonly string[] }
  /** Follows "Keep a manual fix" in docs/restarts.md, up to the deployment. */
  | { readonly kind: "manualFix"; readonly memory: string }
  | { readonly kind: "kafkaTool"; readonly words: readonly string[] }
  | { readonly kind: "fault"; readonly fault: PodFault }
  | { readonly kind: "cronJob"; readonly name: "repair" | "drift" | "renewals" }
  /** Deploys the last good stack file, and follows the printed advice until the cluster is healthy. */
  | { readonly kind: "recover" };

export interface Start {
  readonly settings: JsonObject;
  readonly window: WindowState;
  /** Whether the previous release deploys the stack first. */
  readonly isFromRelease: boolean;
}

export interface Sequence {
  readonly level: LevelName;
  readonly start: Start;
  readonly steps: readonly Step[];
}

/** A longer run consists of several sequences, because a long sequence takes too long to shorten. */
export const SEQUENCE_LENGTH = 25;

/** Returns the arguments of plain `pulumi` for the words of a deployment. */
export const toPulumiWords = (words: readonly string[]): string[] => [
  "up",
  "--yes",
  ...words.filter((word) => ["--refresh", "--suppress-outputs"].includes(word)),
];

/** The setting that the step `manualFix` changes. */
export const MANUAL_FIX_PATH = ["kafka", "resources", "limits", "memory"];

const STACK_PLACEHOLDER = "<stack>";

/** Inserts the stack's name, which is the first argument of every command. */
export const withStackName = ([command = "", ...rest]: readonly string[], stack: string): string[] => [
  command,
  stack,
  ...rest,
];

const quote = (word: string): string => (/^[\w./:=,@<>-]+$/.test(word) ? word : `'${word}'`);

const formatCommand = (words: readonly string[]): string =>
  `npx kafka-platform ${withStackName(words, STACK_PLACEHOLDER).map(quote).join(" ")}`;

const formatEdits = (edits: readonly TreeEdit[]): string =>
  edits
    .map(({ path, value }) =>
      value === undefined
        ? `remove ${formatSettingPath(path)}`
        : `set ${formatSettingPath(path)}=${JSON.stringify(value)}`,
    )
    .join(", ");

function formatMoment(moment: Moment): string {
  if (moment.after === "firstChange") return `${moment.ms} ms after its first change`;
  if (moment.after === "job") return `when its Job number ${moment.number} starts`;
  return moment.after === "question" ? "while its question is open" : "when it stops the first pod";
}

function formatFault(fault: Fault): string {
  switch (fault.kind) {
    case "deletePod":
      return `kubectl delete pod ${fault.pod}`;
    case "killPod":
      return `kubectl delete pod ${fault.pod} --force`;
    case "drain":
      return "evict all brokers and controllers, as `kubectl drain` does";
    case "interrupt":
      return "press Ctrl-C";
    case "killCommand":
      return "kill -9 the command";
    case "killMachine":
      return "kill -9 the command and all its child processes";
    case "evictJob":
      return "evict the pod of the running Job";
    case "expireJob":
      return "let the running Job reach its time limit";
    case "sameDeployment":
      return `run \`${formatCommand(["up", "--yes"])}\` a second time`;
    case "otherDeployment":
      return `deploy from another checkout in which you ${formatEdits(fault.edits)}`;
  }
}

function formatDeployment({ way, words, fault }: DeployStep): string {
  const commands = {
    yes: formatCommand([...words, "--yes"]),
    terminal: `${formatCommand(words)}   # and confirm`,
    unconfirmed: `${formatCommand(words)} </dev/null`,
    approved: formatCommand([...words, "--approved", "<fingerprint>"]),
    pulumi: `${words.includes("--now") ? "KAFKA_PLATFORM_NOW=true " : ""}pulumi ${toPulumiWords(words).join(" ")}`,
  };
  return commands[way] + (fault === undefined ? "" : `   # ${formatMoment(fault.moment)}: ${formatFault(fault)}`);
}

/** Returns a step as the command that a person would type, or as a comment that tells them what to do. */
export function formatStep(step: Step): string {
  switch (step.kind) {
    case "deploy":
      return formatDeployment(step);
    case "edit":
      return `# In the stack file, ${formatEdits(step.edits)}`;
    case "revert":
      return step.to === "previous"
        ? "# Revert the last commit of the stack file"
        : `# Restore the last ${step.to} stack file`;
    case "window":
      return step.state === "none"
        ? "# Remove the maintenance windows"
        : `# Set a maintenance window that is ${step.state}`;
    case "approve":
      return `${formatCommand(["preview", "--json"])}   # and approve its fingerprint`;
    case "command":
      return formatCommand(step.words);
    case "kubectl":
      return `kubectl ${step.words.map(quote).join(" ")}`;
    case "manualFix":
      return `# Give the brokers ${step.memory} with kubectl, delete a broker's pod, and write the value into the stack file`;
    case "kafkaTool":
      return formatCommand(["exec", "--", ...step.words]);
    case "fault":
      return step.fault.kind === "drain" ? `# Now ${formatFault(step.fault)}` : formatFault(step.fault);
    case "cronJob":
      return `# Run the CronJob of the ${step.name}`;
    case "recover":
      return "# Deploy the last good stack file, and follow the printed advice";
  }
}
