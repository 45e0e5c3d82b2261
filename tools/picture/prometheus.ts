/**
 * Runs Debian's Prometheus on this machine. It scrapes a platform's pods in the way that docs/monitoring.md describes
 * for a Prometheus that is not allowed to list pods.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreePorts } from "../../bench/brokers.ts";
import { prometheusRulesName } from "../../components/monitoring/alerts/objectNames.ts";
import { type Pods, pollUntil } from "../../test/support/cluster/kube.ts";
import { unpackDebianPackages } from "../../test/support/processes/debianPrograms.ts";

/** The metrics port of each app that exposes metrics. */
const METRICS_PORTS = { kafka: 7071, "kafka-controller": 7071, "kafka-exporter": 9308 } as const;

export async function startHostPrometheus(pods: Pods, namespace: string) {
  const targets = await Promise.all(
    Object.entries(METRICS_PORTS).map(async ([job, port]) =>
      (await pods.list(job)).map(({ metadata, status }) => ({
        targets: [`${status?.podIP ?? ""}:${port}`],
        labels: { job, namespace, pod: metadata?.name ?? "" },
      })),
    ),
  );
  const { data = {} } = await pods.core.readNamespacedConfigMap({ name: prometheusRulesName("kafka"), namespace });
  const config = {
    global: { scrape_interval: "5s", evaluation_interval: "5s" },
    rule_files: Object.keys(data),
    scrape_configs: [{ job_name: "kafka-platform", static_configs: targets.flat() }],
  };
  const folder = mkdtempSync(join(tmpdir(), "prometheus-"));
  // JSON is valid YAML.
  for (const [name, text] of Object.entries({ ...data, "prometheus.yml": JSON.stringify(config) }))
    writeFileSync(join(folder, name), text);
  const program = join(await unpackDebianPackages("prometheus"), "usr", "bin", "prometheus");
  const [port = 0] = await findFreePorts(1);
  const log = join(folder, "log");
  const output = openSync(log, "a");
  // The paths are explicit because Debian's build has different defaults.
  const args = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", `--web.listen-address=127.0.0.1:${port}`];
  const child = spawn(program, args, { cwd: folder, stdio: ["ignore", output, output] });
  closeSync(output);
  const url = `http://127.0.0.1:${port}`;
  const stop = async (): Promise<void> => {
    if (child.exitCode === null && child.kill()) await once(child, "exit");
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    await Promise.race([
      pollUntil("Prometheus to be ready", 60, async () => (await fetch(`${url}/-/ready`)).ok),
      once(child, "exit").then(() => {
        throw new Error(`Prometheus has ended:\n${readFileSync(log, "utf8")}`);
      }),
    ]);
  } catch (error) {
    await stop();
    throw error;
  }
  return { url, stop };
}
