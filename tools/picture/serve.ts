/** The page on a port of this machine, with Grafana's icons: a browser fetches none from files. */
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { Page } from "./bundle.ts";
import type { Shown } from "./shown.ts";

/** Where the panels look for icons. */
const ICONS = "/public/build/";

export interface Server {
  readonly url: string;
  close(): Promise<void>;
}

export async function serve({ script, style }: Page, packages: string, shown: Shown): Promise<Server> {
  // Else a `</script>` in a text would end the script.
  const data = JSON.stringify(shown).replaceAll("<", "\\u003c");
  const scripts = `<script>shown = ${data}</script><script src="/page.js"></script>`;
  const html = `<!doctype html><meta charset="utf-8"><style>${style}</style><body>${scripts}`;
  const answer = (path: string): readonly [type: string, text: string] | undefined => {
    if (path === "/") return ["text/html", html];
    if (path === "/page.js") return ["text/javascript", script];
    const icon = join(packages, "@grafana", "ui", "dist", "public", path.slice(ICONS.length));
    return path.startsWith(ICONS) && existsSync(icon) ? ["image/svg+xml", readFileSync(icon, "utf8")] : undefined;
  };
  const server = createServer(({ url = "" }, response) => {
    const [type, text] = answer(url) ?? [];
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
