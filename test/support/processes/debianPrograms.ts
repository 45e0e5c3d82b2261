/** Programs of Debian's packages, unpacked beside the cache: installed, some of them would start a service. */
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { buildFolderOnce, cacheFolder } from "../../../local/cache.ts";
import { runHostCommand } from "../../../local/run.ts";

/** @returns folder that stands for `/` */
export const unpackDebianPackages = (name: string): Promise<string> =>
  buildFolderOnce(join(cacheFolder(), `debian-${name}`), async (temporary) => {
    mkdirSync(temporary, { recursive: true });
    await runHostCommand("apt-get", ["update", "-q"]);
    // apt reads it as a user of its own.
    await runHostCommand("sh", ["-c", 'cd "$1" && apt-get download -q "$2"', "sh", temporary, name]);
    for (const file of readdirSync(temporary))
      await runHostCommand("dpkg-deb", ["-x", join(temporary, file), temporary]);
  });
