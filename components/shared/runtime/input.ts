/** Reads the input files that an agent command needs before it contacts the cluster. */

import { readFileSync } from "node:fs";
import { type ClientSecurity, parseClientConfig } from "../../../kafka/client/clientConfig.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";

/** An error for invalid input. It makes the agent exit with `AGENT_EXIT_CODES.usage`. */
export class AgentUsageError extends Error {}

export const readTextFile = (path: string): string => readFileSync(path, "utf8");

/**
 * Returns the result of `read`.
 * @throws AgentUsageError with the message of any error that `read` throws
 */
export function rethrowAsUsageError<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new AgentUsageError(getErrorMessage(error), { cause: error });
  }
}

export const parseInputFile = <T>(file: string, parse: (file: string, text: string) => T): T =>
  rethrowAsUsageError(() => parse(file, readTextFile(file)));

/** Reads the security settings from a client properties file. Without a file, the protocol is PLAINTEXT. */
export const readClientSecurity = (file: string | undefined): ClientSecurity =>
  file === undefined
    ? { protocol: "PLAINTEXT" }
    : rethrowAsUsageError(() => parseClientConfig(file, readTextFile(file), readTextFile));
