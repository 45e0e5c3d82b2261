/** Runs the repair's program on this machine, with its own account, because an imitated cloud runs no container. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { KubeConfig, type V1ConfigMap, type V1CronJob } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../../components/repair/names.ts";
import { API_TOKEN_DIR } from "../../../kafka/paths.ts";
import type { ImitatedCloud } from "./imitatedCloud.ts";

/** Runs the CronJob's command in a mount namespace that has the token where a pod has it. */
export async function runRepairProgram(
  cloud: ImitatedCloud,
  namespace: string,
): Promise<{ succeeded: boolean; log: string }> {
  const core = `/api/v1/namespaces/${namespace}`;
  const { spec } = await cloud.api.get<V1CronJob>(`/apis/batch/v1/namespaces/${namespace}/cronjobs/${REPAIR_NAME}`);
  const { containers = [], volumes = [] } = spec.jobTemplate.spec?.template.spec ?? {};
  const { data } = await cloud.api.get<V1ConfigMap>(`${core}/configmaps/${volumes[0]?.configMap?.name}`);
  const request = await cloud.api.send("POST", `${core}/serviceaccounts/${REPAIR_NAME}/token`, { spec: {} });
  const kubeconfig = new KubeConfig();
  kubeconfig.loadFromFile(cloud.kubeconfigPath("admin"));
  const { server = "", caData = "" } = kubeconfig.getCurrentCluster() ?? {};
  const files = {
    "agent.mjs": data?.["agent.mjs"] ?? "",
    token: (JSON.parse(request) as { status: { token: string } }).status.token,
    namespace,
    "ca.crt": atob(caData),
  };
  const folder = mkdtempSync(join(tmpdir(), "repair-"));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const { hostname, port } = new URL(server);
  const env = {
    ...process.env,
    KUBERNETES_SERVICE_HOST: hostname,
    KUBERNETES_SERVICE_PORT: port,
    KAFKA_BROKERS: "kafka:9092",
  };
  const script = `mount -t tmpfs none /run && mkdir -p ${API_TOKEN_DIR} && mount --bind "$0" ${API_TOKEN_DIR} && exec "$@"`;
  const command = [process.execPath, join(folder, "agent.mjs"), ...(containers[0]?.command ?? []).slice(2)];
  const run = promisify(execFile)("unshare", ["--mount", "sh", "-c", script, folder, ...command], { env });
  const result = await run.then(
    ({ stdout }) => ({ succeeded: true, log: stdout }),
    (error: unknown) => ({ succeeded: false, log: (error as { stdout: string }).stdout }),
  );
  rmSync(folder, { recursive: true });
  return result;
}
