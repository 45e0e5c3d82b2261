/** A stack moves to a second API server with its state, because its stack file names a new context. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { KubernetesObject, V1StatefulSet } from "@kubernetes/client-node";
import { recoverPlatform } from "../../cli/backup/recover.ts";
import { PAUSE_CONFIG_MAP_NAME } from "../../components/repair/names.ts";
import * as deploy from "../../deploy/index.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { writeKubeconfig } from "../support/clouds/contexts.ts";
import { ImitatedCloud } from "../support/clouds/imitatedCloud.ts";
import { GUARDED_SETTINGS } from "../support/maintenance/guarded.ts";

const NAMESPACE = "kafka-moved";
const CORE = `/api/v1/namespaces/${NAMESPACE}`;
const BROKERS = `/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets/kafka`;
const KEYS = { AWS_ACCESS_KEY_ID: "id", AWS_SECRET_ACCESS_KEY: "key" };
/** The imitated pods have no logs, so the recovery cannot list the backups. */
const BACKUP = "2024-01-31T02-17-04Z-3f9a";

/** Lists the stack's objects with their versions. A Job's status may still change, so Jobs are listed by generation. */
async function listObjects({ api }: ImitatedCloud): Promise<string[]> {
  const paths = [
    ...["secrets", "configmaps", "services", "serviceaccounts"].map((kind) => `${CORE}/${kind}`),
    ...["statefulsets", "deployments"].map((kind) => `/apis/apps/v1/namespaces/${NAMESPACE}/${kind}`),
    ...["jobs", "cronjobs"].map((kind) => `/apis/batch/v1/namespaces/${NAMESPACE}/${kind}`),
  ];
  const lists = await Promise.all(paths.map((path) => api.list<KubernetesObject>(path)));
  return lists.flat().map(({ metadata }) => `${metadata?.name} ${metadata?.generation ?? metadata?.resourceVersion}`);
}

/** Connect's own login is left out, because it gets a new password when the recovery enables Connect again. */
async function readIdentity({ api }: ImitatedCloud): Promise<object> {
  const { data } = await api.get<{ data: object }>(`${CORE}/secrets/kafka-identity`);
  return { ...data, "logins-platform-connect-password": undefined };
}

const hasReadyBroker = async ({ api }: ImitatedCloud): Promise<boolean> =>
  ((await api.get<V1StatefulSet>(BROKERS)).status?.readyReplicas ?? 0) > 0;

describe("an unattended stack outside its maintenance window, whose stack file names a new context", function () {
  this.timeout(600_000);
  this.bail(true);
  let folder: string;
  let oldCloud: ImitatedCloud;
  let newCloud: ImitatedCloud;
  let stack: CloudStack;
  let options: deploy.EngineOptions;

  const recover = () =>
    recoverPlatform(stack.name, options, { yes: true, env: KEYS, backup: BACKUP, say: () => undefined });

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "new-cluster-"));
    [oldCloud, newCloud] = await Promise.all([ImitatedCloud.start(), ImitatedCloud.start()]);
    const KUBECONFIG = join(folder, "kubeconfig");
    writeKubeconfig(KUBECONFIG, { old: oldCloud.kubeconfigPath(), new: newCloud.kubeconfigPath() });
    stack = await CloudStack.open(oldCloud, "moved", {
      ...GUARDED_SETTINGS,
      preset: "none",
      environment: "dev",
      kubernetes: { context: "old" },
      kafka: { replicas: 1 },
      controllers: { mode: "combined" },
      security: { mode: "scram" },
      verify: { enabled: false },
      // The recovery deploys the stack without Connect first.
      connect: { enabled: true },
      backup: { enabled: true, endpoint: "http://s3.invalid", bucket: "backups", secret: "keys" },
    });
    options = { ...stack.options, env: { ...stack.options.env, KUBECONFIG } };
    await stack.up(options);
    stack.configure({ kubernetes: { context: "new" } });
  });
  after(async () => {
    await stack.remove().finally(() => Promise.all([oldCloud.stop(), newCloud.stop()]));
    rmSync(folder, { recursive: true });
  });

  it("is neither rebuilt nor recovered there while its brokers still run", async () => {
    const isRefused = (error: unknown) =>
      error instanceof deploy.RefusedByRuleError && /brokers still run.*stack-not-in-cluster/s.test(error.message);
    await assert.rejects(stack.up({ ...options, refresh: true }), isRefused);
    await assert.rejects(recover(), isRefused);
    assert.equal(await newCloud.api.exists(CORE), false);
  });

  it("is recovered there during a pause once its brokers are down, and leaves the old cluster alone", async () => {
    await oldCloud.api.patch(`${CORE}/pods/kafka-0/status`, {
      status: { conditions: [{ type: "Ready", status: "False" }] },
    });
    await oldCloud.waitUntil("the broker to be down", async () => !(await hasReadyBroker(oldCloud)));
    const before = await listObjects(oldCloud);
    await newCloud.createNamespace(NAMESPACE);
    await deploy.pause(stack.name, { ...options, reason: "the cluster is lost" });

    assert.equal((await recover()).outcome, "recovered");
    assert.deepEqual(await listObjects(oldCloud), before);
    assert.ok(await hasReadyBroker(newCloud));
    assert.ok(await newCloud.api.exists(`${CORE}/services/kafka-connect`));
    assert.deepEqual(await readIdentity(newCloud), await readIdentity(oldCloud));
    assert.ok(await newCloud.api.exists(`${CORE}/configmaps/${PAUSE_CONFIG_MAP_NAME}`));
  });
});
