/** Implements `connections`. */
import { connections, formatClientTcpConnections } from "../cluster/connections.ts";
import { type OutputFlags, printResult } from "./output.ts";
import type { StackInput } from "./target/cluster.ts";
import { resolveEngineTarget } from "./target/engine.ts";

export async function runConnections(input: StackInput & OutputFlags): Promise<void> {
  const found = await connections(input.stack, (await resolveEngineTarget(input.stack, input)).engine);
  printResult(found, formatClientTcpConnections(found), input);
}
