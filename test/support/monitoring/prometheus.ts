/**
 * Runs a real Prometheus, Prometheus Operator and Alertmanager outside the embedded cluster. They use the monitors and
 * rules that a stack creates.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { findFreePorts } from "../../../bench/brokers.ts";
import { buildGoBinaries } from "../../../local/build/go.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { pollUntil } from "../cluster/kube.ts";
import { ensureDebianPackages } from "../processes/programs.ts";

const NAME = "test";

export interface Prometheus {
  readonly url: string;
  /** Calls a path of the Prometheus API, such as `query?query=up`. */
  readonly ask: (path: string) => Promise<unknown>;
  /** Returns the names of the alerts that have reached Alertmanager. */
  readonly alerts: () => Promise<readonly string[]>;
  stop(): Promise<void>;
}

/** @param namespace the namespace whose monitors and rules are loaded */
export async function startPrometheus(namespace: string): Promise<Prometheus> {
  const cache = cacheFolder();
  const { kubeconfig } = embeddedClusterPaths(cache);
  const kube = (...args: string[]): string =>
    execFileSync(findKubectl(cache), ["--kubeconfig", kubeconfig, "-n", namespace, ...args], { encoding: "utf8" });
  const built = async (name: "prometheus" | "prometheus-operator", program: string): Promise<string> =>
    join(await buildGoBinaries(cache, name, console.log), program);
  const [operator, prometheus] = [
    await built("prometheus-operator", "operator"),
    await built("prometheus", "prometheus"),
  ];
  await ensureDebianPackages({ "prometheus-alertmanager": "/usr/bin/prometheus-alertmanager" });

  const folder = mkdtempSync(join(tmpdir(), "prometheus-"));
  const started: ChildProcess[] = [];
  const start = (command: string, args: readonly string[]): void => {
    started.push(spawn(command, args, { cwd: folder, env: { KUBECONFIG: kubeconfig }, stdio: "ignore" }));
  };
  const stop = async (): Promise<void> => {
    for (const child of started.reverse()) {
      if (child.exitCode !== null || !child.kill()) continue;
      await once(child, "exit");
    }
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    const [port = 0, alertPort = 0, operatorPort = 0] = await findFreePorts(3);
    const object = {
      apiVersion: "monitoring.coreos.com/v1",
      kind: "Prometheus",
      metadata: { name: NAME },
      // No pod is needed, because the test uses only the configuration that the operator generates.
      spec: {
        replicas: 0,
        serviceMonitorSelector: {},
        podMonitorSelector: {},
        ruleSelector: {},
        evaluationInterval: "5s",
      },
    };
    writeFileSync(join(folder, "object.json"), JSON.stringify(object));
    kube("apply", "-f", join(folder, "object.json"));
    const own = ["--kubelet-endpoints=false", `--web.listen-address=127.0.0.1:${operatorPort}`];
    start(operator, [`--namespaces=${namespace}`, ...own]);

    const secret = `prometheus-${NAME}`;
    const config = await pollUntil("the operator's configuration", 120, () => {
      const text = kube("get", "secret", secret, "--ignore-not-found", "-o", "jsonpath={.data.prometheus\\.yaml\\.gz}");
      const plain = text === "" ? "" : gunzipSync(Buffer.from(text, "base64")).toString();
      return Promise.resolve(plain.includes("job_name") && plain);
    });
    const files = JSON.parse(kube("get", "configmap", `${secret}-rulefiles-0`, "-o", "json")) as {
      readonly data: Readonly<Record<string, string>>;
    };
    mkdirSync(join(folder, "rules"));
    for (const [name, text] of Object.entries(files.data)) writeFileSync(join(folder, "rules", name), text);
    const file = join(folder, "prometheus.yml");
    const here = config
      .replaceAll("$(POD_NAME)", "test-0")
      .replaceAll("$(SHARD)", "0")
      .replaceAll(/\/etc\/prometheus\/rules\/[^/]*/g, join(folder, "rules"))
      // Outside a pod, service discovery needs a kubeconfig to find the API server.
      .replaceAll(/^( *)- role: .*$/gm, `$&\n$1  kubeconfig_file: ${kubeconfig}`)
      .replace(/^alerting:[^]*?(?=^\S)/m, "");
    const alerting = `alerting:\n  alertmanagers:\n  - static_configs:\n    - targets: ["127.0.0.1:${alertPort}"]\n`;
    writeFileSync(file, `${here}\n${alerting}`);
    writeFileSync(join(folder, "alertmanager.yml"), "route: { receiver: none }\nreceivers: [{ name: none }]\n");

    start("/usr/bin/prometheus-alertmanager", [
      "--config.file=alertmanager.yml",
      "--storage.path=alerts",
      `--web.listen-address=127.0.0.1:${alertPort}`,
      "--cluster.listen-address=",
    ]);
    start(prometheus, [`--config.file=${file}`, "--storage.tsdb.path=data", `--web.listen-address=127.0.0.1:${port}`]);
    const url = `http://127.0.0.1:${port}`;
    await pollUntil("Prometheus to be ready", 60, async () => {
      const [child] = started.slice(-1);
      if (child?.exitCode != null) throw new Error(`Prometheus has ended:\n${readFileSync(file, "utf8")}`);
      return (await fetch(`${url}/-/ready`).catch(() => undefined))?.ok ?? false;
    });
    const ask = async (path: string): Promise<unknown> => {
      const answer = (await (await fetch(`${url}/api/v1/${path}`)).json()) as { error?: string; data?: unknown };
      if (answer.error !== undefined) throw new Error(`${path}: ${answer.error}`);
      return answer.data;
    };
    const alerts = async (): Promise<readonly string[]> => {
      const found = (await (await fetch(`http://127.0.0.1:${alertPort}/api/v2/alerts`)).json()) as {
        labels: Record<string, string>;
      }[];
      return found.map(({ labels }) => labels["alertname"] ?? "");
    };
    return { url, ask, alerts, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
