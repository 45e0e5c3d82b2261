/** Runs a MirrorMaker worker as a local process, with the properties and connectors that a stack gives its pods. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runAgentCli } from "../../../agent/cli.ts";
import { findFreePorts } from "../../../bench/brokers.ts";
import { type ConnectorSpec, renderConnector } from "../../../components/connect/config/connector.ts";
import {
  CONNECT_REST_PORT,
  CONNECT_WORKER_PATHS,
  commonWorkerProperties,
  WORKER_LOGIN_FOLDER,
} from "../../../components/connect/config/workers.ts";
import { reconcileConnectorsCommand } from "../../../components/connect/job/index.ts";
import { ConnectRestClient } from "../../../components/connect/job/rest.ts";
import { MIRROR_MAKER_NAME, MIRROR_OFFSET_FLUSH_MS } from "../../../components/mirrorMaker/connectors.ts";
import { failbackConnectors, mirrorMakerConnectors } from "../../../components/mirrorMaker/flows.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { renderProperties } from "../../../kafka/properties.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { pollUntil } from "../cluster/kube.ts";

export interface MirrorWorker {
  /**
   * Runs one of the agent's disaster recovery commands, and passes each line to `heard` as soon as it is printed.
   * @param runCli the agent of an earlier release, if the command is not to run with the current code
   */
  dr(
    role: string,
    args?: readonly string[],
    heard?: (line: string) => void,
    runCli?: typeof runAgentCli,
  ): Promise<{ code: number; lines: string[] }>;
  pause(connector: string): Promise<void>;
  /** Returns the end of the worker's log. */
  log(): string;
  stop(): Promise<void>;
}

export interface MirrorWorkerOptions {
  /** Folder of Kafka's jars. */
  readonly libs: string;
  /** The stack's own brokers. */
  readonly brokers: string;
  /** MirrorMaker's JAAS configs, by cluster alias. The worker's own config has the key {@link WORKER_LOGIN_FOLDER}. */
  readonly jaas: Readonly<Record<string, string>>;
  /** The JAAS config with which `dr-switch` authenticates to the stack's own brokers. */
  readonly adminJaas: string;
  readonly clusters: NonNullable<SettingsInput["mirrorMaker"]>["clusters"];
}

export async function startMirrorWorker(options: MirrorWorkerOptions): Promise<MirrorWorker> {
  const { libs, brokers, jaas, adminJaas, clusters } = options;
  const folder = mkdtempSync(join(tmpdir(), "mirror-worker-"));
  const [port = 0] = await findFreePorts(1);
  const logins = join(folder, "logins");
  for (const [alias, line] of Object.entries(jaas)) {
    mkdirSync(join(logins, alias), { recursive: true });
    writeFileSync(join(logins, alias, "sasl.jaas.config"), line);
  }
  const here = (text: string): string => text.replaceAll(CONNECT_WORKER_PATHS.logins, logins);
  const own = { brokers, protocol: "SASL_PLAINTEXT", login: WORKER_LOGIN_FOLDER } as const;
  const properties = renderProperties([
    ...commonWorkerProperties(MIRROR_MAKER_NAME, own, { replicationFactor: 1, minInSyncReplicas: 1 }),
    { why: "Copies", entries: [["offset.flush.interval.ms", String(MIRROR_OFFSET_FLUSH_MS)]] },
  ])
    .replaceAll(String(CONNECT_REST_PORT), String(port))
    .replace("0.0.0.0", "127.0.0.1");
  writeFileSync(join(folder, "worker.properties"), here(properties));
  const input: SettingsInput = {
    preset: "none",
    controllers: { mode: "combined" },
    kafka: { replicas: 1 },
    security: { mode: "scram" },
    mirrorMaker: { enabled: true, alias: "here", tasks: 1, clusters },
  };
  const { settings } = loadSettings(input, { today: "2026-12-21" });
  const write = (name: string, connectors: readonly ConnectorSpec[]): string => {
    mkdirSync(join(folder, name));
    for (const one of connectors) writeFileSync(join(folder, name, `${one.name}.json`), here(renderConnector(one)));
    return join(folder, name);
  };
  const declared = write("connectors", mirrorMakerConnectors(settings, own));
  const back = write("back", failbackConnectors(settings, own));
  const client = (name: string, line: string): string => {
    const text = ["security.protocol=SASL_PLAINTEXT", "sasl.mechanism=SCRAM-SHA-512", `sasl.jaas.config=${line}`];
    writeFileSync(join(folder, name), `${text.join("\n")}\n`);
    return join(folder, name);
  };
  const looks = client("looks.properties", jaas[WORKER_LOGIN_FOLDER] ?? "");
  const changes = client("changes.properties", adminJaas);

  const log = join(folder, "log");
  const file = openSync(log, "a");
  const main = "org.apache.kafka.connect.cli.ConnectDistributed";
  const child = spawn("java", ["-Xmx256m", "-cp", join(libs, "*"), main, join(folder, "worker.properties")], {
    env: { ...process.env, POD_IP: "127.0.0.1" },
    stdio: ["ignore", file, file],
  });
  const url = `http://127.0.0.1:${port}`;
  const agent = async (
    role: string,
    args: readonly string[],
    heard: (line: string) => void = () => undefined,
    runCli = runAgentCli,
  ) => {
    const lines: string[] = [];
    const out = {
      write: (text: string) => {
        for (const line of text.trimEnd().split("\n")) {
          lines.push(line);
          heard(line);
        }
      },
    };
    const common = ["--termination-log", join(folder, "last-words"), "--brokers", brokers];
    const code = await runCli([role, ...common, ...args], {}, { out, err: out });
    return { code, lines };
  };
  const end = async (): Promise<void> => {
    if (child.exitCode === null && child.signalCode === null) {
      child.kill("SIGKILL");
      await once(child, "exit");
    }
    rmSync(folder, { recursive: true, force: true });
  };
  const order = reconcileConnectorsCommand.withInput({ connectors: declared, url }, 120_000);
  const { code, lines } = await agent(order.role, order.args);
  if (code !== 0) {
    const said = readFileSync(log, "utf8").slice(-3000);
    await end();
    throw new Error(`${lines.join("\n")}\n${said}`);
  }
  return {
    dr: (role, args = [], heard, runCli) => {
      const isChange = role === "dr-switch";
      const login = ["--client-config", isChange ? changes : looks, ...(isChange ? ["--connectors-back", back] : [])];
      return agent(role, ["--connectors", declared, "--url", url, "--here", "here", ...login, ...args], heard, runCli);
    },
    pause: async (connector) => {
      const api = new ConnectRestClient(url);
      await api.change(connector, "pause");
      await pollUntil(`${connector} pauses`, 30, async () =>
        (await api.connectors()).get(connector)?.tasks.every(({ state }) => state === "PAUSED"),
      );
    },
    log: () => readFileSync(log, "utf8").slice(-8000),
    stop: end,
  };
}
