/** Finds the stacks of a project by their stack files, to help with a misspelt name. */
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";

/** Returns `shop` for `Pulumi.shop.yaml`, or undefined if the file is not named like a stack file. */
export const stackNameOfFile = (file: string): string | undefined => /^Pulumi\.(.+)\.yaml$/.exec(basename(file))?.[1];

/** Lists the stacks that have a stack file in a folder. */
export function listStackFileNames(dir: string): string[] {
  try {
    return readdirSync(dir)
      .flatMap((file) => stackNameOfFile(file) ?? [])
      .sort();
  } catch {
    // The list only improves another error's message, so an unreadable folder must not replace that error.
    return [];
  }
}

/** Returns the stack that the user probably meant, or undefined if the name is right or nothing is similar. */
export function suggestStackName(stack: string, known: readonly string[]): string | undefined {
  const name = basename(stack);
  if (known.includes(name)) return undefined;
  return suggestSimilarWords(name, known)[0] ?? known.find((other) => other.split(/[-_.]/).includes(name));
}
