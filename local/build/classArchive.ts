/**
 * Builds the archive of Kafka's classes that the official image includes (KIP-975), which halves a server's startup
 * time. The JVM that will read the archive must also write it, so a server is started only for this purpose and writes
 * the archive when it exits.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runHostCommand } from "../run.ts";
import type { ImageLayerFolder } from "./archive.ts";

/** The script that produces the archive. It runs in the image's root file system, in a separate network namespace. */
export const CLASS_ARCHIVE_SCRIPT = `set -eu
archive=$1
cd /tmp
cat > server.properties << 'END'
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
log.dirs=/tmp/data
END
export KAFKA_HEAP_OPTS=-Xmx256m EXTRA_ARGS= LOG_DIR=/tmp
# The archive contains no compiled code, so the optimising compiler would only cost time.
export KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseG1GC -XX:TieredStopAtLevel=1"
/opt/kafka/bin/kafka-storage.sh format -t AAAAAAAAAAAAAAAAAAAAAQ -c server.properties
export KAFKA_JVM_PERFORMANCE_OPTS="$KAFKA_JVM_PERFORMANCE_OPTS -XX:ArchiveClassesAtExit=$archive"
/opt/kafka/bin/kafka-server-start.sh server.properties > server.log 2>&1 &
for _ in $(seq 1200); do
  grep -q 'Kafka Server started' server.log && break
  kill -0 $! || break
  sleep 0.25
done
kill $! || true
wait $! || true
cat server.log
grep -q 'Kafka Server started' server.log
[ -s "$archive" ]
`;

/**
 * Adds /opt/kafka/kafka.jsa to an image's root file system.
 * @param root the folder with the layer's content, including the Kafka installation
 * @param base the underlying layer, which contains the JVM
 * @param env the image's environment variables, each as `NAME=value`
 */
export async function addJvmClassArchive(
  root: string,
  base: ImageLayerFolder,
  env: readonly string[],
  log: string,
): Promise<void> {
  const mergedRoot = mkdtempSync(join(dirname(root), "whole-"));
  const archive = "/opt/kafka/kafka.jsa";
  await runHostCommand("tar", ["-C", mergedRoot, "-xf", join(base, "layer.tar")], { log });
  // Zero the jars' timestamps as they will be in the layer, because the JVM checks them against the archive.
  await runHostCommand("sh", ["-c", 'tar -C "$0" --mtime=@0 -cf - . | tar -C "$1" -xf -', root, mergedRoot], { log });
  for (const folder of ["proc", "dev", "tmp"]) mkdirSync(join(mergedRoot, folder), { recursive: true });
  writeFileSync(join(mergedRoot, "train.sh"), CLASS_ARCHIVE_SCRIPT);
  const chrootScript =
    'ip link set lo up; mount -t proc proc "$0/proc"; mount --bind /dev "$0/dev"; exec chroot "$0" /bin/env -i "$@"';
  const namespaces = ["--net", "--mount", "--pid", "--fork", "--kill-child"];
  const command = [...env, "/bin/sh", "/train.sh", archive];
  await runHostCommand("unshare", [...namespaces, "sh", "-ec", chrootScript, mergedRoot, ...command], { log });
  await runHostCommand("cp", [join(mergedRoot, archive), join(root, archive)], { log });
  rmSync(mergedRoot, { recursive: true });
}
