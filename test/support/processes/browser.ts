/** One tab of Debian's Chromium, driven by the DevTools protocol. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cacheFolder } from "../../../local/cache.ts";
import { installDebianPackages } from "../../../local/debianPackages.ts";
import { pollUntil } from "../cluster/kube.ts";

const PROGRAM = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
const FLAGS = [
  // As root, Chromium starts only if its sandbox is disabled.
  ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
  "--headless",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--hide-scrollbars",
  "--window-size=1120,900",
  "--remote-debugging-port=0",
];

interface Reply {
  readonly id?: number;
  readonly method?: string;
  readonly params?: unknown;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

export class Browser {
  /** Exceptions of the pages' scripts. */
  readonly exceptions: string[] = [];
  readonly #process: ChildProcess;
  readonly #profile: string;
  readonly #socket: WebSocket;
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  #calls = 0;

  private constructor(child: ChildProcess, profile: string, socket: WebSocket) {
    [this.#process, this.#profile, this.#socket] = [child, profile, socket];
    socket.addEventListener("message", ({ data }) => {
      const reply = JSON.parse(String(data)) as Reply;
      if (reply.method === "Runtime.exceptionThrown") this.exceptions.push(JSON.stringify(reply.params));
      this.#waiting.get(reply.id ?? 0)?.(reply);
    });
  }

  static async open(): Promise<Browser> {
    if (!existsSync(PROGRAM))
      await installDebianPackages({ chromium: PROGRAM }, join(cacheFolder(), "packages.log"), console.log);
    const profile = mkdtempSync(join(tmpdir(), "browser-"));
    const child = spawn(PROGRAM, [...FLAGS, `--user-data-dir=${profile}`, "about:blank"], { stdio: "ignore" });
    const address = await pollUntil("the browser has a tab", 120, async () => {
      const [port = ""] = readFileSync(join(profile, "DevToolsActivePort"), "utf8").split("\n");
      const targets = (await (await fetch(`http://127.0.0.1:${port}/json`)).json()) as Record<string, string>[];
      return targets.find(({ type }) => type === "page")?.["webSocketDebuggerUrl"];
    });
    const socket = new WebSocket(address);
    await once(socket, "open");
    const browser = new Browser(child, profile, socket);
    for (const domain of ["Network", "Runtime"]) await browser.call(`${domain}.enable`);
    return browser;
  }

  async call<T>(method: string, params: object = {}): Promise<T> {
    this.#calls += 1;
    const id = this.#calls;
    this.#socket.send(JSON.stringify({ id, method, params }));
    const { result, error } = await new Promise<Reply>((resolve) => this.#waiting.set(id, resolve));
    if (error) throw new Error(`${method}: ${error.message}`);
    return result as T;
  }

  /** @param headers sent with each request from now on */
  async visit(url: string, headers: Readonly<Record<string, string>>): Promise<void> {
    await this.call("Network.setExtraHTTPHeaders", { headers });
    await this.#leave(() => this.call("Page.navigate", { url }));
  }

  async evaluate<T>(expression: string): Promise<T> {
    return (await this.call<{ result: { value: T } }>("Runtime.evaluate", { expression, returnByValue: true })).result
      .value;
  }

  text(): Promise<string> {
    return this.evaluate("document.body.innerText");
  }

  async type(name: string, text: string): Promise<void> {
    await this.evaluate(`document.querySelector("[name=${name}]").focus()`);
    await this.call("Input.insertText", { text });
  }

  /** Waits for the button of a form, clicks it, and waits for the page that follows. */
  async submit(label: string): Promise<void> {
    const button = `[...document.querySelectorAll("button:enabled")].find((one) => one.innerText === ${JSON.stringify(label)})`;
    const click = () => this.evaluate<boolean>(`((button) => (button?.click(), button !== undefined))(${button})`);
    await this.#leave(() => pollUntil(`the button ${label}`, 30, click));
  }

  async photograph(file: string, scheme: "light" | "dark"): Promise<void> {
    await this.call("Emulation.setEmulatedMedia", { features: [{ name: "prefers-color-scheme", value: scheme }] });
    const clip = await this.evaluate(
      "({ x: 0, y: 0, width: innerWidth, height: document.body.scrollHeight, scale: 1 })",
    );
    const { data } = await this.call<{ data: string }>("Page.captureScreenshot", { clip, captureBeyondViewport: true });
    writeFileSync(file, data, "base64");
  }

  async close(): Promise<void> {
    this.#socket.close();
    this.#process.kill();
    await once(this.#process, "exit");
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 10 });
  }

  async #leave(act: () => Promise<unknown>): Promise<void> {
    await this.evaluate("window.isFormer = true");
    await act();
    await pollUntil("the next page", 120, () =>
      this.evaluate<boolean>('!window.isFormer && document.readyState === "complete"'),
    );
  }
}
