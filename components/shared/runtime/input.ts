/** The files that a role reads before it asks the cluster. */

import { readFileSync } from "node:fs";
import { type ClientSecurity, parseClientConfig } from "../../../kafka/client/clientConfig.ts";
import { messageOf } from "../../../kafka/values/words.ts";

/** Wrong input: the agent ends with `EXIT.usage`. */
export class UsageError extends Error {}

export const readText = (path: string): string => readFileSync(path, "utf8");

/** @throws UsageError with the message of whatever `read` throws */
export function readable<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new UsageError(messageOf(error), { cause: error });
  }
}

export const parseFile = <T>(file: string, parse: (file: string, text: string) => T): T =>
  readable(() => parse(file, readText(file)));

/** @param file client properties; PLAINTEXT without one */
export const securityOf = (file: string | undefined): ClientSecurity =>
  file === undefined ? { protocol: "PLAINTEXT" } : readable(() => parseClientConfig(file, readText(file), readText));
