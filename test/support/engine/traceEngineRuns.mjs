/**
 * Is loaded into the command line with `--import`. It reports each run of the engine on standard error. It also pauses
 * the command before a plan is printed, so that a deployment that did not wait for its plan would get ahead of the plan.
 */
import { subscribe } from "node:diagnostics_channel";

const write = process.stderr.write.bind(process.stderr);
const pauseMs = Number(process.env["PAUSE_BEFORE_PLAN_MS"] ?? 0);

if (process.argv[1]?.endsWith("command.mjs")) {
  subscribe("child_process", (message) => {
    const child = /** @type {{ process: import("node:child_process").ChildProcess }} */ (message).process;
    child.once("spawn", () => {
      const [program = "", verb = ""] = child.spawnargs;
      if (program.endsWith("pulumi") && ["preview", "up"].includes(verb)) write(`engine runs ${verb}\n`);
    });
  });
  process.stderr.write = (/** @type {string} */ text, /** @type {any[]} */ ...others) => {
    if (/^(Topics|New stack):/m.test(text)) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
      write(`plan at ${Date.now()}\n`);
    }
    return write(text, ...others);
  };
}
