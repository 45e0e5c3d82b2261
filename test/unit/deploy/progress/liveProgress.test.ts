/** Tests the progress output of an operation, on a terminal and in a log. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { isAboutMissingNode, reportSetupTo } from "../../../../cli/start/setupProgress.ts";
import { SKIP_AWAIT_ANNOTATION } from "../../../../components/shared/commonObjects.ts";
import type { Activity, Message, Step, UpResult } from "../../../../deploy/engine/results.ts";
import { toStep } from "../../../../deploy/engine/steps.ts";
import { openStepDurationCache } from "../../../../deploy/engine/stepTimes.ts";
import { formatDeployClosing, formatDestroyClosing } from "../../../../deploy/progress/closing.ts";
import { type ProgressOptions, startProgressDisplay } from "../../../../deploy/progress/liveProgress.ts";
import { clusterStartupSteps } from "../../../../local/cluster/up.ts";
import type { ManualChange } from "../../../../stacks/state/manualEdits/types.ts";
import { providerJobError } from "../../../support/engine/providerErrors.ts";
import { planWith } from "../../../support/plans.ts";
import { renderTerminal } from "../../../support/processes/terminalScreen.ts";

function stepOf(component: string, kind: string, name: string, objectName: string, op: Step["op"] = "create"): Step {
  const type = `kubernetes:group/v1:${kind}`;
  const urn = `urn:pulumi:dev::p::kafka:index:${component}$${type}::${name}`;
  return { op, urn, type, name, objectName, namespace: "shop", diff: [], replaceKeys: [] };
}
const BROKERS = stepOf("KafkaBrokers", "StatefulSet", "brokers-nodes", "kafka", "update");
const NODES: Step = { ...BROKERS, skipsAwait: true, pods: { before: 3, after: 3 }, diff: ["spec.template.spec"] };
const RESTART = stepOf("KafkaBrokers", "Job", "brokers-restart", "kafka-restart-brokers-1", "create-replacement");
const TOPICS = stepOf("KafkaTopics", "Job", "topics-reconcile", "kafka-topics-init-1", "create-replacement");
const ISSUER = stepOf("KafkaCertificates", "Issuer", "certificates-issuer", "kafka-ca");
const KEY_PAIR = 'ErrGetKeyPair: secrets "kafka-ca" not found';

describe("the progress display", () => {
  let folder: string;
  let stops: (() => void)[];
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "times-"));
    stops = [];
    mock.timers.enable({ apis: ["Date", "setInterval"] });
  });
  afterEach(() => {
    for (const stop of stops) stop();
    mock.timers.reset();
    rmSync(folder, { recursive: true });
  });

  const wait = (seconds: number): void => {
    for (let tick = 0; tick < 4 * seconds; tick += 1) mock.timers.tick(250);
  };
  function open(isTTY: boolean, options: ProgressOptions = {}, columns = 100) {
    let output = "";
    const write = (text: string | Uint8Array): boolean => {
      output += text.toString();
      return true;
    };
    const times = openStepDurationCache("dev", join(folder, "deep", "dev.json"));
    const display = startProgressDisplay({ isTTY, columns, write }, times, { env: {}, ...options });
    stops.push(display.stop);
    const say = ({ urn }: Step, message: Partial<Message>): void => {
      display.onEvent({ kind: "message", message: { severity: "info", text: "", urn, ...message } });
    };
    return {
      ...display,
      write,
      say,
      output: () => output,
      lines: () => renderTerminal(output).map((line) => line.replace(/^[⠀-⣿]/, "*")),
      start: (step: Step) => {
        display.onEvent({ kind: "started", step });
      },
      finish: (step: Step, seconds: number) => {
        display.onEvent({ kind: "done", step, seconds });
      },
      act: (step: Step, activity: Activity) => {
        say(step, { text: [activity.stage, activity.detail].join(), activity });
      },
    };
  }

  it("does not claim that a backup was made, because its Job also succeeds without one", () => {
    const shown = open(true);
    const backup = stepOf("KafkaBackupAhead", "Job", "backup-ahead-job", "kafka-backup-1");
    shown.start(backup);
    wait(3);
    assert.match(shown.lines().join("\n"), /Making a backup before the change/);
    shown.finish(backup, 3);
    wait(1);
    assert.doesNotMatch(shown.lines().join("\n"), /backup/);
  });

  for (const isTTY of [true, false]) {
    it(`leaves one line for each finished step of the platform ${isTTY ? "on a terminal" : "in a log"}`, () => {
      const shown = open(isTTY);
      shown.start(ISSUER);
      shown.say(ISSUER, { severity: "warning", text: KEY_PAIR, transient: true });
      shown.say(ISSUER, { text: "Has no .status.conditions", transient: true });
      wait(5);
      shown.finish(ISSUER, 5);
      shown.start(BROKERS);
      shown.say(BROKERS, { text: "Skipping await logic" });
      shown.finish(BROKERS, 51.4);
      shown.finish({ ...TOPICS, op: "delete-replaced" }, 1);
      shown.finish({ ...TOPICS, op: "replace" }, 0);
      shown.finish(TOPICS, 130);
      shown.stop();
      assert.deepEqual(shown.lines(), [
        "✓ Updated the brokers (StatefulSet kafka) in 51 s",
        "✓ Applied topics, users and configs in 2 min 10 s",
      ]);
      assert.doesNotMatch(shown.output(), /ErrGetKeyPair|conditions|await|brokers-nodes/);
      assert.equal(shown.output().includes("\u001b"), isTTY);
    });
  }

  /** Applies the brokers' StatefulSet, and starts their restart Job. */
  function startRestart(nodes: Step, isTTY = false) {
    const shown = open(isTTY);
    shown.start(nodes);
    shown.finish(nodes, 1);
    shown.start(RESTART);
    return shown;
  }

  it("reports the brokers as started or updated only when their restart Job has finished", () => {
    for (const [before, verb] of [
      [0, "Started"],
      [3, "Updated"],
    ] as const) {
      const shown = startRestart({ ...NODES, pods: { before, after: 3 } });
      shown.finish(stepOf("KafkaDrain", "Job", "drain-check", "kafka-drain-1"), 0);
      shown.finish(RESTART, 40);
      assert.deepEqual(shown.lines(), ["✓ Emptied the brokers to remove", `✓ ${verb} the brokers in 40 s`]);
    }
  });

  it("compares a rolling restart with the last rolling restart, and not with a scale-up", () => {
    startRestart(NODES).finish(RESTART, 90);
    startRestart({ ...NODES, diff: ["spec.replicas"] }).finish(RESTART, 10);
    assert.equal(startRestart(NODES, true).lines().at(-1), "* Updating the brokers (0 s, 90 s last time)");
  });

  it("shows what a stalled restart waits for, and that its Job continues after Ctrl-C", () => {
    const shown = startRestart(NODES);
    shown.act(RESTART, { stage: "Restarting kafka-2 (1 of 3)", detail: "kafka-2 is starting" });
    wait(301);
    assert.match(
      shown.output(),
      /longer than usual\. Its last status is: kafka-2 is starting\n.* logs job\/kafka-restart/,
    );
    shown.onEvent({ kind: "failed", step: RESTART, seconds: 4, stopped: true });
    assert.equal(
      shown.lines().at(-1),
      "- Stopped while updating the brokers (Job kafka-restart-brokers-1), which continues in the cluster",
    );
  });

  it("does not claim to have started a workload that has no pods", () => {
    const guard = (op: Step["op"], before: number, after: number): Step => ({
      ...stepOf("KafkaBalance", "Deployment", "balance-guard", "guard", op),
      pods: { before, after },
    });
    const shown = open(false);
    for (const step of [guard("create", 0, 0), guard("update", 1, 0), guard("update", 0, 1)]) shown.finish(step, 0);
    assert.deepEqual(shown.lines(), [
      "✓ Stopped the disk guard (Deployment guard)",
      "✓ Started the disk guard (Deployment guard)",
    ]);
  });

  it("prints no tick for a workload whose pods were not awaited", () => {
    const { urn } = stepOf("KafkaBalance", "Deployment", "balance-guard", "guard");
    const state = { inputs: { metadata: { name: "guard", annotations: SKIP_AWAIT_ANNOTATION } } };
    const metadata: unknown = { op: "update", urn, type: "kubernetes:apps/v1:Deployment", old: state, new: state };
    const shown = open(false);
    shown.finish(toStep(metadata as Parameters<typeof toStep>[0]), 4);
    assert.deepEqual(shown.lines(), ["- Updating the disk guard (Deployment guard) in the background"]);
  });

  it("distinguishes the Deployment that restarts connectors from the workers' Deployment", () => {
    const shown = open(false);
    for (const name of ["kafka-mirror-maker", "kafka-mirror-maker-restarts"])
      shown.finish(stepOf("KafkaMirrorMaker", "Deployment", name, name, "delete"), 0);
    assert.deepEqual(shown.lines(), [
      "✓ Deleted MirrorMaker 2 (Deployment kafka-mirror-maker)",
      "✓ Deleted the automatic restart of connectors (Deployment kafka-mirror-maker-restarts)",
    ]);
  });

  it("updates the running steps in place, with the time that they took last time", () => {
    open(true).finish(BROKERS, 51);
    const shown = open(true);
    for (const step of [BROKERS, TOPICS, ISSUER, { ...ISSUER, urn: "other" }]) shown.start(step);
    shown.act(BROKERS, { stage: "Restarting kafka-1 (2 of 3)" });
    wait(37);
    shown.act(BROKERS, { stage: "Restarting kafka-0 (3 of 3)" });
    shown.act(TOPICS, { stage: "Raising the replication factor", detail: "33 of 106 partitions" });
    assert.deepEqual(shown.lines(), [
      "",
      "* Restarting kafka-0 (3 of 3) (37 s, 51 s last time)",
      "* Raising the replication factor: 33 of 106 partitions (37 s)",
      "* Creating Issuer kafka-ca and 1 more (37 s)",
    ]);
  });

  it("keeps other output on the terminal, and truncates a running step instead of wrapping it", () => {
    const shown = open(true, {}, 20);
    shown.start(BROKERS);
    shown.write("^CStopping\n");
    wait(1);
    assert.deepEqual(shown.lines(), ["^CStopping", "", "* Updating the bro…"]);
  });

  it("prints each stage once in a log, and then a progress line at growing intervals", () => {
    const shown = open(true, { env: { CI: "true" } });
    shown.start(TOPICS);
    for (const moved of [0, 33]) {
      shown.act(TOPICS, { stage: "Raising the replication factor", detail: `${moved} of 106 partitions` });
    }
    wait(1000);
    assert.deepEqual(
      shown.lines().map((line) => line.replace("… Raising the replication factor: ", "")),
      [
        "0 of 106 partitions (0 s)",
        ...["15 s", "45 s", "1 min 45 s", "3 min 45 s", "8 min", "12 min", "16 min"].map(
          (time) => `33 of 106 partitions (${time})`,
        ),
      ],
    );
  });

  it("prints a provider's warning once if it lasts, with a command that shows more", () => {
    const shown = open(true);
    shown.start(ISSUER);
    for (const seconds of [40, 40]) {
      assert.doesNotMatch(shown.output(), /ErrGetKeyPair/);
      shown.say(ISSUER, { text: "Resource has condition Ready=False", transient: true });
      shown.say(ISSUER, { severity: "warning", text: KEY_PAIR, transient: true });
      wait(seconds);
    }
    shown.stop();
    assert.deepEqual(shown.lines(), [
      `Warning: Issuer kafka-ca is not ready: ${KEY_PAIR}`,
      "  For details, run: kubectl -n shop describe issuer kafka-ca",
    ]);
  });

  it("forgets a provider's warning when the step makes progress", () => {
    const shown = open(true);
    shown.start(BROKERS);
    shown.say(BROKERS, { severity: "warning", text: "FailedMount", transient: true });
    shown.act(BROKERS, { detail: "1 of 3 pods ready" });
    wait(200);
    assert.doesNotMatch(shown.output(), /Warning/);
    wait(101);
    assert.match(shown.output(), /Warning: StatefulSet kafka is taking longer than usual/);
  });

  it("shows the error that a Job keeps retrying only if it lasts", () => {
    const shown = open(true);
    shown.start(TOPICS);
    shown.act(TOPICS, { detail: "waiting for the controller", retrying: "Request timed out" });
    wait(44);
    assert.doesNotMatch(shown.output(), /timed out/);
    wait(1);
    assert.match(shown.output(), /Job kafka-topics-init-1 is still waiting for the controller: Request timed out/);
    assert.match(shown.output(), /kubectl -n shop logs job\/kafka-topics-init-1/);
  });

  it("waits for the next visible step before it prints a progress line in a log", () => {
    const shown = open(false);
    shown.start(ISSUER);
    wait(14);
    shown.finish(ISSUER, 14);
    wait(2);
    shown.start(BROKERS);
    wait(1);
    assert.deepEqual(shown.lines(), ["… Updating the brokers (0 s)"]);
  });

  it("prints the warnings of rules and about pods at once, unless the plan has shown them", () => {
    const [known, fresh] = ["[one-broker] …", "No node for pod shop/kafka-2"];
    const shown = open(false, { shownWarnings: [{ severity: "warning", text: known }] });
    for (const text of [known, fresh, fresh])
      shown.onEvent({ kind: "message", message: { severity: "warning", text } });
    assert.deepEqual(shown.lines(), [`Warning: ${fresh}`]);
  });

  it("prints the cause of a failure while other steps are still running", () => {
    const shown = open(false);
    for (const step of [BROKERS, TOPICS]) shown.start(step);
    shown.say(TOPICS, { severity: "error", text: providerJobError("refused: 1 change") });
    shown.onEvent({ kind: "failed", step: TOPICS, seconds: 4 });
    wait(3);
    assert.deepEqual(shown.lines(), [
      "✗ Failed while applying topics, users and configs (Job kafka-topics-init-1)",
      "  refused: 1 change",
    ]);
  });

  it("reports an interrupted step as stopped, not as failed", () => {
    const shown = open(false);
    for (const step of [BROKERS, TOPICS]) shown.start(step);
    shown.say(BROKERS, { severity: "error", text: "Resource operation was cancelled" });
    shown.onEvent({ kind: "failed", step: BROKERS, seconds: 4, stopped: true });
    wait(5);
    assert.deepEqual(shown.lines(), [
      "- Stopped while updating the brokers (StatefulSet kafka), which continues in the cluster",
    ]);
  });

  it("prints every resource and message if it is verbose", () => {
    const shown = open(false, { verbose: true });
    shown.start(ISSUER);
    shown.say(ISSUER, { severity: "warning", text: KEY_PAIR, transient: true });
    shown.finish(ISSUER, 1);
    assert.deepEqual(shown.lines(), [
      `  certificates-issuer: ${KEY_PAIR}`,
      "  created Issuer certificates-issuer (1.0 s)",
    ]);
  });

  it("distinguishes warnings about a Kubernetes node that is still starting from warnings about the stack", () => {
    const isHidden = (text: string): boolean =>
      isAboutMissingNode({ kind: "message", message: { severity: "warning", text } });
    assert.equal(isHidden("No node for pod shop/kafka-0: no nodes available to schedule pods."), true);
    assert.equal(isHidden("The stack has one broker."), false);
  });

  it("leaves no line for the routine start of the local cluster, but keeps builds and fallbacks", () => {
    const shown = open(false);
    const task = shown.begin("Starting the local cluster");
    const routine = ["started etcd", "waiting for kube-apiserver", "importing images: a, b", "building etcd: 10 %"];
    const kept = ["building etcd", "kind could not create a cluster: no space left"];
    const titles = clusterStartupSteps(folder).map(({ title }) => title);
    for (const line of [...titles, ...routine, ...kept]) reportSetupTo(shown, task)(line);
    wait(10);
    task.finish("Started the local cluster");
    assert.deepEqual(shown.lines(), [...kept.map((line) => `  ${line}`), "✓ Started the local cluster in 10 s"]);
  });
});

