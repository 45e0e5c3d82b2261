/** Records which settings and kinds of step a run has reached. */
import { isDeepStrictEqual } from "node:util";
import { formatSettingPath, getAtPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import { ALL_SETTINGS } from "./generator/edits.ts";
import { FAULT_WEIGHTS, PROCEDURES, WAY_WEIGHTS } from "./generator/sequence.ts";
import { readWindowState } from "./stackFile.ts";
import { ignoresWindow, type Transition } from "./transition.ts";

const ALL_KINDS: readonly string[] = [
  ...["valid", "invalid", "harmful", "advice"].map((intent) => `edit ${intent}`),
  ...["revert", "window", "approve", "pause", "resume", "cancel", "manualFix", "kafkaTool"],
  ...["delete", "label", "annotate", "scale", "set", "rollout", "patch"].map((verb) => `kubectl ${verb}`),
  "kubectl while paused",
  ...[...Object.keys(WAY_WEIGHTS), "approved", "unattended", "--now", "in open window", "in closed window"].map(
    (way) => `deploy ${way}`,
  ),
  ...[...PROCEDURES.map((words) => words.slice(0, 2).join(" ")), "--back"],
  ...[...Object.keys(FAULT_WEIGHTS), "otherDeployment"].map((fault) => `${fault} during a deployment`),
  ...["deletePod", "killPod", "drain", "repair", "drift", "renewals"],
];

/** A deployment reaches a kind only if it is not refused, and a fault only if the fault happens. */
function listKinds({ step, deployment, before }: Transition): string[] {
  if (deployment !== undefined) {
    const { way, words, fault } = deployment.step;
    const faults = fault && deployment.hadFault ? [`${fault.kind} during a deployment`] : [];
    if (deployment.end === "refused") return way === "unconfirmed" ? ["deploy unconfirmed"] : faults;
    return [
      ...faults,
      `deploy ${way}`,
      ignoresWindow(deployment) ? "deploy --now" : `deploy in ${readWindowState(deployment.settings)} window`,
      ...(deployment.settings["unattended"] === true ? ["deploy unattended"] : []),
      ...[words[0] ?? "", words.slice(0, 2).join(" "), ...words.filter((word) => word === "--back")],
    ];
  }
  const isPaused = [...before.snapshot.keys()].some((key) => key.endsWith("/kafka-paused"));
  if (step.kind === "kubectl") return [`kubectl ${step.words[2]}`, ...(isPaused ? ["kubectl while paused"] : [])];
  if (step.kind === "edit") return [`edit ${step.intent}`];
  if (step.kind === "command") return step.words.slice(0, 1);
  return [step.kind === "fault" ? step.fault.kind : step.kind === "cronJob" ? step.name : step.kind];
}

/** Lists the names of one section on one line, or only the section if all of its settings are in the list. */
function formatSettings(paths: readonly (readonly string[])[]): string[] {
  return [...Map.groupBy(paths, ([section]) => section)].map(([section, own]) =>
    own.length === ALL_SETTINGS.filter(({ path }) => path[0] === section).length
      ? `  ${section}`
      : `  ${section}: ${own.map((path) => formatSettingPath(path.slice(1))).join(", ")}`,
  );
}

export class Coverage {
  readonly #kinds = new Set<string>();
  readonly #deployed = new Set<readonly string[]>();
  readonly #refused = new Set<readonly string[]>();
  readonly #comparisons = { made: 0, skipped: 0 };
  #previousFile: JsonObject = {};

  begin(file: JsonObject): void {
    this.#previousFile = file;
  }

  record(transition: Transition): void {
    for (const kind of listKinds(transition)) this.#kinds.add(kind);
    if (transition.deployment === undefined) return;
    const { settings, end } = transition.deployment;
    for (const { path } of ALL_SETTINGS) {
      if (isDeepStrictEqual(getAtPath(this.#previousFile, path), getAtPath(settings, path))) continue;
      (end === "refused" ? this.#refused : this.#deployed).add(path);
    }
    if (end !== "refused") this.#previousFile = settings;
  }

  countComparison(wasMade: boolean): void {
    this.#comparisons[wasMade ? "made" : "skipped"] += 1;
  }

  format(): string {
    const undeployed = ALL_SETTINGS.map(({ path }) => path).filter((path) => !this.#deployed.has(path));
    const [refused, unreached] = [true, false].map((isRefused) =>
      undeployed.filter((path) => this.#refused.has(path) === isRefused),
    );
    const { made, skipped } = this.#comparisons;
    return [
      `Kinds of step that were never reached: ${ALL_KINDS.filter((kind) => !this.#kinds.has(kind)).join(", ") || "none"}`,
      `A change of ${this.#deployed.size} of ${ALL_SETTINGS.length} settings was deployed.`,
      `Settings that changed only in refused deployments (${refused?.length}):`,
      ...formatSettings(refused ?? []),
      `Settings that were never reached (${unreached?.length}):`,
      ...formatSettings(unreached ?? []),
      `${made} finished deployments were compared with a new stack. In ${skipped} others, a change waited, or a new stack cannot have the file.`,
    ].join("\n");
  }
}
