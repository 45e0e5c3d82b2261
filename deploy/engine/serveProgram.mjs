/** The entry point of the process that deploy/engine/programProcess.ts starts. */
import { load } from "../load.mjs";

await load("deploy/engine/programServer");
