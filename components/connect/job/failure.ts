/** Extracts the reason for a connector's failure from the stack traces in its status. */

import { printable } from "../../../kafka/values/messageText.ts";
import { hasSecretReferences, WITHHELD_MESSAGE } from "./redact.ts";
import type { ConnectorInfo } from "./rest.ts";

/**
 * Returns the last cause in a failure's stack trace, which is the most informative line, or else the trace's first
 * line. The line may contain a secret.
 */
export function findFailureReason(connector: ConnectorInfo | undefined): string | undefined {
  const traces = [connector, ...(connector?.tasks ?? [])]
    .filter((status) => status?.state === "FAILED")
    .map((status) => status?.trace ?? "");
  if (traces.length === 0) return undefined;
  const lines = (traces[0] ?? "").split("\n");
  const cause = lines.findLast((line) => line.startsWith("Caused by: "));
  return cause ?? lines.find((line) => line.trim() !== "") ?? "no reason is given";
}

const EXCEPTION_CLASS = /^(?:[a-z_]\w*\.)+[A-Z][\w$]*(?=:|$)/;
/** A message may quote a whole record. */
const MAX_REASON_LENGTH = 500;

/**
 * Describes a failure for a log that is kept for a long time. If the config refers to secrets, only the exception's
 * class is returned. The secrets cannot be removed from the message, because the workers do not reveal the values of
 * passwords, and a plugin may quote only a part of a value.
 * @param hasSecrets whether the config that the failure may stem from refers to secrets
 */
export function describeFailureWithoutSecrets(
  connector: ConnectorInfo,
  hasSecrets: boolean = hasSecretReferences(connector.config),
): string {
  const reason = (findFailureReason(connector) ?? "").replace(/^Caused by: /, "");
  if (!hasSecrets) return printable(reason.slice(0, MAX_REASON_LENGTH));
  const [exception = "an error"] = EXCEPTION_CLASS.exec(reason) ?? [];
  return `${exception} (${WITHHELD_MESSAGE}; see the connector's status)`;
}
