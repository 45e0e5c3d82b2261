/** Translates the links of the manual, which are written for GitHub's view of the repository, into links of the site. */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";

export interface Repository {
  /** The folder of the checkout. */
  readonly folder: string;
  /** The address under which the repository's files can be viewed, if it is known. */
  readonly filesUrl: string | undefined;
}

/** Returns the address of the files of the commit that a GitHub workflow is building. */
export function repositoryFilesUrl(env: NodeJS.ProcessEnv): string | undefined {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name, GITHUB_SHA: commit } = env;
  return server && name && commit ? `${server}/${name}/blob/${commit}` : undefined;
}

/**
 * @param page the path of the page that contains the link, relative to docs/
 * @returns the link for the site, or undefined if the link leaves docs/ and the repository's address is unknown
 */
export function siteLink(link: string, page: string, repository: Repository): string | undefined {
  if (/^(?:[a-z][a-z\d+.-]*:|#|\/\/)/i.test(link)) return link;
  const path = link.replace(/#.*/, "");
  const anchor = link.slice(path.length);
  const target = posix.join("docs", posix.dirname(page), path);
  if (target.startsWith("../") || !existsSync(join(repository.folder, decodeURIComponent(target))))
    throw new Error(`docs/${page} links to ${link}, but the repository has no file ${target}. Correct the link.`);
  if (target === "docs/README.md") return `/${anchor}`;
  if (/^docs\/.*\.md$/.test(target)) return `/${posix.relative("docs", target)}${anchor}`;
  return repository.filesUrl && `${repository.filesUrl}/${target}${anchor}`;
}
