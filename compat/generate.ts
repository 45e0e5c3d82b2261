/** Writes compat/generated/. `prepack` runs this script and then compiles the modules with the rest of the package. */
import { join } from "node:path";
import { writeModules } from "./modules.ts";
import { readTable } from "./table.ts";

writeModules(join(import.meta.dirname, ".."), readTable());
