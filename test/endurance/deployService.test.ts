/**
 * Runs examples/deploy-service as a team would. The test starts a copy of the folder as a process, and uses a git
 * repository, one real broker and a real browser. Set SCREENSHOTS=<folder> to save screenshots of the pages.
 */
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { stringify } from "yaml";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import { preview } from "../../deploy/index.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { CI_TOKEN, PROXY_SECRET, ProjectRepository, proxyHeaders } from "../support/deployService/fixtures.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import { Browser } from "../support/processes/browser.ts";

const STACK = "shop";
const FILE = `Pulumi.${STACK}.yaml`;
const PASSPHRASE = "passphrase-of-the-stack";

function stackFile(heap: string, topics: object = {}, orders = "present", more: object = {}): string {
  const settings = {
    ...more,
    preset: "none",
    environment: "dev",
    namespace: { name: `test-${STACK}` },
    kafka: { ...SMALL_STACK_SETTINGS.kafka, replicas: 1, heap, storage: { data: "7Gi" } },
    security: { mode: "scram" },
    topics: { drift: { schedule: null }, items: { ...topics, orders: { partitions: 3, state: orders } } },
  };
  const config = Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value] as const);
  return stringify({ config: Object.fromEntries(config) });
}

function write(file: string, text: string, mode = 0o600): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode });
}

