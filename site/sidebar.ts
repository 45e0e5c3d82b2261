/** Derives the sidebar from the table of contents, docs/contents.md. */
import { type Repository, siteLink } from "./links.ts";

export interface SidebarGroup {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

/** Returns a group for each `##` heading, with the links in the first column of the table below that heading. */
export function sidebarFromIndex(index: string, repository: Repository): SidebarGroup[] {
  const [, ...sections] = index.split(/^## /m);
  return sections
    .map((section, position) => ({
      text: section.replace(/\n.*/s, "").trim(),
      collapsed: position > 0,
      items: [...section.matchAll(/^\| \[(.+?)\]\((.+?)\)/gm)].flatMap(([, text = "", target = ""]) => {
        const link = siteLink(target, "contents.md", repository);
        return link === undefined ? [] : [{ text, link }];
      }),
    }))
    .filter(({ items }) => items.length > 0);
}
