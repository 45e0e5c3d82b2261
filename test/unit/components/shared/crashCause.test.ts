import assert from "node:assert/strict";
import { findCauseInLog } from "../../../../components/shared/logs/crashCause.ts";

const logged = (text: string): string => `[2026-03-01 10:00:00,000] ${text} (kafka.Kafka$)`;

describe("findCauseInLog", () => {
  const cases: readonly (readonly [what: string, lines: readonly string[], cause: string | undefined])[] = [
    [
      "the innermost exception, although Kafka logs its shutdown afterwards",
      [
        logged("ERROR Exiting Kafka due to fatal exception during startup."),
        "org.apache.kafka.common.KafkaException: Failed to load a log",
        "\tat kafka.Kafka.main(Kafka.scala)",
        "Caused by: java.io.IOException: Read-only file system",
        logged("INFO shutting down"),
      ],
      "IOException: Read-only file system",
    ],
    [
      "an error without an exception",
      [logged("ERROR Shutdown broker because all log dirs have failed"), logged("INFO shutting down")],
      "Shutdown broker because all log dirs have failed",
    ],
    [
      "the option that the JVM rejects",
      ["Unrecognized VM option 'Fast'", "Error: Could not create the Java Virtual Machine."],
      "Unrecognized VM option 'Fast'",
    ],
    ["the last line of any other log, without control characters", ["first", "\u001B[31mlast\u001B[0m", ""], "last"],
    ["the beginning of a long line", ["x".repeat(1000)], `${"x".repeat(240)}…`],
    ["nothing in an empty log", [""], undefined],
  ];
  for (const [what, lines, cause] of cases) {
    it(`finds ${what}`, () => {
      assert.equal(findCauseInLog(lines.join("\n")), cause);
    });
  }
});
