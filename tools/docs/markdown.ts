/** Reads the Markdown pages from which other pages are generated. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** @param path relative to the repository */
export const readPage = (path: string): string => readFileSync(join(import.meta.dirname, "..", "..", path), "utf8");

/** Returns the anchor with which a link refers to a heading. */
export const headingAnchor = (title: string): string =>
  title
    .toLowerCase()
    .replaceAll(/[^\w\- ]/g, "")
    .replaceAll(" ", "-");
