/** The stack file of a trial. It is always read from disk, because commands such as `rotate` edit it too. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { parse, stringify } from "yaml";
import { WEEKDAYS } from "../../../components/maintenance/windows.ts";
import { getAtPath, type JsonObject, type TreeEdit, withEdits } from "../../../components/shared/settings/path.ts";
import type { WindowState } from "./steps.ts";

const KEY_PREFIX = "kafka-platform:";
const WINDOWS_PATH = ["maintenance", "windows"];
const DAY_MS = 86_400_000;

export class StackFile {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
    writeFileSync(path, "config: {}\n", { flag: "wx" });
  }

  get settings(): JsonObject {
    const entries = Object.entries(this.#read().config);
    return Object.fromEntries(entries.map(([key, value]) => [key.replace(KEY_PREFIX, ""), value]));
  }

  set settings(settings: JsonObject) {
    this.writeCopy(this.path, settings);
  }

  /** Writes other settings to a file, together with the encryption salt that Pulumi has written. */
  writeCopy(path: string, settings: JsonObject): void {
    const config = Object.fromEntries(Object.entries(settings).map(([key, value]) => [KEY_PREFIX + key, value]));
    writeFileSync(path, stringify({ ...this.#read(), config }, { aliasDuplicateObjects: false, version: "1.1" }));
  }

  edit(edits: readonly TreeEdit[]): void {
    this.settings = withEdits(this.settings, edits);
  }

  remove(): void {
    rmSync(this.path, { force: true });
  }

  #read(): { config: JsonObject } {
    return parse(readFileSync(this.path, "utf8")) as { config: JsonObject };
  }
}

export function windowEdit(state: WindowState): TreeEdit {
  const inThreeDays = new Date(Date.now() + 3 * DAY_MS).toUTCString().slice(0, 3);
  const windows = {
    open: [{ days: [...WEEKDAYS], from: "00:00", to: "00:00" }],
    closed: [{ days: [inThreeDays], from: "02:00", to: "04:00" }],
    none: undefined,
  };
  return { path: WINDOWS_PATH, value: windows[state] };
}

export function readWindowState(settings: JsonObject): WindowState {
  const [window] = (getAtPath(settings, WINDOWS_PATH) ?? []) as { days: readonly string[] }[];
  if (window === undefined) return "none";
  return window.days.length === WEEKDAYS.length ? "open" : "closed";
}
