/** Reads the examples of docs/broker-pools.md, so that tests run what users copy. */
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { projectPath } from "../paths.ts";

/** Returns the code blocks of one language in a section, without the indentation of their list item. */
export function readPoolsPageBlocks(heading: string, language: "yaml" | "text"): string[] {
  const page = readFileSync(projectPath("docs/broker-pools.md"), "utf8");
  const section = page.split(/^##? /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const blocks = [...section.matchAll(new RegExp(`^( *)\`\`\`${language}\n(.*?)^\\1\`\`\`$`, "gms"))];
  if (blocks.length === 0) throw new Error(`the section "${heading}" has no ${language} block`);
  return blocks.map(([, indent = "", text = ""]) => text.replaceAll(new RegExp(`^${indent}`, "gm"), ""));
}

export const parsePoolsExample = (text: string): SettingsInput =>
  parse(text.replaceAll(/^kafka-platform:/gm, "")) as SettingsInput;
