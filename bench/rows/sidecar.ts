/**
 * Measures the memory and CPU time of the sidecar that runs next to every broker. It runs as it does in a pod,
 * including the probes.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type * as bundles from "../../agent/bundle.ts";
import { SIDECAR_CONTRACT } from "../../components/brokers/sidecarContract.ts";
import { startLocalBrokers } from "../brokers.ts";
import { type Checkout, importFromCheckout, RELEASE_NAME, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import { type BenchMeasurement, type BenchScenario, compare, formatMebibytes } from "../row.ts";
import {
  createReconcileRunner,
  ensureKafkaHome,
  SMALL_LOG_BROKER_CONFIG,
  withTemporaryFolder,
  writeTopicFiles,
} from "../tools.ts";

const PARTITIONS = 4_000;
const WARM_UP_MS = 20_000;
const WATCHED_MS = 60_000;
const PROBE_EVERY_MS = 1_000;

export const sidecarBenchmark: BenchScenario = {
  name: "sidecar",
  run: (log) => withTemporaryFolder((folder) => withBaselineRelease((release) => measure(folder, release, log))),
};

async function measure(folder: string, release: Checkout, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const agent = await createReconcileRunner(folder);
  const topics = join(folder, "topics");
  writeTopicFiles(topics, "topic-", PARTITIONS / 4, 4);
  const brokerOptions = { folder: join(folder, "broker"), libs: join(home, "libs"), heap: "1g" };
  const brokers = await startLocalBrokers({ ...brokerOptions, properties: SMALL_LOG_BROKER_CONFIG });
  try {
    await agent(topics, brokers.addresses[0] ?? "");
    const [ours, theirs] = [await watchSidecar(THIS_CHECKOUT, folder, log), await watchSidecar(release, folder, log)];
    const how =
      `The two sidecars run one after the other, each for ${(WARM_UP_MS + WATCHED_MS) / 1000} s next to the same KRaft broker with ` +
      `${PARTITIONS.toLocaleString("en")} partitions. A sidecar receives a readiness probe every ${PROBE_EVERY_MS / 1000} s. The CPU ` +
      `usage is the user and system time of the last ${WATCHED_MS / 1000} s, read from \`/proc\`.`;
    const both = (key: keyof typeof ours) => ({
      baseline: RELEASE_NAME,
      ours: [ours[key]],
      theirs: [theirs[key]],
      how,
    });
    return [
      compare({
        ...both("mebibytes"),
        what: "Peak memory (RSS) of a broker's sidecar",
        goal: 1.1,
        format: formatMebibytes,
      }),
      compare({
        ...both("cpuPercent"),
        what: "CPU usage of the sidecar while its broker is ready",
        goal: 1.25,
        format: (percent) => `${percent.toFixed(2)} % of a core`,
      }),
    ];
  } finally {
    await brokers.stop();
  }
}

async function watchSidecar(
  checkout: Checkout,
  folder: string,
  log: (line: string) => void,
): Promise<{ mebibytes: number; cpuPercent: number }> {
  const { bundleSidecar } = await importFromCheckout<typeof bundles>(checkout, "agent/bundle.ts");
  writeFileSync(join(folder, SIDECAR_CONTRACT.file), (await bundleSidecar()).code);
  const properties = join(folder, "broker", "0", "server.properties");
  const child = spawn(process.execPath, ["--max-semi-space-size=1", SIDECAR_CONTRACT.file, properties], {
    cwd: folder,
    env: { [SIDECAR_CONTRACT.gateSeconds]: "30" },
    stdio: "ignore",
  });
  const exited = once(child, "exit");
  try {
    await probe(WARM_UP_MS);
    const before = readUsage(child);
    await probe(WATCHED_MS);
    const { mebibytes, cpuMs } = readUsage(child);
    log(`${checkout.name}: ${mebibytes} MiB, ${cpuMs - before.cpuMs} ms of CPU in ${WATCHED_MS / 1000} s`);
    return { mebibytes, cpuPercent: ((cpuMs - before.cpuMs) / WATCHED_MS) * 100 };
  } finally {
    // The sidecar does not exit on SIGTERM while its broker is running.
    child.kill("SIGKILL");
    await exited;
  }
}

async function probe(milliseconds: number): Promise<void> {
  const deadline = Date.now() + milliseconds;
  let status = 0;
  while (Date.now() < deadline) {
    await sleep(PROBE_EVERY_MS);
    status = await fetch(`http://localhost:${SIDECAR_CONTRACT.port}${SIDECAR_CONTRACT.paths.ready}`).then(
      (response) => response.status,
      () => 0,
    );
  }
  if (status !== 200) throw new Error(`readiness answered ${status || "nothing"}, expected 200`);
}

/** Reads a process's peak memory and CPU time from /proc, where one tick is a hundredth of a second. */
function readUsage({ pid = 0 }: ChildProcess): { mebibytes: number; cpuMs: number } {
  const peak = /VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1];
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
    .replace(/^.*\) /, "")
    .split(" ");
  return { mebibytes: Math.round(Number(peak) / 1024), cpuMs: (Number(fields[11]) + Number(fields[12])) * 10 };
}