describe("the last lines of an operation", () => {
  const result = (more: Partial<UpResult>): UpResult => ({
    stack: "shop",
    operation: "up",
    changes: {},
    steps: [],
    restartPlan: [],
    topicPlan: [],
    volumePlan: [],
    isUpToDate: false,
    warnings: [],
    seconds: 545,
    outputs: { bootstrap: "kafka:9092", caCertificate: "-----BEGIN" },
    ...more,
  });

  it("give the time and the address of the brokers", () => {
    assert.equal(formatDeployClosing(result({})), "Done in 9 min. Brokers: kafka:9092");
    assert.equal(formatDeployClosing(result({ isUpToDate: true })), "Nothing to do. Brokers: kafka:9092");
  });

  it("give the command for pods that keep an undone manual change", () => {
    const closing = (keepsPods: boolean, steps: Step[]): string => {
      const change: ManualChange = {
        kind: "StatefulSet",
        name: "kafka",
        title: "StatefulSet kafka",
        path: "spec.template.spec.tolerations",
        effect: "removes",
        description: "",
        keepsPods,
      };
      return formatDeployClosing(
        result({ steps, platformPlans: [planWith({ manualChanges: [change] })] }),
        undefined,
        "--local",
      );
    };
    assert.match(closing(true, [NODES]), /StatefulSet kafka .* outdated.* restart shop --outdated --local\nDone/);
    for (const text of [closing(true, []), closing(false, [NODES])]) assert.match(text, /^Done/);
  });

  it("give the addresses of each additional listener", () => {
    const outputs = { listenerBrokers: { apps: "kafka-0:9095", office: "o0.corp.test:443" } };
    assert.deepEqual(formatDeployClosing(result({ outputs })).split("\n").slice(1), [
      "Brokers of listener apps: kafka-0:9095",
      "Brokers of listener office: o0.corp.test:443",
    ]);
  });

  it("list a kept object only if its namespace stays too", () => {
    const secret: Step = { ...stepOf("KafkaUsers", "Secret", "identity", "kafka-id", "delete"), retained: true };
    const namespace = stepOf("KafkaNamespace", "Namespace", "namespace-namespace", "shop", "delete");
    const destroyed = 'Done in 9 min. Stack "shop" is destroyed.';
    assert.equal(formatDestroyClosing(result({ steps: [secret, namespace] })), destroyed);
    assert.equal(
      formatDestroyClosing(result({ steps: [secret] })),
      `${destroyed}\nKept in the cluster: Secret kafka-id`,
    );
  });
});
