/** The entry point that bin/pulumi runs before an operation. */
import { load } from "../../load.mjs";

const { findStackArgument, recoverKilledPod } = await load("deploy/gitops/image/killedPod");
const stack = findStackArgument(process.argv.slice(2));
if (stack !== undefined)
  await recoverKilledPod(stack, { workDir: process.cwd(), report: (line) => console.error(line) });
