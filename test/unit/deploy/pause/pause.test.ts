/** `pause`, `resume` and the pause of a command, against an API server on loopback. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { pause, resume } from "../../../../deploy/index.ts";
import { createCommandPause } from "../../../../deploy/pause/commandPause.ts";
import { locatePause, type PauseTarget } from "../../../../deploy/pause/pause.ts";
import { waitForRunningRepair } from "../../../../deploy/pause/runningRepair.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

interface Stored {
  readonly metadata: { readonly resourceVersion: string; readonly creationTimestamp: string };
  readonly data: Readonly<Record<string, string>>;
}
type Body = Stored & { readonly preconditions?: Stored["metadata"] };

const SINCE = "2027-01-01T10:00:00.000Z";
const STACK_PATH = "/apis/pulumi.com/v1/namespaces/kafka-deploy/stacks/shop";
const repairPod = (name: string, status: object, spec: object = {}) => ({
  metadata: { name },
  spec: { serviceAccountName: "kafka-restore-objects", nodeName: "a", ...spec },
  status,
});

describe("a pause", () => {
  let server: Server;
  let folder: string;
  let stored: Stored | undefined;
  let operatorStack: object | undefined;
  let patches: unknown[];
  let said: string[];
  let listPods: () => object[];
  /** Runs before each request. If it returns a status, the request fails with it. */
  let intercept: (method: string, path: string) => number | undefined;
  let version = 0;

  const store = (data: Stored["data"]): void => {
    stored = { metadata: { resourceVersion: String(++version), creationTimestamp: SINCE }, data };
  };
  function answer(method: string, path: string, body: Body): number | object {
    if (path.endsWith("/pods")) return { items: listPods() };
    if (path === STACK_PATH && method === "PATCH") patches.push(body);
    if (!path.includes("/configmaps")) return (path === STACK_PATH ? operatorStack : undefined) ?? 404;
    if (method === "GET") return stored ?? 404;
    if (method !== "POST" && !stored) return 404;
    const expected = (body.preconditions ?? body.metadata).resourceVersion;
    if (expected !== stored?.metadata.resourceVersion) return 409;
    if (method === "DELETE") stored = undefined;
    else store(body.data);
    return stored ?? {};
  }
  const file = (name: string): string => join(folder, name);
  const options = () => ({ configFile: file("Pulumi.shop.yaml"), env: { KUBECONFIG: file("kubeconfig") } });
  const target = (): PauseTarget => ({
    stack: "shop",
    access: { kubeconfig: file("kubeconfig") },
    namespace: "kafka",
    say: (line) => said.push(line),
  });
  const migration = () => createCommandPause(target(), "migrate volumes", "--local");

  beforeEach(async () => {
    [stored, operatorStack, patches, said, listPods, intercept] = [
      undefined,
      undefined,
      [],
      [],
      () => [],
      () => undefined,
    ];
    server = createServer((request, response) => {
      void text(request).then((body) => {
        const [method, path] = [request.method ?? "", request.url?.split("?")[0] ?? ""];
        const result = intercept(method, path) ?? answer(method, path, JSON.parse(body || "{}") as Body);
        response.writeHead(typeof result === "number" ? result : 200, { "content-type": "application/json" });
        response.end(JSON.stringify(typeof result === "number" ? { kind: "Status" } : result));
      });
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    folder = mkdtempSync(join(tmpdir(), "pause-"));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const kubeconfig = {
      clusters: [{ name: "fake", cluster: { server: address, "insecure-skip-tls-verify": true } }],
      users: [{ name: "fake", user: {} }],
      contexts: [{ name: "fake", context: { cluster: "fake", user: "fake" } }],
      "current-context": "fake",
    };
    writeFileSync(file("kubeconfig"), JSON.stringify(kubeconfig));
    writeFileSync(file("Pulumi.shop.yaml"), "config:\n  kafka-platform:namespace: { name: kafka }\n");
  });
  afterEach(() => {
    server.closeAllConnections();
    server.close();
    rmSync(folder, { recursive: true });
  });

  it("keeps its first reason, and can be begun and ended twice", async () => {
    const first = { reason: "recovery", since: SINCE };
    for (const reason of ["recovery", "other work"])
      assert.deepEqual(await pause("shop", { ...options(), reason }), first);
    assert.deepEqual(stored?.data, { reason: "recovery" });
    assert.deepEqual(await resume("shop", options()), { ended: first, reconciliationRequested: false });
    assert.deepEqual(await resume("shop", options()), { ended: null, reconciliationRequested: false });
  });

  it("is begun and ended by the commands, which tell the user about somebody else's pause", async () => {
    const run = async (name: string, ...args: string[]): Promise<string> => {
      const line = [file("Pulumi.shop.yaml"), "--kubeconfig", file("kubeconfig"), ...args];
      const { stdout, stderr } = await runCommandInProcess(name, line);
      return stdout + stderr;
    };
    assert.match(await run("pause", "--reason", " "), /reason for the pause is empty/);
    assert.match(await run("pause", "--reason", "recovery"), /is paused\. Until you resume/);
    assert.match(await run("pause", "--reason", "other work"), /for another reason \(recovery\)/);
    assert.match(await run("resume"), /is resumed\. It was paused \(recovery\)/);
    assert.equal(stored, undefined);
  });

  it("waits for a repair that was running, but not for one that starts later", async () => {
    const seen: boolean[] = [];
    listPods = () => [
      repairPod("earlier", { phase: seen.push(stored !== undefined) < 3 ? "Running" : "Succeeded" }),
      ...(seen.length > 1 ? [repairPod("later", { phase: "Running" })] : []),
    ];
    await pause("shop", { ...options(), reason: "recovery" });
    assert.deepEqual(seen, [true, true, true]);
  });

  it("does not wait for pods that cannot write, and not forever for a pod that hangs", async () => {
    listPods = () => [
      repairPod("unscheduled", { phase: "Pending" }, { nodeName: undefined }),
      repairPod("no-image", {
        phase: "Pending",
        containerStatuses: [{ state: { waiting: { reason: "ErrImagePull" } } }],
      }),
      repairPod("backup", { phase: "Running" }, { serviceAccountName: "kafka-backup" }),
      repairPod("hanging", { phase: "Running" }),
    ];
    await waitForRunningRepair(locatePause(target()), target().say, 10);
    assert.match(said.join(), /running in pod hanging\.$/);
  });

  it("asks the operator to reconcile when it ends, and keeps the Stack's other annotations", async () => {
    for (const metadata of [{}, { annotations: { team: "shop" } }]) {
      operatorStack = { metadata };
      assert.equal((await resume("shop", options())).reconciliationRequested, true);
    }
    assert.match(
      JSON.stringify(patches[0]),
      /"path":"\/metadata\/annotations","value":{"pulumi.com\/reconciliation-request"/,
    );
    assert.match(JSON.stringify(patches[1]), /"path":"\/metadata\/annotations\/pulumi.com~1reconciliation-request"/);
  });

  it("ends without permissions for the operator's Stack, and warns only if it has seen that Stack", async () => {
    operatorStack = { metadata: {} };
    for (const [forbidden, warnings] of [
      ["GET", 0],
      ["PATCH", 1],
    ] as const) {
      store({ reason: "recovery" });
      intercept = (method, path) => (method === forbidden && path === STACK_PATH ? 403 : undefined);
      const result = await resume("shop", { ...options(), onProgress: target().say });
      assert.deepEqual([stored, result.reconciliationRequested, said.length], [undefined, false, warnings]);
    }
  });

  it("of a command outlasts a failure, and ends with the next run", async () => {
    await assert.rejects(
      migration().during(() => Promise.reject(new Error("stopped"))),
      /stopped/,
    );
    assert.match(said.join("\n"), /stays paused\. .*resume shop --local`/);
    assert.equal(await migration().isLeftOver(), true);
    await migration().during(() => Promise.resolve());
    assert.equal(stored, undefined);
  });

  it("of a person outlasts a command, whether it began before the command, during it or at its very end", async () => {
    const byPerson = async (): Promise<void> => {
      await pause("shop", { ...options(), reason: "recovery" });
    };
    const atTheEnd = (): Promise<void> => {
      intercept = (method) => {
        if (method === "DELETE") store({ reason: "recovery" });
        return undefined;
      };
      return Promise.resolve();
    };
    await byPerson();
    for (const work of [() => Promise.resolve(), byPerson, atTheEnd]) {
      await migration().during(work);
      assert.deepEqual(stored?.data, { reason: "recovery" });
      assert.match(said.at(-1) ?? "", /stays paused \(recovery\)/);
      stored = undefined;
    }
  });
});
