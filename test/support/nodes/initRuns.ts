/** Runs the init script of a Kafka node in a temporary folder, without Kafka. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brokerProperties } from "../../../components/brokers/config/serverProperties.ts";
import { type InitScriptInput, kafkaInitScript } from "../../../components/brokers/start/startScripts.ts";
import { renderProperties } from "../../../kafka/properties.ts";
import { nodePathsUnder } from "./nodePaths.ts";
import { INPUT } from "./serverInput.ts";
import { stubVolumeSize } from "./volumeSize.ts";

export const CLUSTER = "-kU3OEVBNTcwNTJENDM2Qg";

/**
 * Stands in for Kafka's StorageTool. It records its arguments, and writes a `meta.properties` into each directory that
 * has none, like the real tool.
 */
const TOOL = `#!/bin/sh
echo "$@" >> calls
[ ! -e fail ] || { echo "StorageTool says why" >&2; exit 1; }
echo "SCRAM stored key" # what the real one prints must not reach the log
for directory in data/kafka-metadata data/kafka-log0; do
  mkdir -p "$directory"
  [ -e "$directory/meta.properties" ] || printf 'version=1\\ncluster.id=%s\\nnode.id=%s\\n' "${CLUSTER}" "$(sed -n 's/^node.id=//p' rendered/server.properties)" > "$directory/meta.properties"
done
`;

interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The pod's termination message. */
  readonly why: string;
  /** The arguments of each call to the storage tool. */
  readonly calls: readonly string[];
}

/** Registers hooks that give each test a node `kafka-2` that has never run. Call it inside a `describe`. */
export function initRuns() {
  const root = join(tmpdir(), `kafka-init-${randomUUID()}`);
  const paths = nodePathsUnder(root);
  const at = (...parts: string[]) => join(root, ...parts);

  beforeEach(() => {
    for (const directory of Object.values(paths) as string[]) mkdirSync(directory, { recursive: true });
    writeFileSync(at("config/server.properties"), renderProperties(brokerProperties(INPUT)));
    writeFileSync(at("storage.sh"), TOOL, { mode: 0o755 });
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  /** @param then the command that the script executes after it has prepared the node */
  const run = (
    env: Readonly<Record<string, string>> = {},
    input: Partial<InitScriptInput> = {},
    then: readonly string[] = [],
  ): Run => {
    const tools = { storageTool: at("storage.sh"), classArchive: at("kafka.jsa") };
    writeFileSync(at("init.sh"), kafkaInitScript({ distribution: "apache", nodeIdBase: 0, paths, ...tools, ...input }));
    const variables = {
      PATH: stubVolumeSize(root),
      HOSTNAME: "kafka-2",
      CLUSTER_ID: CLUSTER,
      TERMINATION_LOG: at("why"),
    };
    const options = { cwd: root, encoding: "utf8", timeout: 120_000, env: { ...variables, ...env } } as const;
    const { status, stdout, stderr } = spawnSync("sh", ["init.sh", ...then], options);
    const read = (file: string) => (existsSync(at(file)) ? readFileSync(at(file), "utf8") : "");
    return { status, stdout, stderr, why: read("why"), calls: read("calls").trim().split("\n").filter(Boolean) };
  };
  const refused = (result: Run, why: RegExp) => {
    assert.equal(result.status, 1, result.stderr);
    assert.match(result.stderr, why);
    assert.match(result.why, why);
  };
  return { paths, at, run, refused };
}
