/** Reads the desired topics from a mounted ConfigMap, which has one file per topic. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseTopicFile, type TopicSpec } from "../../../kafka/topicFile.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";

/**
 * Reads every topic file in a directory. It skips entries such as `..data`, which the kubelet uses to swap a ConfigMap
 * atomically.
 * @throws Error that lists the problems of all files, one per line
 */
export function readTopicFolder(folder: string): TopicSpec[] {
  const problems: string[] = [];
  const topics = readdirSync(folder)
    .filter((name) => !name.startsWith(".."))
    .sort()
    .flatMap((name) => {
      try {
        return [parseTopicFile(name, readFileSync(join(folder, name), "utf8"))];
      } catch (error) {
        problems.push(getErrorMessage(error));
        return [];
      }
    });
  if (problems.length > 0) throw new Error(problems.join("\n"));
  return topics;
}
