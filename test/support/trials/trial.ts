/** One trial: a stack on a cluster, which takes steps and checks the properties after each. */
import assert from "node:assert/strict";
import { getAtPath, withEdits } from "../../../components/shared/settings/path.ts";
import type { CommandResult } from "./command.ts";
import type { Coverage } from "./coverage.ts";
import { runDeployment } from "./deployStep.ts";
import { causePodFault } from "./faults.ts";
import { staysOnMachine } from "./generator/edits.ts";
import { History } from "./history.ts";
import type { Level } from "./levels/level.ts";
import { NewStack } from "./observations/newStack.ts";
import { PodEvents } from "./observations/podEvents.ts";
import { readPlan } from "./observations/printedPlan.ts";
import { isBroker, isNode, keyOf, listKind, listNodePods } from "./observations/snapshot.ts";
import type { Project } from "./project.ts";
import { checkAccess } from "./properties/access.ts";
import { checkConvergence } from "./properties/convergence.ts";
import type { PropertyCheck, PropertyName, Violation } from "./properties/property.ts";
import { checkRecords } from "./properties/records.ts";
import { checkRefusal } from "./properties/refusal.ts";
import { checkReplicas } from "./properties/replicas.ts";
import { checkRestarts } from "./properties/restarts.ts";
import { checkStatus, listTroubles } from "./properties/status.ts";
import { recover } from "./recovery.ts";
import { settle } from "./settle.ts";
import { windowEdit } from "./stackFile.ts";
import { formatStep, MANUAL_FIX_PATH, type Start, type Step } from "./steps.ts";
import type { Effects, Observation, Transition } from "./transition.ts";

export interface TrialOptions {
  readonly level: Level;
  readonly project: Project;
  readonly coverage: Coverage;
  /** Continues after a violation. */
  readonly keepGoing: boolean;
  /** Receives a line for each step and each violation. */
  readonly report: (line: string) => void;
  /** Receives the output of each command. */
  readonly log: (text: string) => void;
}

/** `convergence` comes after the others, because it runs the repair and forgets manual changes. */
const CHECKS: readonly (readonly [PropertyName, PropertyCheck])[] = [
  ["records", checkRecords],
  ["restarts", checkRestarts],
  ["access", checkAccess],
  ["refusal", checkRefusal],
  ["replicas", checkReplicas],
  ["convergence", checkConvergence],
  ["status", checkStatus],
];

const CRON_JOBS = { repair: /^kafka-restore-objects$/, drift: /^(?!schema).*-drift$/, renewals: /^kafka-renewals$/ };

export class Trial {
  readonly level: Level;
  readonly project: Project;
  readonly coverage: Coverage;
  readonly events: PodEvents;
  readonly newStack: NewStack;
  readonly history: History;
  readonly start: Start;
  readonly log: TrialOptions["log"];
  readonly violations: Violation[] = [];
  observation: Observation = {
    snapshot: new Map(),
    kafka: { state: undefined, canWrite: undefined, lostRecords: new Map(), approvedLosses: [], topicsBelowMinIsr: [] },
  };
  readonly #options: TrialOptions;

  constructor(start: Start, options: TrialOptions) {
    this.#options = options;
    this.start = start;
    this.log = options.log;
    this.level = options.level;
    this.project = options.project;
    this.coverage = options.coverage;
    this.events = new PodEvents(this.level.api, (name) => this.level.isOwnNamespace(name));
    this.newStack = new NewStack(this.project);
    this.project.file.settings = withEdits(start.settings, [windowEdit(start.window)]);
    this.history = new History(this.project.file.settings);
  }

  get mustStop(): boolean {
    return this.violations.length > 0 && !this.#options.keepGoing;
  }

  get isPaused(): boolean {
    return listKind(this.observation.snapshot, "ConfigMap").some(({ metadata }) => metadata.name === "kafka-paused");
  }

  /** Deploys the starting stack with the release in `checkout`, which may be an earlier one. */
  async deployStart(checkout: string): Promise<void> {
    await this.project.initBackend();
    const { code, output } = await this.project.runIn(checkout, "up", "--yes");
    assert.equal(code, 0, `The starting stack could not be deployed:\n${output}`);
    this.observation = await this.#observe();
    this.history.deployed = this.observation.snapshot;
    this.history.kafka = this.observation.kafka.state;
  }

