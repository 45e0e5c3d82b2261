/** Chooses the test files of a partial run of `npm test`. */
import { listImports } from "./imports.ts";

/** Checks the links and the generated sections of every page. */
const PAGES_TEST = "test/unit/project/pages.test.ts";

/** Returns the test files whose path contains one of the filters, ignoring case. */
export const filterTests = (tests: readonly string[], filters: readonly string[]): string[] =>
  tests.filter((test) => filters.some((filter) => test.toLowerCase().includes(filter.toLowerCase())));

/**
 * Returns the tests that are nearest to each changed file: those that import or mention the file, or else those that do
 * so through the fewest other modules. Following all imports would select nearly every test, because most of them load
 * the settings of all components.
 * @param modules the text of every module in the repository, by its path
 */
export function findNearestTests(
  tests: readonly string[],
  modules: ReadonlyMap<string, string>,
  changedPaths: readonly string[],
): string[] {
  const edges = [...modules].flatMap(([file, text]) => listImports(file, text).map((imported) => ({ file, imported })));
  const edgesByImport = Map.groupBy(edges, ({ imported }) => imported);
  const importersOf = (path: string): string[] => edgesByImport.get(path)?.map(({ file }) => file) ?? [];
  const isTest = new Set(tests);

  function findNearest(path: string): string[] {
    if (isTest.has(path)) return [path];
    // A page, a script or a data file is read by its path instead of being imported.
    const readers = modules.has(path) ? [] : [...modules].filter(([, text]) => text.includes(`${path}"`));
    const seen = new Set([path]);
    let level = new Set([...importersOf(path), ...readers.map(([file]) => file)]);
    if (path.endsWith(".md")) level.add(PAGES_TEST);
    while (level.size > 0) {
      const found = level.intersection(isTest);
      if (found.size > 0) return [...found];
      for (const file of level) seen.add(file);
      level = new Set([...level].flatMap(importersOf)).difference(seen);
    }
    return [];
  }

  return [...new Set(changedPaths.flatMap(findNearest))].sort();
}
