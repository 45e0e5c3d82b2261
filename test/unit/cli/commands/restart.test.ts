/** The `restart` command and the Job of `migrate volumes`, against an API server on loopback and a stand-in for the Pulumi CLI. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { V1PodSpec } from "@kubernetes/client-node";
import { type PodRestartInput, restartPods } from "../../../../cli/commands/restart/pods.ts";
import type { ConnectorRestartInput } from "../../../../components/connect/job/requestedRestart.ts";
import type { RestartRequestedInput } from "../../../../components/rollout/job/inputs.ts";
import { TEMPLATE_DIGEST_ANNOTATION } from "../../../../components/rollout/names.ts";
import { API_TOKEN_MOUNT, API_TOKEN_VOLUME } from "../../../../components/shared/jobs/agentPod.ts";
import { LEASE_HOLDER_ENV } from "../../../../components/shared/jobs/operationsLease.ts";
import { createVolumeReplacementClient, volumeReplacementRbacRules } from "../../../../deploy/cluster/newVolumes.ts";
import { resolveStackAccess } from "../../../../deploy/cluster/stackAccess.ts";
import { currentIsoDate } from "../../../../deploy/stackSettings.ts";
import { formatAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

const URN = "urn:pulumi:shop::kafka-platform::";
const APPS = { kafka: 3, "kafka-controller": 3 };
const CONTROLLERS = ["kafka-controller-2", "kafka-controller-1", "kafka-controller-0"];

describe("the commands that restart pods and connectors", () => {
  let folder: string;
  let file: string;
  let api: FakeJobs;
  let said: string[];
  /** What the pod of the newest Job does. */
  let agent: () => { phase?: string; exitCode?: number; lines?: string[]; report?: object };

  const engine = () => ({ configFile: file, env: { PATH: `${folder}${delimiter}${process.env["PATH"] ?? ""}` } });
  const startedPods = () => api.jobs.slice(1).map(({ spec }): unknown => spec.template.spec) as V1PodSpec[];
  const inputs = () => startedPods().map(({ containers }): unknown => JSON.parse(containers[0]?.command?.[3] ?? ""));
  const requested = () => inputs().at(-1) as RestartRequestedInput;

  function configure(change: object = {}): void {
    const base = { preset: "none", environment: "dev", kafka: { replicas: 3 }, topics: { items: { orders: {} } } };
    const controllers = { mode: "dedicated", replicas: 3 };
    const config = { ...base, controllers, kubernetes: { kubeconfig: api.kubeconfig }, ...change };
    writeFileSync(file, JSON.stringify({ config }));
  }
  function deploy(change: object = {}, state: object = {}): void {
    configure(change);
    const outputs = {
      appliedShape: formatAppliedSettings(resolveStackAccess("shop", engine()).settings),
      clusterId: "own",
    };
    const resources = [
      { urn: `${URN}pulumi:pulumi:Stack::shop`, type: "pulumi:pulumi:Stack", outputs },
      { urn: `${URN}pulumi:providers:kubernetes::kubernetes` },
      {
        urn: `${URN}kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers`,
        outputs: { metadata: { namespace: "kafka", name: "kafka", uid: "set" } },
      },
    ];
    writeFileSync(join(folder, "export.json"), JSON.stringify({ deployment: { resources, ...state } }));
  }
  function setStatefulSets(sizes: Record<string, number>, clusterId = "own", annotations: object = {}): void {
    const template = { spec: { containers: [{ name: "kafka", env: [{ name: "CLUSTER_ID", value: clusterId }] }] } };
    const sets = Object.entries(sizes).map(([name, replicas]) => ({
      metadata: { name, labels: { app: name }, annotations },
      spec: { replicas, template },
      status: { updateRevision: "new" },
    }));
    api.objects.set("statefulsets", sets);
  }
  const pods = new Map<string, { uid?: string; revision?: string; ready?: string }>();
  const nodePods = () =>
    Object.entries(APPS).flatMap(([app, replicas]) =>
      Array.from({ length: replicas }, (_, ordinal) => {
        const name = `${app}-${ordinal}`;
        const { uid = name, revision = "new", ready = "True" } = pods.get(name) ?? {};
        const metadata = { name, uid, labels: { app, "controller-revision-hash": revision } };
        return { metadata, status: { conditions: [{ type: "Ready", status: ready }] } };
      }),
    );

  function restart(input: Partial<PodRestartInput> = {}, answer = true, duringQuestion?: () => unknown) {
    api.others.splice(0, api.others.length, ...nodePods());
    const confirm = (): Promise<boolean> => {
      duringQuestion?.();
      api.others.splice(0, api.others.length, ...nodePods());
      return Promise.resolve(answer);
    };
    const dialogue = { say: (line: string) => void said.push(line), confirm };
    return restartPods({ stack: "shop", ...input }, { engine: engine(), context: "fake" }, dialogue);
  }

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-restart-"));
    file = join(folder, "Pulumi.shop.yaml");
    writeFileSync(join(folder, "pulumi"), `#!/bin/sh\nexec cat "${folder}/$2.json"\n`, { mode: 0o755 });
    writeFileSync(join(folder, "history.json"), "[]");
    api = await startFakeJobs();
    api.disturb = (call) => (/\/(serviceaccounts|roles|rolebindings)\b/.test(call) ? 200 : undefined);
    // The reconcile Job has a token and takes part in the Lease if it changes replication factors.
    const command = ["node", "agent.mjs", "reconcile"];
    const container = { name: "reconcile", command, env: LEASE_HOLDER_ENV, volumeMounts: [API_TOKEN_MOUNT] };
    const spec = { containers: [container], volumes: [API_TOKEN_VOLUME] };
    const status = { conditions: [{ type: "Complete", status: "True" }] };
    api.jobs.push({ metadata: { name: "kafka-topics-init-1", labels: {} }, spec: { template: { spec } }, status });
    agent = () => ({ report: { outcome: "restarted", restarted: ["kafka-1"] } });
    api.pod = (job) => {
      if (api.jobs.length === 1 || job !== api.jobs.at(-1)?.metadata.name) return undefined;
      const { exitCode = 0, phase = exitCode === 0 ? "Succeeded" : "Failed", lines = [], report } = agent();
      api.log = [...lines, ...(report ? [JSON.stringify(report, null, 2)] : [])].join("\n");
      return { phase, containerStatuses: [{ state: { terminated: { exitCode } } }] };
    };
    said = [];
    pods.clear();
    setStatefulSets(APPS);
    deploy();
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });

  it("restarts the deployed nodes instead of those in the stack file, with the account and the Lease", async () => {
    configure({
      kafka: { replicas: 5 },
      allowUnsafe: [{ rule: "preflight", reason: "test", until: currentIsoDate() }],
    });
    agent = () => ({ lines: ["Restarting kafka-2."], report: { outcome: "restarted", restarted: ["kafka-2"] } });
    const { report, failure } = await restart();
    assert.deepEqual([report.outcome, failure, said.at(-1)], ["restarted", undefined, "Restarting kafka-2."]);
    const names = [...CONTROLLERS, "kafka-2", "kafka-1", "kafka-0"];
    assert.deepEqual([requested().pods, requested().checks], [names.map((name) => ({ name, uid: name })), true]);
    const [pod] = startedPods();
    const variables = pod?.containers[0]?.env?.map(({ name }) => name);
    assert.deepEqual(
      [pod?.serviceAccountName, pod?.volumes?.length, variables],
      ["kafka-rollout", 1, ["JOB_NAME", "JOB_UID"]],
    );
  });

  it("skips the checks only if the deployed stack overrides them, and warns about it", async () => {
    deploy({ allowUnsafe: [{ rule: "preflight", reason: "test", until: currentIsoDate() }] });
    await restart();
    assert.equal(requested().checks, false);
    assert.match(said.join("\n"), /! The stack overrides the rule preflight/);
  });

  it("plans the outdated pods with the unready pod first, and starts nothing without a confirmation", async () => {
    assert.equal((await restart({ outdated: true })).report.outcome, "unchanged");
    pods
      .set("kafka-0", { revision: "old", ready: "False" })
      .set("kafka-2", { revision: "old" })
      .set("kafka-1", { ready: "False" });
    const { report } = await restart({ outdated: true }, false);
    assert.deepEqual([report.outcome, report["pending"], startedPods()], ["planned", ["kafka-0", "kafka-2"], []]);
    assert.match(
      said.join("\n"),
      /kafka-0 +broker +outdated +starting\nkafka-2 +broker +outdated +Ready\n[^]*while kafka-1 is starting/,
    );
  });

  for (const [what, duringQuestion, refusal] of [
    ["another pod becomes outdated", () => pods.set("kafka-2", { revision: "old" }), /also include kafka-2\./],
    ["another broker fails", () => pods.set("kafka-1", { ready: "False" }), /while kafka-1 is starting/],
    [
      "the pod template changes",
      () => Object.assign(api.objects.get("statefulsets")?.[0] ?? {}, { status: { updateRevision: "newer" } }),
      /StatefulSet kafka has a new pod template/,
    ],
    [
      "a deployment adds a broker",
      () => {
        deploy({ kafka: { replicas: 4 } });
        setStatefulSets({ ...APPS, kafka: 4 });
      },
      /has changed the stack's nodes/,
    ],
  ] as const) {
    it(`restarts nothing if ${what} during the question`, async () => {
      pods.set("kafka-0", { revision: "old" });
      await assert.rejects(restart({ outdated: true }, true, duringQuestion), refusal);
      assert.deepEqual(startedPods(), []);
    });
  }

  it("keeps to the cluster and the pod that it showed, if the context and the pod change during the question", async () => {
    await restart({ pods: ["kafka-1"] }, true, () => {
      pods.set("kafka-1", { uid: "replaced" });
      const kubeconfig = readFileSync(api.kubeconfig, "utf8");
      writeFileSync(api.kubeconfig, kubeconfig.replace('"current-context":"fake"', '"current-context":"other"'));
    });
    assert.deepEqual(requested().pods, [{ name: "kafka-1", uid: "kafka-1" }]);
  });

  it("warns about downtime and about an unfinished deployment", async () => {
    deploy({ topics: { items: { orders: {}, scratch: { replicationFactor: 1 } } } }, { pending_operations: [{}] });
    await restart({ pods: ["kafka-1"] }, false);
    assert.match(
      said.join("\n"),
      /! Topics with replication factor 1 .*: scratch\.\n! A deployment is running or did not finish/,
    );
    deploy({ kafka: { replicas: 1 } });
    setStatefulSets({ ...APPS, kafka: 1 });
    const warningsFor = async (pod: string) => (await restart({ pods: [pod] }, false)).report["warnings"];
    assert.match(String(await warningsFor("kafka-0")), /single broker/);
    assert.deepEqual(await warningsFor("kafka-controller-0"), []);
  });

  it("refuses an unknown pod, another cluster, other sizes and a stack of an earlier release", async () => {
    await assert.rejects(restart({ pods: ["kafak-1"] }), /found the pod 'kafak-1'.*Did you mean kafka-1\?/);
    setStatefulSets(APPS, "other");
    await assert.rejects(restart(), /StatefulSet kafka with cluster id other/);
    setStatefulSets({ ...APPS, kafka: 4 });
    await assert.rejects(restart(), /StatefulSet kafka: found 4 replicas, expected 3/);
    setStatefulSets(APPS);
    api.disturb = () => undefined;
    await assert.rejects(restart(), /no ServiceAccount kafka-rollout.*earlier release.*up <stack>` first/);
    assert.deepEqual(startedPods(), []);
  });

  it("tells the user to deploy first if the agent lacks the command", async () => {
    agent = () => ({ exitCode: 64, lines: ["error: unknown command 'restart'"] });
    await assert.rejects(restart(), /agent of an earlier release.*Run `up` first/);
  });

  it("needs no state for rendered manifests, but does for any other stack", async () => {
    rmSync(join(folder, "export.json"));
    await assert.rejects(restart(), /Could not read the Pulumi state/);
    setStatefulSets(APPS, "own", { [TEMPLATE_DIGEST_ANNOTATION]: "digest" });
    assert.equal((await restart()).report.outcome, "restarted");
  });

  it("prints a command for the remaining pods if the Job has lost the Lease", async () => {
    agent = () => {
      pods.set("kafka-2", { uid: "replaced" });
      api.others.splice(0, api.others.length, ...nodePods());
      return { exitCode: 1, lines: ["failed: taken over"], report: { outcome: "failed", message: "taken over" } };
    };
    const { report, failure = "" } = await restart({ pods: ["kafka-0", "kafka-1", "kafka-2"] });
    assert.deepEqual([report.outcome, report["restarted"]], ["failed", ["kafka-2"]]);
    assert.match(failure, /taken over\n[^]*run: npx kafka-platform restart shop kafka-1 kafka-0$/);
  });

  it("follows a running Job that has the selected pods, refuses other pods, and ignores a Job whose pod has ended", async () => {
    await restart({ pods: ["kafka-1"] });
    agent = () => ({ phase: "Running" });
    await assert.rejects(
      restart(),
      /already restarting kafka-1\. .*delete job -l kafka-platform\/run=kafka-manual-restart$/,
    );
    agent = () =>
      said.at(-1)?.endsWith("Following its log:") ? { report: { outcome: "restarted" } } : { phase: "Running" };
    assert.deepEqual([(await restart({ pods: ["kafka-1"] })).report.outcome, startedPods().length], ["restarted", 1]);
    agent = () => ({ report: { outcome: "restarted" } });
    await restart({ pods: ["kafka-0"] });
    assert.equal(startedPods().length, 2);
  });

  it("lets only the Job that replaces volumes take part in the Lease, and shows the lines of the restart loop", async () => {
    const { access, settings } = resolveStackAccess("shop", engine());
    const volumes = { set: "kafka", replicas: 3, votes: false, class: null, sizes: { data: "1Gi" } };
    const lines = ["Restarting kafka-2, because it gets new volumes.", "kafka-2 is Ready again after 9 s."];
    agent = () => ({ lines, report: { outcome: "done" } });
    for (const [action, usesLease] of [
      ["check", false],
      ["replace", true],
    ] as const) {
      api.jobs.splice(1);
      said = [];
      await createVolumeReplacementClient(access, settings, (line) => void said.push(line)).run({ ...volumes, action });
      const [pod] = startedPods();
      const mayUse = volumeReplacementRbacRules({ ...volumes, action }).some(({ resources }) =>
        resources?.includes("leases"),
      );
      assert.deepEqual(
        [pod?.containers[0]?.env?.length !== 0, mayUse, pod?.volumes?.length, said],
        [usesLease, usesLease, 1, lines],
      );
    }
  });

  describe("with --connector", () => {
    const found = {
      workers: { name: "kafka-connect", url: "" },
      instances: [{ task: 0, state: "FAILED", restarts: true }],
    };
    const actions = () =>
      (inputs() as ConnectorRestartInput[]).map(({ action, onlyFailed }) => `${action} ${onlyFailed}`);
    const run = (flags: string) => runCommandInProcess("restart", [file, ...flags.split(" ")]);
    const answerRestartWith = (result: object): void => {
      agent = () => ({ report: { ...found, ...(actions().length === 1 ? { outcome: "planned" } : result) } });
    };
    beforeEach(() => {
      configure({ connect: { enabled: true } });
      answerRestartWith({ outcome: "restarted" });
    });

    it("shows the plan and restarts the failed tasks, in a pod with the workers' login but no token", async () => {
      const login = {
        name: "kafka-connect-rest-login",
        secret: { secretName: "kafka-connect-rest-login", optional: true },
      };
      const { status, stdout, stderr } = await run("--connector orders --failed --yes");
      assert.deepEqual(
        [status, actions(), startedPods()[0]?.volumes],
        [0, ["plan true", "restart true"], [login]],
        stderr,
      );
      assert.match(stdout, /task 0 +FAILED +yes\n[^]*Restarted connector orders\.\n$/);
    });

    it("prints only the plan as JSON in a dry run", async () => {
      const { status, stdout } = await run("--connector orders --dry-run --yes --json");
      const { outcome } = JSON.parse(stdout) as { outcome: string };
      assert.deepEqual([status, outcome, actions()], [0, "planned", ["plan false"]]);
    });

    for (const [result, flags, code, message] of [
      [{ outcome: "unhealthy", problem: "no route" }, "--connector orders --yes", 1, /is not running: no route/],
      [{ outcome: "unknown", known: ["orders"] }, "--connector order --yes", 2, /Did you mean orders\?/],
      [{ outcome: "refused", reason: "It is stopped." }, "--connector orders --yes", 3, /It is stopped/],
      [{}, "kafka-0 --connector orders", 2, /found the pod 'kafka-0' and also --connector/],
      [{}, "--failed", 2, /--failed needs --connector/],
    ] as const)
      it(`exits with ${code} and prints ${String(message)}`, async () => {
        answerRestartWith(result);
        const { status, stderr } = await run(flags);
        assert.equal(status, code, stderr);
        assert.match(stderr, message);
      });
  });
});
