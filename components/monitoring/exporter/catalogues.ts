/** Catalogues of teams and of the stack file, as files that a change of their ConfigMaps changes too. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../../kafka/values/words.ts";
import type { AnyCatalogue } from "../../teams/request/catalogue.ts";

/** @param folder undefined where the stack has none */
export function readCatalogues(folder: string | undefined, say: (line: string) => void): AnyCatalogue[] {
  if (folder === undefined) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .sort()
    .flatMap((name) => {
      try {
        return [JSON.parse(readFileSync(join(folder, name), "utf8")) as AnyCatalogue];
      } catch (error) {
        // The others are still worth showing.
        say(`${name}: ${messageOf(error)}, expected the catalogue of a team`);
        return [];
      }
    });
}
