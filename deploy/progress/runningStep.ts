/** Tracks one running step: what it is doing, and whether its messages have become worth showing. */
import { findRemediesForError } from "../engine/remedies.ts";
import type { Activity, Message, Step } from "../engine/results.ts";
import { formatStepObject, kindOfStep, type StepWords } from "./stepWords.ts";

/** Warnings such as a Secret that does not exist yet clear within seconds in a healthy deployment. */
const WARNING_GRACE_MS = 45_000;
/** How long a step may report nothing new before it counts as stuck. Pods get longer, because of image pulls. */
const STALL_MS = { pods: 300_000, other: 90_000 };

export class RunningStep {
  readonly step: Step;
  readonly words: StepWords;
  readonly since: number = Date.now();
  activity: Activity = {};
  /** Providers and Jobs repeat and alternate their messages, so only a new text counts as progress. */
  readonly #seen = new Set<string>();
  #progressedAt: number = this.since;
  #lastStatus: string | undefined;
  #warning: { readonly text: string; readonly since: number } | undefined;

  constructor(step: Step, words: StepWords) {
    this.step = step;
    this.words = words;
  }

  /** Records a status message or a transient warning. */
  record({ severity, text, activity }: Message): void {
    const now = Date.now();
    if (severity !== "info") {
      this.#warning = { text, since: this.#warning?.since ?? now };
      return;
    }
    if (activity) this.activity = activity;
    else this.#lastStatus = text.split("\n")[0];
    if (this.#seen.has(text)) return;
    this.#seen.add(text);
    this.#progressedAt = now;
    this.#warning = undefined;
  }

  /**
   * Returns the cause and the remedy if the step is stuck. The text contains no times, so that the caller can print it
   * only once.
   */
  describeProblem(): string | undefined {
    const now = Date.now();
    const object = formatStepObject(this.step);
    if (this.#warning && now - this.#warning.since >= WARNING_GRACE_MS) {
      return this.#withRemedy(`${object} is not ready: ${this.#warning.text}`);
    }
    const isQuietFor = (ms: number): boolean => now - this.#progressedAt >= ms;
    const { detail = "waiting", retrying } = this.activity;
    if (retrying !== undefined && isQuietFor(WARNING_GRACE_MS)) {
      return this.#withRemedy(`${object} is still ${detail}: ${retrying}`);
    }
    if (!isQuietFor(this.words.object === undefined ? STALL_MS.other : STALL_MS.pods)) return undefined;
    // A large partition can take hours to copy, and the status line already shows how far the Job has come.
    const isRestart = this.words.podChange !== undefined;
    if (kindOfStep(this.step) === "Job" && this.activity.stage !== undefined && !isRestart) return undefined;
    const lastStatus = (isRestart ? this.activity.detail : undefined) ?? this.#lastStatus;
    const status = lastStatus === undefined ? "." : `. Its last status is: ${lastStatus}`;
    return this.#withRemedy(`${object} is taking longer than usual${status}`);
  }

  #withRemedy(cause: string): string {
    const { namespace, objectName } = this.step;
    const kind = kindOfStep(this.step).toLowerCase();
    const scope = namespace === undefined || kind === "namespace" ? "" : ` -n ${namespace}`;
    const command = kind === "job" && this.activity.detail !== undefined ? "logs job/" : `describe ${kind} `;
    const details = objectName === undefined ? [] : [`For details, run: kubectl${scope} ${command}${objectName}`];
    // The remedies are about pods. They would mistake a Secret that cert-manager has yet to write for a deleted one.
    const remedies = this.words.object === undefined ? [] : findRemediesForError(cause);
    return [cause, ...remedies, ...details].join("\n  ");
  }
}
