import assert from "node:assert/strict";
import { type LogLevels, PROTECTED_LOGGERS, resolveLogLevel } from "../../../kafka/logLevels.ts";

describe("the level of a logger", () => {
  const cases: readonly [what: string, logger: string, declared: LogLevels, level: string][] = [
    ["is info by default", "kafka.log.LogManager", {}, "info"],
    ["follows root", "kafka.log.LogManager", { root: "warn" }, "warn"],
    ["follows a package with a shorter name than root", "io.Netty", { root: "warn", io: "error" }, "error"],
    ["follows the longest matching name", "kafka.log.LogManager", { kafka: "error", "kafka.log": "debug" }, "debug"],
    ["follows its own name", "kafka.log.LogManager", { "kafka.log.LogManager": "trace", kafka: "warn" }, "trace"],
    [
      "ignores a name that matches only part of a segment",
      "kafka.log.LogManager",
      { "kafka.log.Log": "debug" },
      "info",
    ],
    [
      "of a Scala object ignores the level of its companion class",
      "kafka.log.LogManager$",
      { "kafka.log.LogManager": "debug" },
      "info",
    ],
    ["stays at warn for a noisy logger in a package", "kafka.request.logger", { kafka: "trace" }, "warn"],
    ["follows the exact name of a noisy logger", "state.change.logger", { "state.change.logger": "info" }, "info"],
  ];
  for (const [what, logger, declared, level] of cases)
    it(what, () => {
      assert.equal(resolveLogLevel(logger, declared), level);
    });

  it("cannot be declared for a protected logger", () => {
    for (const logger of PROTECTED_LOGGERS) assert.equal(resolveLogLevel(logger, { [logger]: "warn" }), undefined);
  });
});
