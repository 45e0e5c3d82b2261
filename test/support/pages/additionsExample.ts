/** Reads the first example of docs/additions.md, so that tests run what users copy. */
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { projectPath } from "../paths.ts";

/** @param edit changes the example's text, for example to replace an image */
export function readAdditionsExample(edit = (text: string): string => text): SettingsInput {
  const [, text = ""] = /```yaml\n(.*?)```/s.exec(readFileSync(projectPath("docs/additions.md"), "utf8")) ?? [];
  return (parse(edit(text).replaceAll(/^ {2}kafka-platform:/gm, "  ")) as { config: SettingsInput }).config;
}
