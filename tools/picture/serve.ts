/** Serves the page and Grafana's icons on a local port, because a browser does not fetch icons from file URLs. */
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { DashboardPageBundle } from "./bundle.ts";
import type { DashboardWithData } from "./dashboardData.ts";

/** The URL path from which the panels load icons. */
const ICONS = "/public/build/";

export interface DashboardPageServer {
  readonly url: string;
  close(): Promise<void>;
}

export async function serveDashboardPage(
  { script, style }: DashboardPageBundle,
  packages: string,
  dashboard: DashboardWithData,
): Promise<DashboardPageServer> {
  // Escape `<`, because a `</script>` in the data would otherwise end the script.
  const data = JSON.stringify(dashboard).replaceAll("<", "\\u003c");
  const scripts = `<script>shown = ${data}</script><script src="/page.js"></script>`;
  const html = `<!doctype html><meta charset="utf-8"><style>${style}</style><body>${scripts}`;
  const findContent = (path: string): readonly [type: string, text: string] | undefined => {
    if (path === "/") return ["text/html", html];
    if (path === "/page.js") return ["text/javascript", script];
    const icon = join(packages, "@grafana", "ui", "dist", "public", path.slice(ICONS.length));
    return path.startsWith(ICONS) && existsSync(icon) ? ["image/svg+xml", readFileSync(icon, "utf8")] : undefined;
  };
  const server = createServer(({ url = "" }, response) => {
    const [type, text] = findContent(url) ?? [];
    response.writeHead(text === undefined ? 404 : 200, type === undefined ? {} : { "content-type": type }).end(text);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
