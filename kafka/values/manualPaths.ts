/** Turns the pages that messages cite, such as `docs/backup.md`, into paths that exist on the user's machine. */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");
/** A page that is already part of a longer path or of a URL does not match. */
const CITED_PAGE = /(?<![\w./\\-])docs\/[\w/-]+\.md/g;

/** A path is relative if the package is in the current folder or below it, and absolute otherwise. */
export const locateManualPages = (text: string, cwd?: string): string =>
  text.replaceAll(CITED_PAGE, (page) => {
    const file = join(PACKAGE_ROOT, page);
    if (!existsSync(file)) return page;
    const path = relative(cwd ?? process.cwd(), file);
    return path.startsWith("..") ? file : path;
  });
