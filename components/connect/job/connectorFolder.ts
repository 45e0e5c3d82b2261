/** The declared connectors as a pod finds them: one JSON file each. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { readText } from "../../shared/runtime/input.ts";
import { type Connector, parseConnector } from "../config/connector.ts";

export const readConnectors = (folder: string): Connector[] =>
  readdirSync(folder)
    .filter((file) => file.endsWith(".json"))
    .map((file) => parseConnector(file, readText(join(folder, file))));
