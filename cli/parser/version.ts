/** Implements `kafka-platform version`. */
import { readFileSync } from "node:fs";

export function printVersion({ json }: { readonly json?: boolean }): void {
  const manifest = readFileSync(new URL("../../package.json", import.meta.url), "utf8");
  const { version } = JSON.parse(manifest) as { version: string };
  console.log(json ? JSON.stringify({ version }, null, 2) : version);
}
