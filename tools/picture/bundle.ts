/** What the page runs, in one script and one style sheet. */
import { join } from "node:path";
import { build } from "esbuild";

export interface Page {
  readonly script: string;
  readonly style: string;
}

/** @param packages folder `node_modules` with Grafana's */
export async function bundlePage(packages: string): Promise<Page> {
  // Their ES modules import others in a way that Node and bundlers understand differently; CommonJS has one meaning.
  const commonJs = (name: string, file: string) => join(packages, "@grafana", name, "dist", "cjs", `${file}.cjs`);
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, "page", "page.ts")],
    bundle: true,
    write: false,
    outdir: "out",
    nodePaths: [packages],
    alias: {
      "@grafana/ui": commonJs("ui", "index"),
      "@grafana/data": commonJs("data", "index"),
      "@grafana/data/unstable": commonJs("data", "unstable"),
    },
    define: { "process.env.NODE_ENV": '"production"', global: "window" },
    loader: { ".ttf": "empty" },
  });
  const textOf = (end: string) => outputFiles.find(({ path }) => path.endsWith(end))?.text ?? "";
  return { script: textOf(".js"), style: textOf(".css") };
}
