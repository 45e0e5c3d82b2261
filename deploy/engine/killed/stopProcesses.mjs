/** The entry point of the process that deploy/engine/killed/watchdog.ts starts. */
import { load } from "../../load.mjs";

const { stopOperationProcesses } = await load("deploy/engine/killed/operationProcesses");
stopOperationProcesses(process.argv[2]);
