/** Writes compat/generated/. `prepack` runs this script and then compiles the modules with the rest of the package. */
import { join } from "node:path";
import { writeCompatModules } from "./modules.ts";
import { readReleasedNamesTable } from "./table.ts";

writeCompatModules(join(import.meta.dirname, ".."), readReleasedNamesTable());
