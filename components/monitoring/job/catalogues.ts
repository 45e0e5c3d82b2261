/**
 * Reads the catalogues of the teams and the stack file from mounted files, which Kubernetes updates when their
 * ConfigMaps change.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import type { TopicCatalogue } from "../../teams/request/catalogue.ts";

/**
 * Reads all catalogues in a folder.
 * @param folder undefined if the stack has no catalogues
 */
export function readTopicCatalogues(folder: string | undefined, log: (line: string) => void): TopicCatalogue[] {
  if (folder === undefined) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .sort()
    .flatMap((name) => {
      try {
        return [JSON.parse(readFileSync(join(folder, name), "utf8")) as TopicCatalogue];
      } catch (error) {
        // Skip an invalid file, because the other catalogues are still worth showing.
        log(`${name}: ${getErrorMessage(error)}, expected the catalogue of a team`);
        return [];
      }
    });
}
