/**
 * Lets one process at a time create or resume the kind, k3d or minikube cluster. A tool does not list a cluster while it
 * is pulling the image, so a second process would also create it, fail, and delete the first one's cluster.
 * The lock is a file with a process ID, because macOS and Windows have no `flock`.
 */
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { uptime } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { localStateFolder, type ProgressCallback } from "./cache.ts";

const POLL_INTERVAL_MS = 200;
/** The holder creates the file before it writes its ID, so a file may be empty for this long. */
const EMPTY_FILE_GRACE_MS = 5000;

const hasErrorCode = (error: unknown, code: string): boolean => (error as NodeJS.ErrnoException).code === code;

function tryLock(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (hasErrorCode(error, "EEXIST")) return false;
    throw error;
  }
}

/** Returns whether the holder has ended without releasing the lock, as it does on Ctrl-C. */
function isAbandoned(file: string): boolean {
  try {
    const ageMs = Date.now() - statSync(file).mtimeMs;
    // After a reboot, the ID can belong to an unrelated process.
    if (ageMs > uptime() * 1000) return true;
    const pid = Number(readFileSync(file, "utf8"));
    if (!(pid > 0)) return ageMs > EMPTY_FILE_GRACE_MS;
    // Signal 0 only checks that the process exists.
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return hasErrorCode(error, "ESRCH");
  }
}

export async function withContainerClusterLock<T>(progress: ProgressCallback, work: () => Promise<T>): Promise<T> {
  mkdirSync(localStateFolder(), { recursive: true, mode: 0o700 });
  const file = join(localStateFolder(), "cluster.lock");
  let hasReported = false;
  while (!tryLock(file)) {
    if (isAbandoned(file)) {
      rmSync(file, { force: true });
      continue;
    }
    if (!hasReported)
      progress(`waiting for another command that is starting the cluster; if there is none, delete ${file}`);
    hasReported = true;
    await sleep(POLL_INTERVAL_MS);
  }
  try {
    return await work();
  } finally {
    rmSync(file, { force: true });
  }
}
