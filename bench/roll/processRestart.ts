/** Measures Kafka's own shutdown and startup, which are the baseline of a rolling restart. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { acceptsConnections } from "../../test/support/clients/kafkaAdmin.ts";
import { type Pods, pollUntil } from "../../test/support/cluster/kube.ts";

const POLL_INTERVAL_MS = 50;

/**
 * Returns the milliseconds that a broker's process takes to exit after SIGTERM, plus the time from its restart until it
 * accepts connections.
 */
export async function timeProcessRestart(pods: Pods, name: string, port: string): Promise<number> {
  const old = await pods.mainProcess(name);
  const address = `${(await pods.get(name)).status?.podIP ?? ""}:${port}`;
  const signalTime = performance.now();
  process.kill(old, "SIGTERM");
  while (processStartMs(old) !== undefined) await sleep(POLL_INTERVAL_MS);
  const stopped = performance.now() - signalTime;
  const next = await pollUntil(`${name} is started again`, 120, async () => {
    const found = await pods.mainProcess(name);
    return found !== old && found;
  });
  while (!(await acceptsConnections(address))) await sleep(POLL_INTERVAL_MS);
  return stopped + (uptimeMs() - (processStartMs(next) ?? 0));
}

/**
 * Returns the start time of a process in milliseconds since boot, or undefined if the process is gone or is a zombie.
 */
function processStartMs(pid: number): number | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /, "")
      .split(" ");
    return fields[0] === "Z" ? undefined : Number(fields[19]) * 10;
  } catch {
    return undefined;
  }
}

const uptimeMs = (): number => Number(readFileSync("/proc/uptime", "utf8").split(" ")[0]) * 1000;
