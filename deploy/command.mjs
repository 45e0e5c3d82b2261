#!/usr/bin/env node
/** The `kafka-platform` executable. */
import "./nodeVersion.mjs";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { load, loadLinked } from "./load.mjs";

const pathOf = (file) => fileURLToPath(new URL(`../${file}`, import.meta.url));
const words = process.argv.slice(2);
// Pressing Tab must not wait for packages to be installed.
const isCompletion = words[0] === "__complete";
// `npx kafka-platform` can be the first command in a clone. It installs the packages.
const isFreshCheckout =
  !import.meta.url.includes("/node_modules/") &&
  existsSync(pathOf("package-lock.json")) &&
  !existsSync(pathOf("node_modules"));
if (words[0] === "--version") {
  console.log(JSON.parse(readFileSync(pathOf("package.json"), "utf8")).version);
} else {
  if (isFreshCheckout && !isCompletion) await import("./bootstrap.mjs");
  // It is not an error if a reader such as `head` closes the pipe early. The command still finishes its work.
  process.stdout.on("error", (error) => {
    if (error.code !== "EPIPE") throw error;
  });
  // Completion and help need so few modules that loading them is faster than checking whether a checkout has changed.
  const needsFewModules = isCompletion || words[0] === "help" || words.includes("--help") || words.includes("-h");
  // These commands have their own linked files.
  const isCheck = words[0] === "check" || words[0] === "explain";
  const { runCommandLine } = await (needsFewModules ? load : loadLinked)("cli/main", isCheck ? "check-" : "");
  await runCommandLine(words);
}
