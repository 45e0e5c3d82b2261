/** `npm run golden:update`: writes what each stack registers now, and the init scripts of nodes; the difference is for the review. */
import { mkdirSync, writeFileSync } from "node:fs";
import { goldenText } from "../support/mocks/golden.ts";
import { ALL_COMPONENTS_STACK, GOLDEN_STACKS, recordedStack } from "../support/mocks/stacks.ts";
import { initScripts } from "../support/nodes/initScripts.ts";

const folder = new URL("expected/", import.meta.url);
mkdirSync(folder, { recursive: true });
for (const stack of [...GOLDEN_STACKS, ALL_COMPONENTS_STACK]) {
  writeFileSync(new URL(stack.file, folder), goldenText(stack.title, await recordedStack(stack)));
  console.log(`test/golden/expected/${stack.file}`);
}

const scripts = new URL("scripts/", import.meta.url);
mkdirSync(scripts, { recursive: true });
for (const [file, text] of Object.entries(initScripts())) {
  writeFileSync(new URL(file, scripts), text);
  console.log(`test/golden/scripts/${file}`);
}
