/** Renders the pages that have become sections of other pages, but whose paths appear in the messages of earlier releases. */
import { GENERATED_PAGE_NOTICE } from "./table.ts";

/** The new place of each page. All paths are relative to docs/. */
export const MOVED_PAGES: Readonly<Record<string, string>> = {
  "affected-clients.md": "plans.md#who-is-affected-by-a-change",
  "backup-archive.md": "backup.md#archive-records",
  "choosing-the-cluster.md": "commands.md#protection-against-the-wrong-cluster",
  "json-logs.md": "logs.md#logs-as-json",
  "jvm.md": "additions.md#jvm-flags",
  "languages.md": "package.md#from-yaml-python-and-go",
  "pulumi-operator.md": "gitops.md#deploy-commits-with-the-pulumi-kubernetes-operator",
};

/** The front matter keeps the page out of the website's search. */
export const renderMovedPage = (target: string): string =>
  `---\nsearch: false\n---\n\n# This page has moved\n\n${GENERATED_PAGE_NOTICE}\n\nIts contents are now in [${target}](${target}).\n`;
