import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { formatLogEvent } from "../../../../components/shared/logs/events.ts";
import { EVENT_PIPE_VARIABLE, withLogWrapper } from "../../../../components/shared/logs/wrapper.ts";
import { describeOnLinux } from "../../../support/linuxOnly.ts";
import { parseJsonLog } from "../../../support/processes/jsonLog.ts";

const wrapperArguments = (script: string): string[] => withLogWrapper(["sh", "-c", script], "json").slice(1);

function run(script: string, text = "") {
  const env = { PATH: process.env["PATH"], TZ: "JST-9", TEXT: text };
  const { status, stdout, stderr } = spawnSync("bash", wrapperArguments(script), { env, encoding: "utf8" });
  return { status, stdout, stderr, events: parseJsonLog(stderr) };
}
const print = (...lines: string[]) => run('printf %s "$TEXT"', lines.join("\n")).events;

/** Sets `parents` to the wrapper's children except for the program, and `copiers` to their children. */
const FIND_COPIERS = `sleep 0.2
children() { for id; do grep -ls "^PPid:.$id$" /proc/[0-9]*/status | cut -d/ -f3; done; }
for id in $(children $PPID); do [ $id = $$ ] || parents="$parents $id"; done
copiers=$(children $parents)`;
/** The wrapper closes its own output after it has set its signal handlers, which can be later than the program's start. */
const WAIT_FOR_HANDLERS = `until [ "$(readlink /proc/$PPID/fd/1)" = /dev/null ]; do sleep 0.01; done`;
const LOG_AGAIN = `sleep 0.1; echo again; echo {} > "$${EVENT_PIPE_VARIABLE}"`;

describeOnLinux("the wrapper for JSON logs", () => {
  it("turns both streams into events in UTC, and keeps the exit code", () => {
    const { status, stdout, stderr, events } = run("echo ready; echo 'warning: low'; echo 'refused: no' >&2; exit 3");
    assert.deepEqual([status, stdout], [3, ""]);
    assert.deepEqual(
      events.map((event) => `${event["log.level"]} ${event.message}`),
      ["INFO ready", "WARN warning: low", "ERROR refused: no"],
    );
    assert.ok(Math.abs(Date.parse(events[0]?.["@timestamp"] ?? "") - Date.now()) < 60_000);
    assert.equal(stderr, events.map((event) => `${formatLogEvent(event)}\n`).join(""));
  });

  it("escapes any text, including a last line without a line break", () => {
    const text = ' "quoted" \\n \\ & %s $HOME * \t ä😀 {"@timestamp":"forged"}\r';
    assert.deepEqual(
      print(text, "", "\u001b[1m\u0001").map(({ message }) => message),
      [text, "\ufffd[1m\ufffd"],
    );
  });

  it("splits a very long line without losing any of it", () => {
    const text = 'a"'.repeat(50_000);
    const parts = print(text).map(({ message }) => message);
    assert.deepEqual([parts.length, parts.join("")], [4, text]);
  });

  it("keeps a stack trace in one event, even if its lines arrive one by one", () => {
    const lines = ['Exception in thread "main" a.BadException: x', "\tat a.B.c(B.java:1)", "Caused by: a.C: y"];
    const script = `printf '%s\\n' "$TEXT" | while IFS= read -r line; do echo "$line"; sleep 0.01; done; echo next`;
    const { events } = run(script, lines.join("\n"));
    assert.deepEqual(
      events.map((event) => [event["log.level"], event.message, event["error.stack_trace"]]),
      [
        ["ERROR", lines[0], lines.join("\n")],
        ["INFO", "next", undefined],
      ],
    );
  });

  it("joins the two lines of java.util.logging", () => {
    const events = print("Jan 31, 2027 10:00:00\u202fAM io.example.Scraper collect", "SEVERE: no beans", "next");
    assert.deepEqual(
      events.map((event) => `${event["log.level"]} ${event["log.logger"]} ${event.message}`),
      ["ERROR io.example.Scraper SEVERE: no beans", "INFO console next"],
    );
  });

  it("copies the pipe for finished events to standard output", () => {
    const { stdout, events } = run(`echo '{"a":1}' > "$${EVENT_PIPE_VARIABLE}"`);
    assert.deepEqual([stdout, events], ['{"a":1}\n', []]);
  });

  it("reports a missing program, and a killed program's exit code", () => {
    const missing = spawnSync("bash", withLogWrapper(["/missing"], "json").slice(1), { encoding: "utf8" });
    assert.equal(missing.status, 127);
    assert.match(parseJsonLog(missing.stderr)[0]?.message ?? "", /\/missing/);
    assert.equal(run("kill -KILL $$").status, 137);
  });

  it("does not wait for a process that the program has left behind", () => {
    const begin = Date.now();
    run("sleep 10 &");
    assert.ok(Date.now() - begin < 4_000);
  });

  for (const stop of ["TERM", "INT", "HUP"] as const)
    it(`forwards QUIT, stops the program on ${stop}, and prints the last lines before it exits`, async () => {
      const traps = `trap 'echo dump' QUIT; trap 'sleep 0.1; echo stopped; exit 7' TERM`;
      const script = `${traps}; ${WAIT_FOR_HANDLERS}; echo ready; for _ in $(seq 300); do sleep 0.1; done`;
      const child = spawn("bash", wrapperArguments(script));
      let log = "";
      child.stderr.on("data", (chunk: Buffer) => (log += chunk.toString()));
      for (const signal of ["SIGQUIT", `SIG${stop}`] as const) {
        await once(child.stderr, "data");
        child.kill(signal);
      }
      await once(child, "close");
      assert.deepEqual(
        [child.exitCode, ...parseJsonLog(log).map(({ message }) => message)],
        [7, "ready", "dump", "stopped"],
      );
    });

  it("keeps logging if the processes that copy the output receive TERM", () => {
    const { status, stdout, events } = run(`${FIND_COPIERS}; kill -TERM $parents $copiers; ${LOG_AGAIN}`);
    assert.deepEqual([status, stdout, events.map(({ message }) => message)], [0, "{}\n", ["again"]]);
  });

  it("replaces a process that copies the output if it is killed", () => {
    const { status, stdout, events } = run(`${FIND_COPIERS}; kill -KILL \${copiers:-$parents}; ${LOG_AGAIN}`);
    assert.deepEqual([status, stdout, events.map(({ message }) => message)], [0, "{}\n", ["again"]]);
  });

  it("does not block the program if the container's output is closed", async () => {
    const flood = `yes "$(printf %999s x)" | head -n 3000`;
    const child = spawn("bash", wrapperArguments(`${flood}; ${flood} > "$${EVENT_PIPE_VARIABLE}"; exit 7`));
    child.stdout.destroy();
    child.stderr.destroy();
    assert.deepEqual(await once(child, "exit"), [7, null]);
  });

  it("does not split a long line within a character", () => {
    for (const start of ["", "a", "ab", "abc"]) {
      const text = start + "😀".repeat(10_000);
      const parts = print(text).map(({ message }) => message);
      assert.ok(parts.length === 2 && parts.join("") === text, `after "${start}"`);
    }
  });

  it("contains nothing that Kubernetes would expand", () => {
    assert.doesNotMatch(withLogWrapper([], "json").join(" "), /\$\$|\$\(/);
  });
});
