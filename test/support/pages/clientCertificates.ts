/** Reads the examples of docs/security/client-certificates.md, so that tests run what users copy. */
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { projectPath } from "../paths.ts";
import { findCodeBlocks } from "./codeBlocks.ts";

/** The client namespace that the page uses. */
export const PAGE_CLIENT_NAMESPACE = "shop-apps";

/** Returns the code blocks of one language in a section, including its subsections. */
export function readPageBlocks(heading: string, language: "yaml" | "sh" | "python" | "properties"): string[] {
  const page = readFileSync(projectPath("docs/security/client-certificates.md"), "utf8");
  const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const blocks = findCodeBlocks(section, language);
  if (blocks.length === 0) throw new Error(`the section "${heading}" has no ${language} block`);
  return blocks;
}

/**
 * Returns the settings of a section's first example.
 * @param companyCa replaces the example's abbreviated certificate
 */
export function readPageSettings(
  heading: string,
  { clientNamespace = PAGE_CLIENT_NAMESPACE, companyCa = "" } = {},
): SettingsInput {
  const [example = ""] = readPageBlocks(heading, "yaml");
  const text = example
    .replaceAll(/^kafka-platform:/gm, "")
    .replaceAll(PAGE_CLIENT_NAMESPACE, clientNamespace)
    .replace(/^( +)-----BEGIN.*END CERTIFICATE-----$/ms, (_, indent: string) =>
      companyCa.trimEnd().replaceAll(/^/gm, indent),
    );
  return parse(text) as SettingsInput;
}
