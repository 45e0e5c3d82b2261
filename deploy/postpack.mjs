/** Removes the modules, JavaScript and type declarations that `npm pack` generated for the package. */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");
for (const folder of ["types", "compat/generated"]) rmSync(join(root, folder), { recursive: true, force: true });
for (const folder of [".", "agent", "cli", "compat", "components", "deploy", "kafka", "local", "provider", "stacks"]) {
  for (const name of readdirSync(join(root, folder), { recursive: folder !== "." })) {
    const file = join(root, folder, name);
    if (file.endsWith(".js") && existsSync(file.replace(/js$/, "ts"))) rmSync(file);
  }
}
