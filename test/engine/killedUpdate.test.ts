/**
 * Kills a real update, and checks its lock, its processes and its pending operations. The provider writes files, so no
 * cluster is needed. A creation hangs for as long as its file is a named pipe.
 */
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { clearPendingOperations } from "../../deploy/engine/killed/pendingOperations.ts";
import { probeLock } from "../../deploy/engine/killed/stackLock.ts";
import { runOperation } from "../../deploy/engine/runOperation.ts";
import {
  cancel,
  type DeployEvent,
  PlanMissingError,
  preview,
  StackLockedError,
  type UpOptions,
  up,
} from "../../deploy/index.ts";
import { ensurePulumiEngine } from "../../local/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { describeOnLinux } from "../support/linuxOnly.ts";
import { projectPath } from "../support/paths.ts";

const PASSWORD = "a-password-in-the-state";
/** The provider stores a Secret's data in this form. */
const ENCODED_PASSWORD = btoa(PASSWORD);
const PENDING_OR_PLAIN = new RegExp(`pending_operations|${PASSWORD}|${ENCODED_PASSWORD}`);
const PROGRAM = `
const k8s = require("@pulumi/kubernetes");
const provider = new k8s.Provider("files", { renderYamlToDirectory: "files", kubeconfig: "" });
let dependsOn = [];
for (const name of process.env.SECRET_NAMES.split(",")) {
  const args = { metadata: { name, namespace: "kafka" }, stringData: { password: "${PASSWORD}" } };
  dependsOn = [new k8s.core.v1.Secret(name, args, { provider, dependsOn })];
}`;

