/** Runs in a pod of Kafka Connect before its worker: fetches the plugins that the stack file names as archives. */
import { readFileSync } from "node:fs";
import { argv, exit } from "node:process";
import type { ArchiveList } from "../config/plugins.ts";
import { fetchPlugins } from "./fetch.ts";

const [, , list = "", folder = ""] = argv;
try {
  await fetchPlugins(JSON.parse(readFileSync(list, "utf8")) as ArchiveList, folder, (line) => {
    console.log(line);
  });
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  exit(1);
}
