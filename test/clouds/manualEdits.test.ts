/** Tests that the plan lists what the real provider does to objects that were edited with kubectl. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { V1StatefulSet } from "@kubernetes/client-node";
import { type OperationResult, planParts } from "../../deploy/index.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";

const UNDONE = "Manual changes that are undone";
const RESTARTED_AT = "spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt";
const BROKER_RESTART = "brokers: kafka-0 to kafka-2 restart, one at a time, because of";

const section = (plan: OperationResult, title: string): readonly string[] =>
  planParts(plan).find((part) => part.title === title)?.lines ?? [];
const runsNodeJobs = ({ steps }: OperationResult): boolean =>
  steps.some(({ name }) => ["preflight-check", "brokers-restart"].includes(name));
const announcesBrokerRestart = (plan: OperationResult): boolean =>
  section(plan, "Pods").some(
    (line) => line.startsWith(BROKER_RESTART) || /^StatefulSet kafka: .*pods? restart/.test(line),
  );

describe("a stack whose objects were edited with kubectl", () => {
  let cloud: ImitatedCloud;
  let stack: CloudStack;
  async function kubectl(...args: string[]): Promise<string> {
    const target = ["--kubeconfig", cloud.kubeconfigPath(), "--namespace", stack.namespace];
    return (await promisify(execFile)(findKubectl(cacheFolder()), [...target, ...args])).stdout;
  }
  const readBrokers = (): Promise<V1StatefulSet> =>
    cloud.api.get(`/apis/apps/v1/namespaces/${stack.namespace}/statefulsets/kafka`);
  const patchTemplate = (template: object, ...flags: string[]): Promise<string> =>
    kubectl("patch", "sts/kafka", "--patch", JSON.stringify({ spec: { template } }), ...flags);
  const brokerUids = async (): Promise<string[]> =>
    (await kubectl("get", "pod", "kafka-0", "kafka-1", "kafka-2", "-o", "jsonpath={.items[*].metadata.uid}")).split(
      " ",
    );
  async function editTemplate(): Promise<void> {
    await kubectl("rollout", "restart", "sts/kafka");
    await patchTemplate({ spec: { tolerations: [{ key: "incident", operator: "Exists" }] } });
  }

  before(async () => {
    cloud = await sharedCloud();
    stack = await CloudStack.open(cloud, "edits", {
      preset: "none",
      kafka: { replicas: 3, storage: { data: "10Gi" } },
      controllers: { mode: "dedicated", replicas: 1 },
      security: { mode: "scram-tls" },
      clients: { namespaces: { "kafka-edits": {} } },
      verify: { enabled: false },
      deletionProtection: false,
    });
    await stack.up();
    await patchTemplate({ metadata: { annotations: { reloaded: "1" } } }, "--field-manager=reloader");
  });
  after(() => stack.remove());

  it("expands its volumes and undoes the edits of its template without restarting a broker", async () => {
    await editTemplate();
    const before = await brokerUids();
    stack.configure({ kafka: { storage: { data: "20Gi" } } });
    const plan = await stack.preview();
    const result = await stack.up();
    assert.deepEqual(await brokerUids(), before);
    assert.ok(result.steps.some(({ name, type }) => name.startsWith("volumes-") && type.endsWith(":Job")));
    assert.deepEqual([runsNodeJobs(result), announcesBrokerRestart(plan)], [false, false]);
    assert.doesNotMatch(await kubectl("get", "sts/kafka", "-o", "yaml"), /restartedAt|incident/);
  });

  it("lists each field that a refreshing deployment undoes, and restarts no broker for them", async () => {
    await editTemplate();
    await patchTemplate({ spec: { terminationGracePeriodSeconds: 999 } });
    await kubectl("set", "env", "sts/kafka", "--containers=kafka", "LOG_DIR-");
    await kubectl("rollout", "restart", "deploy/kafka-disk-guard");
    await kubectl("scale", "deploy/kafka-disk-guard", "--replicas=2");
    await kubectl("annotate", "service/kafka-0", "role/kafka-rollout", "note=1");
    await kubectl("label", "--overwrite", "role/kafka-rollout", "app=other");
    const before = await brokerUids();
    assert.equal((await stack.preview()).isUpToDate, true);

    const plan = await stack.preview({ refresh: true });
    assert.deepEqual(section(plan, UNDONE).toSorted(), [
      "Deployment kafka-disk-guard: the deployment overwrites spec.replicas",
      `Deployment kafka-disk-guard: the deployment removes ${RESTARTED_AT}`,
      "Role kafka-rollout: the deployment overwrites metadata.labels.app",
      "Role kafka-rollout: the deployment removes metadata.annotations.note",
      "StatefulSet kafka: the deployment overwrites spec.template.spec.terminationGracePeriodSeconds",
      `StatefulSet kafka: the deployment removes ${RESTARTED_AT}`,
      "StatefulSet kafka: the deployment removes spec.template.spec.tolerations",
      "StatefulSet kafka: the deployment restores spec.template.spec.containers[name=kafka].env[name=LOG_DIR]",
    ]);
    assert.equal(announcesBrokerRestart(plan), false);
    assert.deepEqual(
      section(plan, "Pods").filter((line) => line.startsWith("Deployment ")),
      [
        "Deployment kafka-disk-guard: 1 pod restarts because of a manual change that is undone; 1 pod is removed (2 → 1)",
      ],
    );

    assert.equal(runsNodeJobs(await stack.up({ refresh: true })), false);
    assert.deepEqual(await brokerUids(), before);
    const updated = await kubectl("get", "sts/kafka", "deploy/kafka-disk-guard", "role/kafka-rollout", "-o", "yaml");
    assert.doesNotMatch(updated, /restartedAt|incident|note:|Seconds: 999/);
    assert.equal((await readBrokers()).spec?.template.metadata?.annotations?.["reloaded"], "1");

    const next = await stack.preview();
    assert.deepEqual([next.steps, next.isUpToDate], [[], true]);
    assert.deepEqual(
      next.warnings.flatMap(({ text }) => /(?<=\[changed-by-hand\] ).*?, \S+/.exec(text)?.[0] ?? []),
      ["Service kafka-0, metadata.annotations.note"],
    );
  });

  it("expands its volumes with a refresh while a broker is down, and restarts no other broker", async () => {
    await kubectl("rollout", "restart", "sts/kafka");
    const before = await brokerUids();
    const setReady = (status: string): Promise<string> =>
      kubectl(
        "patch",
        "pod/kafka-0",
        "--subresource=status",
        "--patch",
        JSON.stringify({ status: { conditions: [{ type: "Ready", status }] } }),
      );
    await setReady("False");
    stack.configure({ kafka: { storage: { data: "30Gi" } } });
    const result = await stack.up({ refresh: true }).finally(() => setReady("True"));
    assert.deepEqual([await brokerUids(), runsNodeJobs(result)], [before, false]);
    assert.deepEqual((await stack.preview()).steps, []);
  });

  it("announces no restart if a setting updates the StatefulSet without changing its pod template", async () => {
    await kubectl("rollout", "restart", "sts/kafka");
    await kubectl("annotate", "--all", "certificates", "note=1");
    stack.configure({ deletionProtection: true });
    const plan = await stack.preview();
    assert.deepEqual(section(plan, UNDONE), [`StatefulSet kafka: the deployment removes ${RESTARTED_AT}`]);
    assert.deepEqual([runsNodeJobs(plan), announcesBrokerRestart(plan)], [false, false]);
    assert.ok(plan.warnings.some(({ text }) => text.includes("added metadata.annotations.note to Certificate")));
    assert.deepEqual(
      plan.steps.filter(({ name }) => name === "brokers-nodes").map(({ op }) => op),
      ["update"],
    );
  });

  it("replaces every broker once a setting changes the pod template", async () => {
    const before = await brokerUids();
    stack.configure({ kafka: { terminationGrace: "200s" } });
    assert.equal(announcesBrokerRestart(await stack.preview()), true);
    assert.equal(runsNodeJobs(await stack.up()), true);
    assert.deepEqual(
      (await brokerUids()).filter((uid) => before.includes(uid)),
      [],
    );
  });

  it("lists a scale to zero and a removed label, and waits for the brokers that return", async () => {
    await kubectl("scale", "sts/kafka", "deploy/kafka-disk-guard", "--replicas=0");
    await kubectl("label", "role/kafka-rollout", "app.kubernetes.io/part-of-");
    const plan = await stack.preview();
    assert.deepEqual(
      section(plan, UNDONE)
        .filter((line) => !line.endsWith("annotations.note"))
        .toSorted(),
      [
        "Deployment kafka-disk-guard: the deployment overwrites spec.replicas",
        "Role kafka-rollout: the deployment restores metadata.labels.app.kubernetes.io/part-of",
        "StatefulSet kafka: the deployment overwrites spec.replicas",
      ],
    );
    assert.equal(runsNodeJobs(await stack.up()), true);
    const sizes = await kubectl(
      "get",
      "sts/kafka",
      "deploy/kafka-disk-guard",
      "-o",
      "jsonpath={.items[*].spec.replicas}",
    );
    assert.equal(sizes, "3 1");
  });

  it("recreates a deleted client ConfigMap in one deployment without --refresh", async () => {
    const readData = (): Promise<string> => kubectl("get", "configmap/kafka-client", "-o", "jsonpath={.data}");
    const before = await readData();
    await kubectl("delete", "configmap/kafka-client");
    const plan = await stack.preview();
    assert.deepEqual(section(plan, "Manual changes that are undone"), [
      "ConfigMap kafka-client in namespace kafka-edits: the deployment recreates this missing object",
    ]);
    await stack.up({ plan });
    assert.equal(await readData(), before);
  });
});
