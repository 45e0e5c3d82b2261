/** Checks the links between the built pages. VitePress checks neither the anchors nor the sidebar. */

/**
 * @param pages the HTML of each page, by the path under which the page is served
 * @returns the links to pages or anchors that do not exist, each with the page that contains it
 */
export function findDeadLinks(pages: ReadonlyMap<string, string>): string[] {
  const captures = (html: string, pattern: RegExp): Set<string> =>
    new Set([...html.matchAll(pattern)].map(([, value = ""]) => value));
  const anchors = new Map([...pages].map(([path, html]) => [path, captures(html, /<\w[^<>]* id="([^"]+)"/g)]));
  return [...pages].flatMap(([path, html]) =>
    [...captures(html, /<a\b[^<>]* href="([^"]+)"/g)]
      .filter((link) => {
        const { protocol, pathname, hash } = new URL(link, `site://pages${path}`);
        if (protocol !== "site:") return false;
        const found = anchors.get(decodeURIComponent(pathname).replace(/\/$/, "/index.html"));
        return !found || (hash !== "" && !found.has(decodeURIComponent(hash.slice(1))));
      })
      .map((link) => `${path}: ${link}`),
  );
}
