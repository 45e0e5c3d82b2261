/**
 * Runs Debian's Prometheus and Alertmanager for a stack without Prometheus Operator. Prometheus loads the stack's rules
 * as soon as they exist, and scrapes its pods as they come and go. The alerts that reach Alertmanager are recorded with
 * their times.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CoreV1Api, type KubeConfig } from "@kubernetes/client-node";
import { findFreePorts } from "../../../bench/brokers.ts";
import { METRICS_PORT_NAME } from "../../../kafka/metrics.ts";
import { unpackDebianPackages } from "../processes/debianPrograms.ts";
import { ensureDebianPackages } from "../processes/programs.ts";
import { startClusterMetrics } from "./clusterMetrics.ts";

export interface FiredAlert {
  readonly alert: string;
  readonly severity: string;
  /** Milliseconds since the epoch. */
  readonly from: number;
  /** Undefined while the alert is firing. */
  until: number | undefined;
}

export interface AlertWatch {
  /** All alerts that have fired, in order. */
  readonly fired: readonly FiredAlert[];
  /** Returns whether the stack's rules are loaded and contain `text`. */
  hasRules(text?: string): boolean;
  /**
   * Returns the value of a query, or undefined if the result is empty. Rejects while Alertmanager is not responding,
   * because the absence of alerts would then prove nothing.
   */
  value(query: string): Promise<number | undefined>;
  /** Returns the names of the alerts that have been pending for more than `minutes`. */
  pending(minutes: number): Promise<string[]>;
  stop(): Promise<void>;
}

const EVERY_MS = 1_000;
const SECONDS = 10;

export async function watchAlerts(kubeconfig: KubeConfig, namespace: string): Promise<AlertWatch> {
  const core = kubeconfig.makeApiClient(CoreV1Api);
  const prometheus = join(await unpackDebianPackages("prometheus"), "usr/bin/prometheus");
  // Alertmanager must be installed, because it reads its templates from the paths of its Debian package.
  const alertmanager = "/usr/bin/prometheus-alertmanager";
  await ensureDebianPackages({ "prometheus-alertmanager": alertmanager });
  const others = await startClusterMetrics(kubeconfig, namespace);
  const folder = mkdtempSync(join(tmpdir(), "alerts-"));
  const [port = 0, alertPort = 0] = await findFreePorts(2);
  const write = (file: string, content: object | string): void => {
    const place = join(folder, file);
    // The file is replaced atomically, because Prometheus reads it as soon as it changes.
    writeFileSync(`${place}.new`, typeof content === "string" ? content : JSON.stringify(content));
    renameSync(`${place}.new`, place);
  };
  mkdirSync(join(folder, "rules"));
  write("targets.json", []);
  write("prometheus.yml", {
    global: { scrape_interval: `${SECONDS}s`, scrape_timeout: "8s", evaluation_interval: `${SECONDS}s` },
    rule_files: ["rules/*.yaml"],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [`127.0.0.1:${alertPort}`] }] }] },
    scrape_configs: [
      { job_name: "pods", file_sd_configs: [{ files: ["targets.json"] }] },
      { job_name: "cluster", honor_labels: true, static_configs: [{ targets: [others.target] }] },
    ],
  });
  write("alertmanager.yml", "route: { receiver: none }\nreceivers: [{ name: none }]\n");
  const start = (program: string, args: readonly string[]): ChildProcess =>
    spawn(program, args, { cwd: folder, env: {}, stdio: "ignore" });
  const children = [
    start(alertmanager, [
      "--config.file=alertmanager.yml",
      "--storage.path=alerts",
      `--web.listen-address=127.0.0.1:${alertPort}`,
      "--cluster.listen-address=",
    ]),
    start(prometheus, [
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=data",
      "--web.enable-lifecycle",
      `--web.listen-address=127.0.0.1:${port}`,
    ]),
  ];

  let [targets, rules] = ["[]", ""];
  /** Discovers the pods that have an address and have not terminated, as Prometheus does. */
  const findPods = async (): Promise<void> => {
    const { items } = await core.listNamespacedPod({ namespace });
    const found = items.flatMap(({ metadata, spec, status }) => {
      const ports = (spec?.containers ?? []).flatMap((container) => container.ports ?? []);
      const own = ports.find(({ name }) => name === METRICS_PORT_NAME)?.containerPort;
      const ended = ["Succeeded", "Failed"].includes(status?.phase ?? "");
      if (own === undefined || ended || !status?.podIP) return [];
      const labels = { job: metadata?.labels?.["app"] ?? "", pod: metadata?.name ?? "", namespace };
      return [{ targets: [`${status.podIP}:${own}`], labels }];
    });
    if (JSON.stringify(found) === targets) return;
    write("targets.json", found);
    targets = JSON.stringify(found);
  };
  const findRules = async (): Promise<void> => {
    const { items } = await core.listNamespacedConfigMap({ namespace });
    const text = items.map(({ data }) => data?.["kafka-rules.yaml"]).find((one) => one !== undefined) ?? "";
    if (text === "" || text === rules) return;
    write("rules/kafka.yaml", text);
    const answer = await fetch(`http://127.0.0.1:${port}/-/reload`, { method: "POST" });
    if (!answer.ok) throw new Error(`Prometheus does not take the rules: ${await answer.text()}`);
    rules = text;
  };
  const fired: FiredAlert[] = [];
  let heard = 0;
  const hear = async (): Promise<void> => {
    const answer = await fetch(`http://127.0.0.1:${alertPort}/api/v2/alerts?active=true`);
    const told = new Map<string, { alertname: string; severity: string }>();
    for (const { labels } of (await answer.json()) as { labels: { alertname: string; severity: string } }[]) {
      told.set(labels.alertname, labels);
    }
    const now = Date.now();
    heard = now;
    for (const one of fired) if (one.until === undefined && !told.has(one.alert)) one.until = now;
    for (const [alert, { severity }] of told) {
      if (!fired.some((one) => one.alert === alert && one.until === undefined)) {
        fired.push({ alert, severity, from: now, until: undefined });
      }
    }
  };
  let [stopped, turn] = [false, Promise.resolve()];
  const timer = setInterval(() => {
    turn = turn.then(async () => {
      // The API server may be slow, so failed requests are repeated in the next round.
      if (!stopped) await Promise.allSettled([findPods(), findRules(), hear()]);
    });
  }, EVERY_MS);
  return {
    fired,
    hasRules: (text = "") => rules !== "" && rules.includes(text),
    value: async (query) => {
      if (Date.now() - heard > 10 * EVERY_MS) throw new Error("Alertmanager has not answered for ten seconds");
      const answer = await fetch(`http://127.0.0.1:${port}/api/v1/query?query=${encodeURIComponent(query)}`);
      const { data } = (await answer.json()) as { data: { result: { value: [number, string] }[] } };
      const [first] = data.result;
      return first && Number(first.value[1]);
    },
    pending: async (minutes) => {
      const answer = await fetch(`http://127.0.0.1:${port}/api/v1/alerts`);
      const { data } = (await answer.json()) as {
        data: { alerts: { labels: { alertname: string }; state: string; activeAt: string }[] };
      };
      const since = Date.now() - minutes * 60_000;
      const lasting = data.alerts.filter(({ state, activeAt }) => state === "pending" && Date.parse(activeAt) < since);
      return lasting.map(({ labels }) => labels.alertname);
    },
    stop: async () => {
      stopped = true;
      clearInterval(timer);
      await turn;
      for (const child of children) {
        if (child.exitCode === null && child.kill()) await once(child, "exit");
      }
      others.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
