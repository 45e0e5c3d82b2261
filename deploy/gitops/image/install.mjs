/** The entry point that bin/npm runs in place of `npm install`. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { load } from "../../load.mjs";

const { describePackageMismatch } = await load("deploy/gitops/image/packageMismatch");
// This file is in node_modules/kafka-platform/deploy/gitops/image, below the folder from which the image was built.
const mismatch = describePackageMismatch(process.cwd(), join(import.meta.dirname, "../../../../.."));
if (mismatch === undefined) {
  // Some releases of Pulumi look for this folder, but not in /. With a link, Pulumi would download the plugins of all packages.
  mkdirSync("node_modules", { recursive: true });
} else {
  // The health check for Argo CD shows the text from this prefix on.
  console.error(`error: ${mismatch}`);
  process.exitCode = 1;
}