/** Copies the example to a folder, in which the package's name resolves to this checkout. */
function install(folder: string): void {
  cpSync(join(PROJECT_ROOT, "examples", "deploy-service"), folder, { recursive: true });
  const own = join(folder, "node_modules", "kafka-platform");
  const url = (path: string) => JSON.stringify(pathToFileURL(join(PROJECT_ROOT, path)).href);
  write(join(own, "package.json"), JSON.stringify({ exports: { "./*": "./*.mjs" } }));
  write(join(own, "deploy.mjs"), `export * from ${url("deploy/index.ts")};`);
  write(join(own, "program.mjs"), `export { default } from ${url("deploy/program.mjs")};`);
  symlinkSync(join(PROJECT_ROOT, "node_modules", "@pulumi"), join(folder, "node_modules", "@pulumi"));
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

describe("the deploy service, in a browser", function () {
  this.timeout(900_000);
  const home = mkdtempSync(join(tmpdir(), "kafka-platform-service-"));
  const [folder, backend] = [join(home, "service"), join(home, "backend")];
  const stateFile = join(backend, ".pulumi", "stacks", "kafka-platform", `${STACK}.json`);
  let platform: PlatformUnderTest;
  let repository: ProjectRepository;
  let browser: Browser;
  let service: ChildProcess;
  let url: string;
  let credentials: Readonly<Record<string, string>>;
  /** The service's log, and the content of every page that the browser has shown. */
  const said: string[] = [];

  function setCredentials(change: Readonly<Record<string, string>> = {}): void {
    const lines = Object.entries({ ...credentials, ...change }).map(([name, value]) => `${name}='${value}'\n`);
    write(join(folder, "stacks", `${STACK}.env`), lines.join(""));
  }

  async function start(): Promise<void> {
    const own = { PUBLIC_URL: url, PORT: new URL(url).port, REPOSITORY: repository.folder, PROXY_SECRET, CI_TOKEN };
    service = spawn(process.execPath, ["index.ts"], { cwd: folder, env: { ...process.env, ...own }, detached: true });
    for (const stream of [service.stdout, service.stderr]) stream?.on("data", (data) => said.push(String(data)));
    await pollUntil("the service answers", 120, async () => (await fetch(`${url}/health`)).ok);
  }

  /** Kills the service together with the Pulumi engine and its providers, as happens when a container stops. */
  async function kill(): Promise<void> {
    assert.ok(service.pid);
    process.kill(-service.pid, "SIGKILL");
    await once(service, "exit");
  }

  const visit = (name: string, path: string) => browser.visit(url + path, proxyHeaders(name));

  /** Waits until the open page shows the expected text, without reloading the page. */
  async function shows(wanted: RegExp, part = ".status"): Promise<void> {
    let text = "";
    await pollUntil(`the page says ${String(wanted)}`, 600, async () => {
      text = await browser.evaluate<string>(`document.querySelector("${part}").innerText`);
      return wanted.test(text) || /^(?:Not finished|Refused by rules|No changes|Applied)/.test(text);
    });
    said.push(await browser.evaluate("document.body.innerHTML"));
    assert.match(text, wanted, await browser.text());
  }

  async function photograph(name: string): Promise<void> {
    const pictures = process.env["SCREENSHOTS"];
    if (pictures === undefined) return;
    await pollUntil("all buttons work", 30, () => browser.evaluate<boolean>('!document.querySelector(":disabled")'));
    for (const scheme of ["light", "dark"] as const)
      await browser.photograph(join(pictures, `${name}-${scheme}.png`), scheme);
  }

  before(async () => {
    platform = await PlatformUnderTest.open(STACK, {});
    const [{ kubeconfig }, { env }] = [await ensureEmbeddedCluster(), await ensurePulumiEngine()];
    const own = {
      KUBECONFIG: kubeconfig,
      PULUMI_BACKEND_URL: `file://${backend}`,
      PULUMI_CONFIG_PASSPHRASE: PASSPHRASE,
    };
    credentials = { ...env, ...own };
    mkdirSync(backend);
    install(folder);
    setCredentials();
    repository = new ProjectRepository(join(home, "project"), { [FILE]: stackFile("256m") });
    url = `http://127.0.0.1:${await freePort()}`;
    [browser] = await Promise.all([Browser.open(), start()]);
  });
  after(async () => {
    await Promise.allSettled([kill(), browser.close()]);
    await platform.close();
    rmSync(home, { recursive: true, force: true });
  });

  it("one user proposes a change, a second approves it, and a third joins later and watches the deployment", async () => {
    await visit("alice", "/");
    await browser.type("title", "A platform for orders");
    await browser.submit("Preview");
    await shows(/Needs approval Somebody else has to approve your change/);
    assert.match(await browser.text(), /New stack\s+Kafka \d[^]*The stack's state is empty/);
    await visit("bob", "/proposals/1");
    await browser.submit("Approve");
    await browser.submit("Apply");
    await shows(/created /);
    await visit("carol", "/proposals/1");
    await shows(/^Applying Approved by bob@example\.com.*StatefulSet/s);
    await photograph("applying");
    await shows(/^Applied/);
    await platform.pods.untilReady("kafka", 1);
  });

  it("the plan of a pull request shows the restart and the setting that causes it", async () => {
    repository.pullRequest(7, { [FILE]: stackFile("300m", { refunds: { partitions: 3 } }) });
    await visit("alice", "/");
    await browser.type("title", "A topic for refunds, and more heap");
    await browser.type("pullRequest", "7");
    await browser.submit("Preview");
    await visit("bob", "/proposals/2");
    await shows(/^Needs approval/);
    assert.match(await browser.text(), /restart.*kafka\.heap: "256m" → "300m"/s);
    await photograph("plan");
  });

  const project = join(folder, "data", "work", "2", "project");
  function kube(...args: readonly string[]): string {
    const all = ["--namespace", platform.stack.namespace, ...args];
    return execFileSync(findKubectl(cacheFolder()), all, {
      env: { ...process.env, ...credentials },
      encoding: "utf8",
    }).trim();
  }

  it("a preview with a read-only ServiceAccount, as in the CI workflows, gets the same fingerprint", async () => {
    const { namespace } = platform.stack;
    const [name, account] = [`${namespace}-reader`, `--serviceaccount=${namespace}:reader`];
    kube("create", "serviceaccount", "reader");
    kube(
      "create",
      "clusterrole",
      name,
      "--verb=get",
      "--resource=secrets,roles,rolebindings,clusterroles,clusterrolebindings",
    );
    for (const role of ["view", name])
      kube("create", "clusterrolebinding", `${name}-${role}`, `--clusterrole=${role}`, account);
    const config = JSON.parse(kube("config", "view", "--flatten", "--minify", "--output=json")) as { users: object[] };
    const users = config.users.map((one) => ({ ...one, user: { token: kube("create", "token", "reader") } }));
    write(join(home, "reader"), JSON.stringify({ ...config, users }));
    const env = { ...credentials, KUBECONFIG: join(home, "reader") };
    const { fingerprint } = await preview(STACK, { workDir: project, configFile: join(project, FILE), env });
    assert.equal(fingerprint, await browser.evaluate('document.querySelector("[name=fingerprint]").value'));
  });

  it("the API server accepts the service's manifests", () => {
    const taken = kube("apply", "--dry-run=server", "--validate=strict", "--filename", join(folder, "kubernetes.yaml"));
    assert.equal(taken.split("\n").length, 4);
  });

  const differences: Readonly<Record<string, () => void>> = {
    target: () => {
      cpSync(backend, `${backend}-copy`, { recursive: true });
      setCredentials({ PULUMI_BACKEND_URL: `file://${backend}-copy` });
    },
    versions: () => {
      const env = { ...process.env, ...credentials };
      const real = execFileSync("sh", ["-c", "command -v pulumi"], { env, encoding: "utf8" }).trim();
      const newer = `#!/bin/sh\n[ "$1" = version ] && echo v3.999.0 && exit\nexec "${real}" "$@"\n`;
      write(join(home, "bin", "pulumi"), newer, 0o755);
      setCredentials({ PATH: [join(home, "bin"), env["PATH"]].join(delimiter) });
    },
    "settings, steps": () => {
      write(join(project, FILE), readFileSync(join(project, FILE), "utf8").replace("300m", "310m"));
    },
    state: () => {
      type Resource = { type: string; inputs: { metadata: { annotations?: object } } };
      const state = JSON.parse(readFileSync(stateFile, "utf8")) as {
        checkpoint: { latest: { resources: Resource[] } };
      };
      const changed = state.checkpoint.latest.resources.find(({ type }) => type === "kubernetes:core/v1:Service");
      assert.ok(changed);
      changed.inputs.metadata.annotations = { "example.com/by": "somebody else" };
      write(stateFile, JSON.stringify(state));
    },
    steps: () => {
      const imports = 'import * as pulumi from "@pulumi/pulumi";\nimport program from "kafka-platform/program";';
      const more = 'export default () => (new pulumi.ComponentResource("test:index:More", "more"), program());';
      write(join(project, "index.mjs"), `${imports}\n${more}\n`);
    },
  };
  for (const [parts, change] of Object.entries(differences)) {
    it(`a plan that differs in ${parts} after its approval is rejected, and nothing is changed`, async () => {
      const approved = readFileSync(stateFile, "utf8");
      await browser.submit("Approve");
      change();
      const [state, { metadata }] = [readFileSync(stateFile, "utf8"), await platform.pods.get("kafka-0")];
      await browser.submit("Apply");
      await shows(/differs from the approved plan.*Nothing was changed/s);
      const entry = await browser.evaluate('document.querySelector("#history li:last-child p").textContent');
      const [stateAfter, pod] = [readFileSync(stateFile, "utf8"), await platform.pods.get("kafka-0")];
      setCredentials();
      write(stateFile, approved);
      await browser.submit("Preview again");
      await shows(/^Needs approval/);
      assert.equal(entry, `rejected the update, because the plan differs in: ${parts}`);
      assert.ok(stateAfter === state);
      assert.equal(pod.metadata?.uid, metadata?.uid);
    });
  }

  it("the service reports that it was killed during a rolling restart, and a new approval finishes the change", async () => {
    const former = (await platform.pods.get("kafka-0")).metadata?.uid;
    await browser.submit("Approve");
    await browser.submit("Apply");
    await pollUntil("the broker restarts", 600, async () => {
      const { metadata } = await platform.pods.get("kafka-0");
      return metadata?.deletionTimestamp !== undefined || metadata?.uid !== former;
    });
    await kill();
    await shows(/The service does not answer/, ".offline:not([hidden])");
    await start();
    await shows(/exited during this update.*Job \S+ was in progress/s);
    await photograph("interrupted");
    // The Job finishes the restart by itself, which changes the plan and would invalidate an earlier approval.
    await pollUntil("the new broker is Ready", 300, async () =>
      (await platform.pods.list("kafka")).some((pod) => pod.metadata?.uid !== former && isPodReady(pod)),
    );
    await browser.submit("Preview again");
    await shows(/^Needs approval/);
    await browser.submit("Approve");
    await browser.submit("Apply");
    await shows(/Another operation holds the stack's lock.*pid \d+/s);
    await browser.submit("Release the lock of a dead process");
    await browser.submit("Apply");
    await shows(/^Applied/);
    const [pod] = await platform.pods.untilReady("kafka", 1);
    assert.match(JSON.stringify(pod?.spec), /-Xmx300m/);
  });

  it("a topic deletion is listed before 45 new topics, and is approved only after the stack's name is typed", async () => {
    const billing = Array.from({ length: 45 }, (_, index) => [`billing.t${index}`, { partitions: 1 }] as const);
    const topics = { ...Object.fromEntries(billing), refunds: { partitions: 3 } };
    repository.pullRequest(8, { [FILE]: stackFile("300m", topics, "absent") });
    await visit("alice", "/");
    await browser.type("title", "Topics for billing");
    await browser.type("pullRequest", "8");
    await browser.submit("Preview");
    const path = await browser.evaluate<string>("location.pathname");
    await visit("bob", path);
    await shows(/^Needs approval/);
    await shows(/^Data that is lost\s+orders: deleted, with all its records$/, "#plan > :first-child.danger");
    assert.match(await browser.text(), /and \d more: \d new/);
    await photograph("deletion");
    const headers = { authorization: `Bearer ${CI_TOKEN}`, accept: "text/markdown" };
    const comment = await (await fetch(`${url}/api${path}`, { headers })).text();
    assert.match(comment, /with data loss\n\nFingerprint: .*\n\n.*Data that is lost.*\n.*\norders: deleted/);
    await browser.type("confirmed", "y");
    await browser.submit("Approve");
    assert.match(await browser.text(), /This plan deletes data\. Type shop/);
    await visit("bob", path);
    await browser.type("confirmed", STACK);
    await browser.submit("Approve");
    await shows(/^Approved/);
    await browser.submit("Close without applying");
  });

  it("a restart waits for its maintenance window, and the restarted service applies it when the window opens", async () => {
    async function proposeAndApply(title: string): Promise<void> {
      await visit("alice", "/");
      await browser.type("title", title);
      await browser.submit("Preview");
      await visit("bob", await browser.evaluate<string>("location.pathname"));
      await shows(/^Needs approval/);
      await browser.submit("Approve");
      await browser.submit("Apply");
    }
    // If this test runs alone, the stack must be deployed first.
    if (!existsSync(stateFile)) {
      await proposeAndApply("A platform for orders");
      await shows(/^Applied/);
    }
    const previous = (await platform.pods.get("kafka-0")).metadata?.uid;
    // The window opens in one to two minutes, which leaves time for the preview and the first update.
    const opens = new Date((Math.ceil(Date.now() / 60_000) + 1) * 60_000);
    const from = opens.toISOString().slice(11, 16);
    const maintenance = { windows: [{ days: [WEEKDAYS[opens.getUTCDay()]], from, to: from }] };
    repository.commit(
      { [FILE]: stackFile("320m", { refunds: { partitions: 3 } }, "present", { maintenance }) },
      "dana",
    );
    await proposeAndApply("More heap in the window");
    await shows(/^Waiting for the window Approved by bob@example\.com/);
    await shows(/kafka\.heap: "\d+m" → "320m"/, "#held");
    assert.equal(await browser.evaluate('document.querySelector("#status time").dateTime'), opens.toISOString());
    assert.equal((await platform.pods.get("kafka-0")).metadata?.uid, previous);
    await kill();
    await start();
    await shows(/^Applied/);
    const [pod] = await platform.pods.untilReady("kafka", 1);
    assert.match(JSON.stringify(pod?.spec), /-Xmx320m/);
    assert.ok(Number(pod?.metadata?.creationTimestamp) >= opens.getTime());
    assert.equal((await browser.text()).match(/started the update that had waited/gi)?.length, 1);
  });

  it("no secret appears in a page, the log or the history", async () => {
    await visit("carol", "/");
    await photograph("home");
    const { items } = await platform.pods.core.listNamespacedSecret({ namespace: platform.stack.namespace });
    const passwords = items
      .flatMap(({ data = {} }) => Object.entries(data))
      .filter(([key, value]) => value.length > 20 && !/^(?:username|bootstrap)|cluster/i.test(key))
      .flatMap(([, value]) => [value, Buffer.from(value, "base64").toString()]);
    const history = globSync(join(folder, "data", "proposals", "*")).map((file) => readFileSync(file, "utf8"));
    assert.ok(passwords.length > 0 && history.length === 4);
    const all = [...said, ...history].join("\n");
    assert.match(all, /"who":"bob@example\.com","what":"approved it"/);
    for (const secret of [...passwords, PASSPHRASE, PROXY_SECRET, CI_TOKEN]) assert.ok(!all.includes(secret));
    assert.deepEqual(browser.exceptions, []);
  });
});
