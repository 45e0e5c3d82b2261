/** The change rule for clients that an upgrade to Kafka 4 disconnects. deploy/affected/ finds those clients. */
import { acceptsOldRequests } from "../../../kafka/catalogue/removedRequests.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { ALWAYS_WARNING, CHANGE_RULE_DEFAULTS, type ChangeRule, formatNewAndAppliedValue } from "./rule.ts";

export const OLD_CLIENTS_CHANGE_RULE: ChangeRule = {
  ...CHANGE_RULE_DEFAULTS,
  id: "old-clients-cut-off",
  severity: ALWAYS_WARNING,
  summary:
    "You should upgrade clients that use the protocol of Kafka 0.10 or older before you move to Kafka 4, because Kafka 4 disconnects them.",
  check: ({ kafka: { version: old } }, { kafka: { version } }) =>
    acceptsOldRequests(old) && !acceptsOldRequests(version)
      ? [
          {
            message: `Kafka ${version} disconnects clients that use the protocol of Kafka 0.10 or older, and some admin tools of Kafka 1.x.`,
            path: "kafka.version",
            found: formatNewAndAppliedValue(version, old),
            expected: "no client that sends request versions which Kafka 4 has removed",
            remedy: `list them with \`${commandLine("connections <stack> --old-clients")}\`, and upgrade them first`,
          },
        ]
      : [],
};
