/** The command line of `npm run release`, which maintainers use. */
import { join } from "node:path";
import { Command } from "commander";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { createRelease, readReleaseNotes } from "./release.ts";

const ROOT = join(import.meta.dirname, "..", "..");

const program = new Command("release")
  .description(
    'Make the entry "Unreleased" of CHANGELOG.md a release: set the version, commit and tag. Pushes nothing.',
  )
  .argument("<version>", "such as 1.2.3, or its tag", (text) => text.replace(/^v/, ""))
  .option("--notes", "only print the release's entry; fails unless this checkout has that version")
  .action(async (version: string, { notes }: { readonly notes?: true }) => {
    if (notes) console.log(readReleaseNotes(ROOT, version));
    else console.log(`${await createRelease(ROOT, version)} To publish it: git push --atomic origin HEAD v${version}`);
  });

await program.parseAsync().catch((error: unknown) => program.error(getErrorMessage(error)));
