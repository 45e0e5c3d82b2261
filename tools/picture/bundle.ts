/** Bundles the page's code into one script and one style sheet. */
import { join } from "node:path";
import { build } from "esbuild";

export interface DashboardPageBundle {
  readonly script: string;
  readonly style: string;
}

/** @param packages the `node_modules` folder that contains Grafana's packages */
export async function bundleDashboardPage(packages: string): Promise<DashboardPageBundle> {
  // Use the CommonJS builds, because Node and bundlers interpret the imports in Grafana's ES modules differently.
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
  const outputText = (extension: string) => outputFiles.find(({ path }) => path.endsWith(extension))?.text ?? "";
  return { script: outputText(".js"), style: outputText(".css") };
}
