#!/usr/bin/env node
/** The `kafka-platform` executable. It must run on any Node version, so that it can say which version it needs. */
import { readFileSync } from "node:fs";
import { load } from "./load.mjs";

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const words = process.argv.slice(2);
if (words[0] === "--version") {
  console.log(JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version);
} else if (major < 22 || (major === 22 && minor < 13)) {
  console.error(`Node ${process.versions.node} is too old: kafka-platform needs 22.13 or later.`);
  process.exitCode = 1;
} else {
  // It is not an error if a reader such as `head` closes the pipe early. The command still finishes its work.
  process.stdout.on("error", (error) => {
    if (error.code !== "EPIPE") throw error;
  });
  const { runCommandLine } = await load("deploy/cli/main");
  await runCommandLine(words);
}
