/** Keeps every core busy, as other workloads on a crowded Kubernetes node do. */
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";

/** The loops end by themselves, in case the benchmark is killed. */
const MAX_BUSY_MS = 900_000;

export async function withBusyCores<T>(work: () => Promise<T>): Promise<T> {
  const loop = `for (const end = Date.now() + ${MAX_BUSY_MS}; Date.now() < end; );`;
  const children = Array.from({ length: availableParallelism() }, () =>
    spawn(process.execPath, ["--eval", loop], { stdio: "ignore" }),
  );
  try {
    return await work();
  } finally {
    for (const child of children) child.kill();
  }
}
