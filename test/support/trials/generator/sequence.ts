/**
 * Generates the steps of a trial. Steps come in short groups that people typically take together, such as an edit and
 * its deployment. Each seed weights the groups differently, so that some sequences combine the same few features often.
 */
import { isDeepStrictEqual } from "node:util";
import { getAtPath, listLeafValues, type TreeEdit } from "../../../../components/shared/settings/path.ts";
import { listRefusedPaths, readAdvice } from "../advice.ts";
import { isBroker, listNodePods } from "../observations/snapshot.ts";
import { readWindowState } from "../stackFile.ts";
import type { DeployStep, Fault, Moment, PodFault, Step } from "../steps.ts";
import type { Deployment, Effects } from "../transition.ts";
import type { Trial } from "../trial.ts";
import { EditGenerator } from "./edits.ts";
import { generateKafkaToolStep, generateKubectlStep } from "./manualChanges.ts";
import type { Random } from "./random.ts";
import { UNATTENDED, USERS } from "./start.ts";

type Steps = Generator<Step, void, Effects>;

export const PROCEDURES: readonly (readonly string[])[] = [
  ["upgrade"],
  ["rotate", "ca"],
  ["rotate", "client-ca"],
  ["rotate", "passwords"],
  ["rotate", `user/${USERS[0]}`],
  ["migrate", "security", "--to", "scram"],
  ["migrate", "kraft"],
  ["migrate", "quorum"],
  ["migrate", "controllers"],
];
export const WAY_WEIGHTS = { yes: 10, terminal: 6, pulumi: 5, unconfirmed: 1 };
export const FAULT_WEIGHTS = {
  interrupt: 2,
  killCommand: 1,
  killMachine: 2,
  evictJob: 2,
  expireJob: 5,
  sameDeployment: 1,
  deletePod: 1,
  killPod: 2,
  drain: 1,
};
const GROUP_WEIGHTS = {
  change: 10,
  approval: 3,
  procedure: 4,
  window: 2,
  unattended: 1,
  revert: 2,
  kubectl: 5,
  manualFix: 1,
  kafkaTool: 3,
  podFault: 2,
  cronJob: 1,
  pause: 1,
};

/** A sequence changes about this many of the schema's settings in turn. */
const SETTINGS_PER_SEQUENCE = 17;

export class SequenceGenerator {
  readonly #random: Random;
  readonly #trial: Trial;
  readonly #edits: EditGenerator;
  readonly #faultRate: number;
  readonly #procedures: readonly (readonly string[])[];
  readonly #begunProcedures = new Set<readonly string[]>();

  constructor(random: Random, trial: Trial, seed: number) {
    this.#random = random;
    this.#trial = trial;
    this.#edits = new EditGenerator(random, trial.level.hasContainers, Math.floor(seed / 2) * SETTINGS_PER_SEQUENCE);
    this.#faultRate = random.pick([0.2, 0.4, 0.7]);
    this.#procedures = random.shuffle(PROCEDURES.filter((words) => this.#canBegin(words))).slice(0, 2);
  }

  /** Never ends. The caller passes the effects of each step to `next`. */
  *steps(): Steps {
    const random = this.#random;
    const entries = Object.entries(GROUP_WEIGHTS).map(([name, weight]) => [
      name,
      weight * (name === "change" ? 1 : random.pick([0, 1, 1, 3])),
    ]);
    const weights = Object.fromEntries(entries) as typeof GROUP_WEIGHTS;
    for (;;) yield* this.#group(random.weighted(weights));
  }

