/**
 * Adds the broker error codes that are newer than the client library, which would otherwise fail on them and lose the
 * broker's message.
 */
import { protocolErrors, protocolErrorsCodesById } from "@platformatic/kafka";

const NEWER_ERROR_CODES: readonly (readonly [code: number, id: string, message: string])[] = [
  [128, "INVALID_REGULAR_EXPRESSION", "not a valid regular expression"],
  [129, "REBOOTSTRAP_REQUIRED", "the client's metadata is out of date"],
  [130, "STREAMS_INVALID_TOPOLOGY", "not a valid topology"],
  [131, "STREAMS_INVALID_TOPOLOGY_EPOCH", "not a valid epoch of the topology"],
  [132, "STREAMS_TOPOLOGY_FENCED", "a newer topology is in use"],
  [134, "GROUP_DELETION_FAILED", "the group was not deleted"],
  [135, "STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED", "the description of the topology was not stored"],
  [136, "CONTROLLER_ID_NOT_REGISTERED", "no controller is registered with this id"],
];

/** Registers the error codes with the library. Codes that it already knows are left unchanged. */
export function registerNewerErrorCodes(): void {
  for (const [code, id, message] of NEWER_ERROR_CODES) {
    protocolErrorsCodesById[code] ??= id;
    protocolErrors[id] ??= { id, code, canRetry: false, message };
  }
}
