#!/usr/bin/env node
/** The `kafka-platform` executable. It must run on any Node version, so that it can say which version it needs. */
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { load, loadLinked } from "./load.mjs";

const pathOf = (file) => fileURLToPath(new URL(`../${file}`, import.meta.url));
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const words = process.argv.slice(2);
// Pressing Tab must not wait for packages to be installed.
const isCompletion = words[0] === "__complete";
// `npx kafka-platform` can be the first command in a clone. It installs the packages, which include a recent Node.
const isFreshCheckout =
  !import.meta.url.includes("/node_modules/") &&
  existsSync(pathOf("package-lock.json")) &&
  !existsSync(pathOf("node_modules"));
if (words[0] === "--version") {
  console.log(JSON.parse(readFileSync(pathOf("package.json"), "utf8")).version);
} else if (isFreshCheckout && !isCompletion) {
  await import("./bootstrap.mjs");
  const { spawnSync } = await import("node:child_process");
  const bin = pathOf("node_modules/.bin");
  const env = { ...process.env, PATH: `${bin}${process.platform === "win32" ? ";" : ":"}${process.env.PATH}` };
  // Ctrl-C also reaches the command, which decides when to stop.
  process.on("SIGINT", () => undefined);
  const node = pathOf(`node_modules/node/bin/node${process.platform === "win32" ? ".exe" : ""}`);
  process.exitCode = spawnSync(node, process.argv.slice(1), { env, stdio: "inherit" }).status ?? 1;
} else if (major < 22 || (major === 22 && minor < 13)) {
  console.error(`Node ${process.versions.node} is too old: kafka-platform needs 22.13 or later.`);
  process.exitCode = 1;
} else {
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
