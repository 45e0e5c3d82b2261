/**
 * Tests a Kafka node's start script on a real volume that is full, with each shell and tool set that images provide.
 */
import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kafkaInitScript } from "../../components/brokers/start/startScripts.ts";
import { runHostCommand } from "../../local/run.ts";
import { nodePathsUnder } from "../support/nodes/nodePaths.ts";
import { unpackDebianPackages } from "../support/processes/debianPrograms.ts";

/**
 * The script runs as the Kafka nodes' user, who cannot use the blocks that ext4 reserves for root. The mount is in a
 * private mount namespace, so it disappears when the process exits.
 */
const SCENARIO = `set -eu
truncate -s 200M volume
mkfs.ext4 -q -m 5 volume
mount -o loop volume data
chown -R 1000:1000 .
as_node() { setpriv --reuid 1000 --regid 1000 --clear-groups env "PATH=$TOOLS" HOSTNAME=kafka-0 CLUSTER_ID=x TERMINATION_LOG=why "$@"; }
fill() { as_node dd if=/dev/zero of="data/$1" bs=65536 2>/dev/null || true; }
start() { as_node $SHELL_OF_IMAGE init.sh echo "the server runs" > "$1" 2>&1; }
start first
ls data/.reserve >> first
fill one
start second
fill two
start third &
until grep -q waits third; do sleep 0.1; done
cp third waiting
rm data/one
wait $!
ls data/.reserve >> third
`;

describe("the init script on a real volume that is full", () => {
  const shells = {
    dash: () => ["dash", process.env["PATH"]],
    bash: () => ["bash --posix", process.env["PATH"]],
    BusyBox: async (root: string) => {
      const tools = join(root, "tools");
      mkdirSync(tools);
      const program = join(tools, "busybox");
      copyFileSync(join(await unpackDebianPackages("busybox-static"), "bin/busybox"), program);
      for (const tool of (await runHostCommand(program, ["--list"])).trim().split("\n"))
        if (tool !== "busybox") symlinkSync(program, join(tools, tool));
      return ["sh", tools];
    },
  };
  for (const [name, find] of Object.entries(shells))
    it(`starts once by using its reserved space, and then waits until there is free space: ${name}`, async () => {
      const root = mkdtempSync(join(tmpdir(), "full-volume-"));
      try {
        const paths = nodePathsUnder(root);
        for (const directory of Object.values(paths) as string[]) mkdirSync(directory);
        writeFileSync(join(root, "config/server.properties"), "");
        const tool =
          '#!/bin/sh\nfor d in kafka-log0 kafka-metadata; do mkdir -p data/$d; printf "cluster.id=x\\nnode.id=0\\n" > data/$d/meta.properties; done\n';
        writeFileSync(join(root, "storage.sh"), tool, { mode: 0o755 });
        const storageTool = join(root, "storage.sh");
        writeFileSync(
          join(root, "init.sh"),
          kafkaInitScript({ distribution: "apache", nodeIdBase: 0, paths, storageTool }),
        );
        const [shell = "", tools = ""] = await find(root);
        const env = { ...process.env, SHELL_OF_IMAGE: shell, TOOLS: tools };
        await runHostCommand("unshare", ["--mount", "sh", "-c", SCENARIO], { cwd: root, env, timeoutMs: 60_000 });
        const read = (file: string) => readFileSync(join(root, file), "utf8");
        assert.match(read("first"), /the server runs\ndata\/\.reserve/);
        assert.match(read("second"), /its reserve of 3 MiB is free now[^]*the server runs/);
        assert.match(read("waiting"), /waits for room: \S+\/data has 0 MiB free, expected at least 3, [^\n]*\n$/);
        assert.match(read("third"), /the server runs\ndata\/\.reserve/);
      } finally {
        rmSync(root, { recursive: true });
      }
    });
});
