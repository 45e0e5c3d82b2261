/**
 * Runs in a Kafka Connect pod before the worker starts, and downloads the plugins that the stack file lists as
 * archives.
 */
import { readFileSync } from "node:fs";
import { argv, exit } from "node:process";
import type { ArchivesByPlugin } from "../../config/plugins.ts";
import { fetchPlugins } from "./fetch.ts";

const [, , list = "", folder = ""] = argv;
try {
  await fetchPlugins(JSON.parse(readFileSync(list, "utf8")) as ArchivesByPlugin, folder, (line) => {
    console.log(line);
  });
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  exit(1);
}
