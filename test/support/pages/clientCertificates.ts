/** Reads the examples of docs/security/client-certificates.md, so that tests run what users copy. */
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { projectPath } from "../paths.ts";
import { findSectionBlocks } from "./codeBlocks.ts";

/** The client namespace that the page uses. */
export const PAGE_CLIENT_NAMESPACE = "shop-apps";

export function readPageBlocks(heading: string, language: "yaml" | "sh" | "python" | "properties"): string[] {
  const page = readFileSync(projectPath("docs/security/client-certificates.md"), "utf8");
  return findSectionBlocks(page, heading, language);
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
