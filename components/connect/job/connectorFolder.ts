/** Reads the declared connectors from a mounted folder, which has one JSON file per connector. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { readTextFile } from "../../shared/runtime/input.ts";
import { type ConnectorSpec, parseConnector } from "../config/connector.ts";

export const readConnectorFolder = (folder: string): ConnectorSpec[] =>
  readdirSync(folder)
    .filter((file) => file.endsWith(".json"))
    .map((file) => parseConnector(file, readTextFile(join(folder, file))));
