import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { LOG_FORMAT_VARIABLE } from "../../../../components/shared/logs/format.ts";
import { toTextLog } from "../../../../components/shared/logs/textLog.ts";
import { splitJobLog } from "../../../../deploy/cluster/jobReport.ts";
import { projectPath } from "../../../support/paths.ts";
import { parseJsonLog } from "../../../support/processes/jsonLog.ts";

function runNode(...args: string[]) {
  const options = { cwd: projectPath(), env: { [LOG_FORMAT_VARIABLE]: "json" }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  assert.equal(stderr, "");
  return { status, stdout, events: parseJsonLog(stdout) };
}

const runProgram = (code: string) =>
  runNode(
    "--input-type=module",
    "--eval",
    `import { startJsonLogging } from "./components/shared/runtime/jsonLogging.ts";
    import { createReporter } from "./components/shared/runtime/reporter.ts";
    const out = createReporter(true, startJsonLogging("test"));
    ${code}`,
  );

describe("the platform's Node.js programs with JSON logs", () => {
  it("write one event for each message, and a report that the command line can read", () => {
    const { stdout, events } = runProgram(
      `out.line("warning: a"); out.error("b\\n  c"); out.document({ topics: ["x"] }); console.error("d");`,
    );
    assert.deepEqual(
      events.map((event) => event["log.level"]),
      ["WARN", "ERROR", "INFO", "INFO"],
    );
    assert.deepEqual(splitJobLog(toTextLog(stdout)), {
      report: { topics: ["x"] },
      lines: ["warning: a", "b", "  c", "d"],
    });
  });

  it("write the warnings of Node.js and an unhandled rejection as events", () => {
    const { status, events } = runProgram(
      `process.emitWarning("old"); setTimeout(() => Promise.reject(new Error("lost")), 10); setTimeout(() => {}, 9000);`,
    );
    const [warning, crash] = events;
    assert.deepEqual([status, warning?.["log.level"], crash?.["log.level"]], [1, "WARN", "FATAL"]);
    assert.match(crash?.["error.stack_trace"] ?? "", /^Error: lost\n +at /);
  });

  it("include the agent", () => {
    const { status, events } = runNode("agent/podMain.ts", "reconcile");
    assert.deepEqual([status, events[0]?.["log.level"], events[0]?.["log.logger"]], [64, "ERROR", "agent.reconcile"]);
  });

  it("include a sidecar that crashes at its start", () => {
    const { status, events } = runNode("components/brokers/job/sidecar/main.ts");
    assert.deepEqual([status, events[0]?.["log.logger"]], [1, "sidecar"]);
    assert.match(events[0]?.message ?? "", /GATE_SECONDS/);
  });
});