  /** Takes a step, and adds the properties that it violates to {@link violations}. */
  async run(step: Step): Promise<Effects> {
    if (this.mustStop) return {};
    if (step.kind === "recover") {
      this.#options.report(formatStep(step));
      const message = await recover(this);
      if (message !== undefined) this.#violate("recovery", message);
      return {};
    }
    const started = Date.now();
    const { result, ...effects } = await this.#act(step);
    // A colleague's deployment may have been observed during the step.
    const before = this.observation;
    this.observation = await this.#observe();
    const transition: Transition = {
      step,
      before,
      after: this.observation,
      stops: this.events.takeStops(),
      ...effects,
    };
    const { deployment } = effects;
    const { code, output } = deployment?.result ?? result ?? {};
    const outcome = [
      deployment?.end,
      code !== undefined && code !== 0 && `exit code ${code}`,
      deployment?.step.fault && !deployment.hadFault && "no fault",
    ];
    const seconds = `${Math.round((Date.now() - started) / 1000)} s`;
    this.#options.report(`${formatStep(step)}   (${[...outcome.filter(Boolean), seconds].join(", ")})`);
    if (output !== undefined) this.log(output);

    this.history.begin(transition);
    this.coverage.record(transition);
    for (const [property, check] of CHECKS) {
      const messages = await check(transition, this);
      if (messages.length > 0) this.#violate(property, messages.slice(0, 8).join("\n"));
    }
    this.history.end(transition);
    return effects;
  }

  /** Returns undefined if the stack has no such CronJob, or if the level cannot run it. */
  runCronJob(name: keyof typeof CRON_JOBS): Promise<{ readonly succeeded: boolean; readonly log: string } | undefined> {
    const cronJob = listKind(this.observation.snapshot, "CronJob").find(({ metadata }) =>
      CRON_JOBS[name].test(metadata.name),
    );
    if (cronJob === undefined || (name !== "repair" && !this.level.hasContainers)) return Promise.resolve(undefined);
    return this.level.runCronJob(cronJob, this.project);
  }

  /** Returns whether a scheduled run of the repair may undo a manual change of an object at any time. */
  mayBeRepaired(key: string): boolean {
    return this.level.hasContainers && !this.isPaused && this.history.editedObjects.has(key);
  }

  listTroubles(): string[] {
    return listTroubles(this, this.observation.snapshot);
  }

  #violate(property: PropertyName, message: string): void {
    this.violations.push({ property, message });
    this.#options.report(`VIOLATION of the property "${property}": ${message}`);
  }

  async #observe(): Promise<Observation> {
    const snapshot = await settle(this.level, this.observation.snapshot);
    this.events.keepBrokers(listNodePods(snapshot).map(({ metadata }) => metadata.name));
    return { snapshot, kafka: await this.level.observeKafka(snapshot) };
  }

  async #act(step: Exclude<Step, { kind: "recover" }>): Promise<Effects & { result?: Partial<CommandResult> }> {
    const { project, history } = this;
    switch (step.kind) {
      case "deploy":
        return runDeployment(this, step);
      case "edit":
        // Advice and stored sequences have not passed the generator's check.
        if (staysOnMachine(withEdits(project.file.settings, step.edits), this.level.hasContainers))
          project.file.edit(step.edits);
        else this.#options.report("The following edit is left out, because the stack would contact another host.");
        return {};
      case "revert":
        project.file.settings = history[`${step.to}File`];
        return {};
      case "window":
        project.file.edit([windowEdit(step.state)]);
        return {};
      case "approve":
        return { result: await this.#approve() };
      case "command":
        return { result: await project.run(...step.words) };
      case "kubectl":
        return { result: await project.kubectl(...step.words) };
      case "manualFix":
        return this.#fixByHand(step.memory);
      case "kafkaTool":
        return { result: await project.run("exec", "--", ...step.words) };
      case "fault":
        return { victims: await causePodFault(this.level, step.fault) };
      case "cronJob": {
        const run = await this.runCronJob(step.name);
        return run === undefined ? {} : { result: { code: run.succeeded ? 0 : 1, output: run.log } };
      }
    }
  }

  /** A reviewer reads the text of the plan, and the pipeline keeps its fingerprint. */
  async #approve(): Promise<CommandResult> {
    const [text, json] = await Promise.all([this.project.run("preview"), this.project.run("preview", "--json")]);
    const { fingerprint } = (json.code === 0 ? JSON.parse(json.stdout) : {}) as { fingerprint?: string };
    const { settings } = this.project.file;
    this.history.approval =
      fingerprint === undefined ? undefined : { fingerprint, settings, plan: readPlan(text.stdout) };
    return text;
  }

  async #fixByHand(memory: string): Promise<Effects> {
    const sets = listKind(this.observation.snapshot, "StatefulSet").filter(isNode);
    const pods = listNodePods(this.observation.snapshot).filter(isBroker);
    const [pod] = pods;
    const set = sets.find(({ metadata }) => pod?.metadata.name === `${metadata.name}-0`);
    if (
      pod === undefined ||
      set === undefined ||
      getAtPath(this.project.file.settings, ["kafka", "pools"]) !== undefined
    )
      return {};
    const { name, namespace = "" } = set.metadata;
    await this.project.kubectl(
      "-n",
      namespace,
      "set",
      "resources",
      `statefulset/${name}`,
      "-c",
      "kafka",
      `--limits=memory=${memory}`,
    );
    this.history.noteManualFix(keyOf(set), memory);
    await settle(this.level, this.observation.snapshot);
    this.project.file.edit([{ path: MANUAL_FIX_PATH, value: memory }]);
    return { victims: await causePodFault(this.level, { kind: "deletePod", pod: pod.metadata.name }) };
  }
}
