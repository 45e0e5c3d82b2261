/**
 * Compiles the program when npm installs it from a git URL. It does nothing in a checkout, where `npm ci` also runs it.
 */
import { spawnSync } from "node:child_process";

if (process.env.INIT_CWD !== process.cwd()) {
  const { status } = spawnSync("npm", ["run", "--silent", "prepack"], {
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  process.exitCode = status ?? 1;
}
