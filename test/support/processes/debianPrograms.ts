import { cacheFolder } from "../../../local/cache.ts";
import { unpackDebianPackage } from "../../../local/debianPackages.ts";

/** Unpacks a Debian package into the default cache, and returns the folder that corresponds to `/`. */
export const unpackDebianPackages = (name: string): Promise<string> => unpackDebianPackage(cacheFolder(), name);
