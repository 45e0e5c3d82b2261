/** The entry point of the `pulumi` wrapper that `npm run local -- env` puts on PATH. */
import { load } from "../load.mjs";

await (await load("cli/start/plainPulumi")).printWrapperSetup(process.argv.slice(2));