describeOnLinux("an update that is killed while it creates an object", function () {
  this.timeout(180_000);
  const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-killed-"));
  const manifests = join(workDir, "files", "1-manifest");
  const messages: string[] = [];
  let env: Record<string, string>;
  let child: ChildProcess;

  const manifestOf = (name: string): string => join(manifests, `v1-secret-kafka-${name}.yaml`);
  const readState = (): string => readFileSync(join(workDir, ".pulumi/stacks/killed/dev.json"), "utf8");
  const onEvent = (event: DeployEvent): void => {
    if (event.kind === "message") messages.push(event.message.text);
  };
  const options = (names = "first"): UpOptions => ({
    workDir,
    env: { ...env, SECRET_NAMES: names },
    dataLoss: "allow",
    onEvent,
  });
  const pulumi = (...args: string[]): string =>
    execFileSync("pulumi", [...args, "--stack", "dev"], { cwd: workDir, env: { ...process.env, ...env } }).toString();
  const listEngineProcesses = (): number[] =>
    globSync("/proc/[0-9]*").flatMap((folder) => {
      try {
        const isOwn = readFileSync(join(folder, "environ"), "utf8").includes(`=file://${workDir}\0`);
        return isOwn ? [Number(folder.slice("/proc/".length))] : [];
      } catch {
        return [];
      }
    });

  async function startHangingUpdate(name: string): Promise<void> {
    execFileSync("mkfifo", [manifestOf(name)]);
    const script = `import { up } from "${pathToFileURL(projectPath("deploy/engine/operations.ts")).href}";
      await up("dev", { ...${JSON.stringify(options(`first,${name}`))}, create: true });`;
    child = spawn(process.execPath, ["--input-type=module", "-e", script], { stdio: ["ignore", "ignore", "inherit"] });
    const isCreating = new RegExp(`"pending_operations".*Secret::${name}"`, "s");
    await pollUntil("the creation is pending", 120, () => Promise.resolve().then(() => isCreating.test(readState())));
  }

  async function killUpdate(name: string): Promise<void> {
    assert.notDeepEqual(listEngineProcesses(), []);
    child.kill("SIGKILL");
    await pollUntil("the engine and its plugins exit", 20, () => Promise.resolve(listEngineProcesses().length === 0));
    rmSync(manifestOf(name));
  }

  before(async () => {
    writeFileSync(
      join(workDir, "Pulumi.yaml"),
      "name: killed\nruntime: { name: nodejs, options: { typescript: false } }",
    );
    writeFileSync(join(workDir, "index.js"), PROGRAM);
    writeFileSync(join(workDir, "package.json"), "{}");
    symlinkSync(projectPath("node_modules"), join(workDir, "node_modules"));
    mkdirSync(manifests, { recursive: true });
    env = {
      ...(await ensurePulumiEngine()).env,
      PULUMI_BACKEND_URL: `file://${workDir}`,
      PULUMI_CONFIG_PASSPHRASE: "test",
      KUBECONFIG: join(workDir, "no-cluster"),
    };
    await startHangingUpdate("second");
  });
  beforeEach(() => {
    messages.length = 0;
  });
  after(() => {
    child.kill("SIGKILL");
    for (const pid of listEngineProcesses()) process.kill(pid, "SIGKILL");
    rmSync(workDir, { recursive: true });
  });

  it("keeps its state and its lock while it is running", async () => {
    const before = readState();
    await clearPendingOperations("dev", options());
    assert.match(messages.join("\n"), /were not cleared.*is locked/);
    assert.match((await probeLock("dev", options())).join("\n"), /created by .* \(pid \d+\)/);
    assert.equal(readState(), before);
    assert.equal(globSync(".pulumi/locks/**/*.json", { cwd: workDir }).length, 1);
  });

  it("leaves no process behind", () => killUpdate("second"));

  it("makes the next deployment report the lock before its preview", async () => {
    const checkPlan = (): never => assert.fail("The preview has run.");
    await assert.rejects(up("dev", { ...options(), dataLoss: "refuse", checkPlan }), (error) => {
      assert.ok(error instanceof StackLockedError, String(error));
      assert.match(error.message, new RegExp(`@${hostname()} \\(pid \\d+\\) at \\d{4}-.*cancel dev`, "s"));
      return true;
    });
  });

  it("has its pending operation cleared by cancel, which keeps secrets encrypted", async () => {
    const plainResources = (): unknown =>
      (JSON.parse(pulumi("stack", "export", "--show-secrets")) as { deployment: { resources: unknown } }).deployment
        .resources;
    const before = plainResources();
    await cancel("dev", options());
    assert.deepEqual(messages, ["Cleared 1 pending operation of a killed deployment."]);
    assert.doesNotMatch(readState(), PENDING_OR_PLAIN);
    assert.deepEqual(plainResources(), before);
    assert.ok(JSON.stringify(before).includes(ENCODED_PASSWORD));
  });

  it("is not reported as locked afterwards, and the probe writes nothing", async () => {
    const before = readState();
    assert.deepEqual(await probeLock("dev", options()), []);
    assert.equal(readState(), before);
    assert.deepEqual(globSync(".pulumi/{locks,history}/**/*.json", { cwd: workDir }), []);
  });

  it("leaves an object that is adopted if it exists, and is deleted if the next deployment lacks it", async () => {
    await startHangingUpdate("third");
    await killUpdate("third");
    writeFileSync(manifestOf("third"), "");
    pulumi("cancel", "--yes");
    const find = () => Promise.resolve({ uid: "1", fieldManager: "pulumi-kubernetes-1" });
    const connect = () => Promise.resolve({ find, expireJob: () => Promise.resolve() });
    const before = readState();
    await clearPendingOperations("dev", { ...options(), keepsPlan: true }, connect);
    assert.equal(readState(), before);
    await clearPendingOperations("dev", options(), connect);
    assert.doesNotMatch(readState(), PENDING_OR_PLAIN, messages.join("\n"));
    // The library previews only programs that have a platform.
    await assert.rejects(preview("dev", options("first,third")), PlanMissingError);
    const { result } = await runOperation("dev", "state", options("first,third"), (stack, engine) =>
      stack.preview(engine),
    );
    assert.deepEqual(
      result.steps.map(({ op, name }) => `${op} ${name}`),
      ["update third"],
    );
    await up("dev", options());
    assert.deepEqual(["first", "third"].map(manifestOf).map(existsSync), [true, false]);
  });

  it("has its pending operation cleared by the next deployment, if Pulumi released the lock", async () => {
    await startHangingUpdate("fourth");
    await killUpdate("fourth");
    pulumi("cancel", "--yes");
    await up("dev", options("first,fourth"));
    assert.doesNotMatch(messages.join("\n"), /Attempting to deploy/);
    assert.doesNotMatch(readState(), /pending_operations/);
    assert.match(readFileSync(manifestOf("fourth"), "utf8"), new RegExp(ENCODED_PASSWORD));
  });
});