  get #file() {
    return this.#trial.project.file.settings;
  }

  #canBegin([command, name]: readonly string[]): boolean {
    const isOlder = String(getAtPath(this.#file, ["kafka", "version"])).startsWith("3.");
    const hasZooKeeper = getAtPath(this.#file, ["coordination", "mode"]) === "zookeeper";
    if (name === "client-ca") return getAtPath(this.#file, ["listeners", "additional"]) !== undefined;
    if (name === "kraft") return hasZooKeeper;
    if (command === "upgrade" || name === "quorum") return isOlder && !hasZooKeeper;
    return name !== "controllers" || (!isOlder && getAtPath(this.#file, ["controllers", "mode"]) === "combined");
  }

  *#group(name: keyof typeof GROUP_WEIGHTS): Steps {
    const random = this.#random;
    const { level, observation, isPaused } = this.#trial;
    switch (name) {
      case "change":
        yield* this.#edit();
        if (random.chance(0.25)) yield* this.#edit();
        if (random.chance(0.9)) yield* this.#deploy(["up"]);
        return;
      case "approval":
        yield* this.#edit();
        yield { kind: "approve" };
        if (random.chance(0.5))
          yield* random.chance(0.6) ? this.#edit() : this.#group(random.pick(["change", "kubectl", "podFault"]));
        if (this.#trial.history.approval !== undefined) yield* this.#deploy(["up"], "approved");
        return;
      case "procedure": {
        const words = random.pick(this.#procedures);
        const goesBack = this.#begunProcedures.has(words) && random.chance(0.3);
        this.#begunProcedures.add(words);
        yield* this.#deploy(goesBack ? [...words, "--back"] : words);
        return;
      }
      case "window":
        yield {
          kind: "window",
          state: readWindowState(this.#file) === "closed" ? random.pick(["open", "open", "none"]) : "closed",
        };
        if (random.chance(0.6)) yield* this.#deploy(["up"]);
        return;
      case "unattended": {
        const edits = listLeafValues(UNATTENDED).map(([path, value]) => ({ path, value }));
        yield {
          kind: "edit",
          intent: "valid",
          edits: this.#file["unattended"] === true ? [{ path: ["unattended"] }] : edits,
        };
        return;
      }
      case "revert":
        yield* this.#group("change");
        yield { kind: "revert", to: "previous" };
        yield* this.#deploy(["up"]);
        return;
      case "kubectl": {
        if (!isPaused && random.chance(0.25)) yield* this.#group("pause");
        const step = generateKubectlStep(random, observation.snapshot);
        if (step !== undefined) yield step;
        if (random.chance(0.3)) yield { kind: "cronJob", name: "repair" };
        else if (random.chance(0.5)) yield* this.#group("change");
        return;
      }
      case "manualFix":
        yield { kind: "manualFix", memory: `${random.integer(11, 15)}00Mi` };
        yield* this.#deploy(["up"]);
        return;
      case "kafkaTool":
        if (!level.hasContainers) return;
        yield generateKafkaToolStep(random);
        if (random.chance(0.4)) yield { kind: "cronJob", name: "drift" };
        return;
      case "podFault":
        yield { kind: "fault", fault: this.#podFault(random.pick(["deletePod", "killPod", "drain"])) };
        return;
      case "cronJob":
        yield { kind: "cronJob", name: level.hasContainers ? random.pick(["repair", "drift", "renewals"]) : "repair" };
        return;
      case "pause":
        yield { kind: "command", words: isPaused ? ["resume"] : ["pause", "--reason", "incident"] };
    }
  }

  *#edit(): Steps {
    const kind = this.#random.weighted({ common: 10, next: 9, invalid: 1, harmful: 1 });
    const generate = {
      common: () => [
        ...this.#edits.common(this.#file),
        ...(this.#random.chance(0.4) ? this.#edits.common(this.#file) : []),
      ],
      next: () => this.#edits.next(this.#file, 7),
      invalid: () => this.#edits.invalid(this.#file),
      harmful: () => this.#edits.harmful(),
    };
    const edits: TreeEdit[] = generate[kind]();
    if (edits.length > 0)
      yield { kind: "edit", intent: kind === "invalid" || kind === "harmful" ? kind : "valid", edits };
  }

  *#deploy(command: readonly string[], fixedWay?: DeployStep["way"]): Steps {
    const random = this.#random;
    const { isPaused } = this.#trial;
    const way = fixedWay ?? random.weighted({ ...WAY_WEIGHTS, ...(command[0] !== "up" && { pulumi: 0 }) });
    const flags = {
      "--allow-data-loss": way === "yes" || way === "approved" ? 0.6 : 0,
      "--now": readWindowState(this.#file) === "closed" ? 0.2 : 0,
      "--refresh": command[0] === "up" && way !== "approved" ? 0.12 : 0,
      "--while-paused": isPaused && way !== "pulumi" ? 0.5 : 0,
    };
    const words = [
      ...command,
      ...Object.entries(flags).flatMap(([flag, probability]) => (random.chance(probability) ? flag : [])),
    ];
    const fault = this.#fault(way, command);
    const { deployment } = yield { kind: "deploy", way, words, ...(fault && { fault }) };
    if (deployment !== undefined && deployment.end !== "finished") yield* this.#react(deployment);
  }

  /** Users often, but not always, deal with a failure or a refusal before they do something else. */
  *#react({ step, end, hadFault, result }: Deployment): Steps {
    const random = this.#random;
    const { project, history } = this.#trial;
    if (hadFault && (step.fault?.kind === "killCommand" || step.fault?.kind === "killMachine")) {
      if (random.chance(0.85)) yield { kind: "command", words: ["cancel", "--yes"] };
      return;
    }
    if (end === "failed") {
      if (random.chance(hadFault ? 0.15 : 0.6)) yield { kind: "recover" };
      return;
    }
    const advice = readAdvice(result.output, project.stack, this.#file);
    const withdrawals = listRefusedPaths(result.output)
      .map((path) => ({ path, value: getAtPath(history.acceptedFile, path) }))
      .filter(({ path, value }) => !isDeepStrictEqual(value, getAtPath(this.#file, path)));
    const reaction = random.weighted({
      follow: advice.steps.length + advice.flags.length > 0 ? 8 : 0,
      withdraw: withdrawals.length > 0 ? 8 : 0,
      revert: step.words[0] === "up" ? 5 : 0,
      ignore: result.code === 3 || step.way === "pulumi" ? 1 : 8,
    });
    if (reaction === "revert") yield { kind: "revert", to: "accepted" };
    if (reaction === "revert" || reaction === "ignore") return;
    if (reaction === "withdraw") yield { kind: "edit", intent: "valid", edits: withdrawals };
    else for (const advised of advice.steps) yield advised;
    const words = reaction === "follow" ? [...new Set([...step.words, ...advice.flags])] : step.words;
    const again = yield { kind: "deploy", way: "yes", words };
    if (again.deployment?.end === "refused") yield { kind: "revert", to: "accepted" };
  }

  #fault(way: DeployStep["way"], [command]: readonly string[]): DeployStep["fault"] {
    const random = this.#random;
    if (way === "terminal" && random.chance(0.5))
      return {
        kind: "otherDeployment",
        edits: this.#edits.common(this.#trial.history.acceptedFile),
        moment: { after: "question" },
      };
    if (way === "unconfirmed" || !random.chance(this.#faultRate)) return undefined;
    const kind = random.weighted({
      ...FAULT_WEIGHTS,
      ...((command !== "up" || way !== "yes") && { sameDeployment: 0 }),
    });
    const moments: readonly Moment[] = [
      { after: "job", number: random.pick([1, 1, 1, 2]) },
      ...(readWindowState(this.#file) === "closed" ? [] : [{ after: "firstRestart" } as const]),
      ...(kind.endsWith("Job") ? [] : [{ after: "firstChange", ms: random.integer(0, 20) * 100 } as const]),
    ];
    const fault: Fault =
      kind === "deletePod" || kind === "killPod" || kind === "drain" ? this.#podFault(kind) : { kind };
    return { ...fault, moment: random.pick([...moments, ...moments.slice(0, 1)]) };
  }

  #podFault(kind: PodFault["kind"]): PodFault {
    const pods = listNodePods(this.#trial.observation.snapshot);
    const candidates = this.#random.chance(0.8) ? pods.filter(isBroker) : pods;
    return kind === "drain" || candidates.length === 0
      ? { kind: "drain" }
      : { kind, pod: this.#random.pick(candidates).metadata.name };
  }
}
