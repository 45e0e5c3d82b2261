/** The process that programProcess.ts starts. */
import { load } from "../load.mjs";

await load("deploy/engine/programServer");
