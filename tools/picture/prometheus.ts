/** Debian's Prometheus on this machine, which scrapes a platform's pods as docs/monitoring.md says it for one that may not list them. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "../../bench/brokers.ts";
import { rulesName } from "../../components/monitoring/alerts/objectNames.ts";
import { unpacked } from "../../test/support/debianPrograms.ts";
import { type Pods, until } from "../../test/support/kube.ts";

/** Apps that tell something, with the port. */
const TOLD = { kafka: 7071, "kafka-controller": 7071, "kafka-exporter": 9308 } as const;

export async function startPrometheus(pods: Pods, namespace: string) {
  const targets = await Promise.all(
    Object.entries(TOLD).map(async ([job, port]) =>
      (await pods.list(job)).map(({ metadata, status }) => ({
        targets: [`${status?.podIP ?? ""}:${port}`],
        labels: { job, namespace, pod: metadata?.name ?? "" },
      })),
    ),
  );
  const { data = {} } = await pods.core.readNamespacedConfigMap({ name: rulesName("kafka"), namespace });
  const config = {
    global: { scrape_interval: "5s", evaluation_interval: "5s" },
    rule_files: Object.keys(data),
    scrape_configs: [{ job_name: "kafka-platform", static_configs: targets.flat() }],
  };
  const folder = mkdtempSync(join(tmpdir(), "prometheus-"));
  // JSON is YAML.
  for (const [name, text] of Object.entries({ ...data, "prometheus.yml": JSON.stringify(config) }))
    writeFileSync(join(folder, name), text);
  const program = join(await unpacked("prometheus"), "usr", "bin", "prometheus");
  const [port = 0] = await freePorts(1);
  const log = join(folder, "log");
  const output = openSync(log, "a");
  // Debian's has other places for its files.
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
      until("Prometheus to be ready", 60, async () => (await fetch(`${url}/-/ready`)).ok),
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
