/** Reads the file of `connector reset --file`, which has the form of Connect's REST API. */

import { existsSync } from "node:fs";
import type { ConnectorOffset } from "../../../components/connect/job/rest.ts";
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import { parseExactJson } from "../../../kafka/values/exactJson.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { readTextFile } from "../../../stacks/settings/files/textFile.ts";

const REMEDY = "Start from the output of `connector offsets --json`.";

/** @throws UsageError */
export function readOffsetsFile(path: string): ConnectorOffset[] {
  const invalid = (found: string, expected: string) =>
    new UsageError(`${path}: found ${found}, expected ${expected}. ${REMEDY}`);
  if (!existsSync(path)) throw invalid("no such file", "a JSON file");
  const { text, unreadable } = readTextFile(path);
  if (unreadable) throw invalid(unreadable.found, unreadable.expected);
  let document: unknown;
  try {
    document = parseExactJson(text);
  } catch (error) {
    throw invalid(`invalid JSON (${getErrorMessage(error)})`, "JSON");
  }
  const list: unknown = isJsonObject(document) ? document["offsets"] : undefined;
  if (!Array.isArray(list) || list.length === 0)
    throw invalid("no offsets", '{ "offsets": [ … ] } with at least one entry');
  return list.map((entry: unknown, index) => {
    const { partition, offset } = isJsonObject(entry) ? entry : {};
    if (!isJsonObject(partition) || !(offset === null || isJsonObject(offset)))
      throw invalid(
        `an incomplete entry at offsets[${index}]`,
        'an object in "partition", and an object or null in "offset"',
      );
    return { partition, offset } as ConnectorOffset;
  });
}
