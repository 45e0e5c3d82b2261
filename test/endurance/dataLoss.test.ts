/** Deploys a change that deletes records on a real broker, with the command line, the library and plain Pulumi. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { stringify } from "yaml";
import type { SettingsInput } from "../../components/schema.ts";
import type { Losses, OperationResult } from "../../deploy/index.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

const STACK = "data-loss";
/** The command line only finds a stack's file in the project's folder. */
const FILE = join(PROJECT_ROOT, `Pulumi.${STACK}.yaml`);
const DELETED = "payments: deleted, with all its records";

type Topics = NonNullable<NonNullable<SettingsInput["topics"]>["items"]>;

function configure(items: Topics, heap = "256m", more: SettingsInput = {}): void {
  const settings = {
    preset: "none",
    environment: "dev",
    namespace: { name: `test-${STACK}` },
    kafka: { ...SMALL_STACK_SETTINGS.kafka, replicas: 1, heap, diskGuard: null, defaultPartitions: 1 },
    controllers: { mode: "combined" },
    verify: { enabled: false },
    topics: { drift: { schedule: null }, items },
    ...more,
  };
  const config = Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value] as const);
  writeFileSync(FILE, stringify({ config: Object.fromEntries(config) }));
}

describe("a change that deletes records", function () {
  this.timeout(600_000);
  let backend: string;
  let platform: PlatformUnderTest;
  let env: NodeJS.ProcessEnv;

  /** @param answer typed at the prompt for the stack's name */
  async function run([command = "", ...args]: readonly string[], answer?: string) {
    const child = spawn(command, args, { cwd: PROJECT_ROOT, env });
    const printed = { stdout: "", stderr: "" };
    for (const stream of ["stdout", "stderr"] as const)
      child[stream].on("data", (data) => {
        printed[stream] += String(data);
        if (/to continue: |\[y\/N\] /.test(String(data))) child.stdin.write(`${answer ?? ""}\r`);
      });
    if (answer === undefined) child.stdin.end();
    await once(child, "close");
    return { code: child.exitCode, ...printed };
  }

  async function succeeds(...words: readonly string[]) {
    const result = await run(words);
    assert.equal(result.code, 0, result.stdout + result.stderr);
    return result;
  }

  const deploy = (verb: string, ...flags: readonly string[]) =>
    succeeds(process.execPath, "deploy/command.mjs", "deploy", verb, STACK, ...flags);
  const plan = async () => JSON.parse((await deploy("preview", "--json")).stdout) as OperationResult & Losses;
  const upInTerminal = (answer: string) =>
    run(["script", "-qec", `"${process.execPath}" deploy/command.mjs deploy up ${STACK}`, "/dev/null"], answer);

  before(async () => {
    backend = mkdtempSync(join(tmpdir(), "kafka-platform-data-loss-"));
    platform = await PlatformUnderTest.open(STACK, {});
    const [{ kubeconfig }, engine] = [await ensureEmbeddedCluster(), await ensurePulumiEngine()];
    const state = { PULUMI_BACKEND_URL: `file://${backend}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    env = { ...process.env, ...engine.env, ...state, KUBECONFIG: kubeconfig };
    await succeeds("pulumi", "stack", "init", STACK, "--no-select");
    configure({ orders: { retention: "30d", partitions: 2 }, payments: {} });
    await deploy("up", "--yes");
  });
  after(async () => {
    rmSync(FILE, { force: true });
    await platform.close();
    rmSync(backend, { recursive: true, force: true });
  });

  const orders = (retention: string): Topics => ({
    orders: { retention, partitions: 2 },
    payments: { state: "absent" },
  });

  it("is listed first in the JSON plan and in `pulumi preview`, even among 45 new topics", async () => {
    const billing = Object.fromEntries(Array.from({ length: 45 }, (_, index) => [`billing.t${index}`, {}]));
    configure({ ...billing, ...orders("30d") });
    const json = await plan();
    assert.deepEqual(Object.entries(json).slice(0, 2), [
      ["losesData", true],
      ["lostData", [DELETED]],
    ]);
    assert.equal(json.topicPlan[0], DELETED);
    const { stdout } = await succeeds("pulumi", "preview", "--stack", STACK, "--non-interactive", "--color=never");
    // The engine warns of each plugin that it finds on the PATH, before the program runs.
    const own = stdout.replaceAll(/^.*warning: using pulumi-.*\n/gm, "");
    assert.match(own, new RegExp(`Diagnostics:\\n.*\\n +warning: This deployment deletes data:\\n +${DELETED}\\n`));
  });

  it("is applied in a terminal only after the stack's name is typed, and is not reported again", async () => {
    configure(orders("30d"));
    const declined = await upInTerminal("y");
    assert.equal(declined.code, 2, declined.stdout);
    assert.match(
      stripVTControlCharacters(declined.stdout),
      new RegExp(`^Stack .*\\s+Data that is lost:\\s+${DELETED}`, "m"),
    );
    const confirmed = await upInTerminal(STACK);
    assert.equal(confirmed.code, 0, confirmed.stdout);
    const { stdout } = await deploy("tool", "kafka-topics.sh", "--list");
    assert.deepEqual(stdout.match(/^(?:orders|payments)$/gm), ["orders"]);
    const { losesData, isUpToDate } = await plan();
    assert.deepEqual({ losesData, isUpToDate }, { losesData: false, isUpToDate: true });
  });

  it("is applied without an extra flag in unattended deployments, which print the data loss", async () => {
    configure(orders("20d"));
    assert.match((await deploy("up", "--yes")).stdout, /Data that is lost:\n {2}orders: retention\.ms 30d → 20d/);
    configure(orders("10d"));
    const approved = await deploy("up", "--approved", (await plan()).fingerprint ?? "");
    assert.match(approved.stderr, /deletes data:\n {2}orders: retention\.ms 20d → 10d/);
    configure(orders("5d"));
    const program = `await (await import("./deploy/index.ts")).up("${STACK}");`;
    const library = await succeeds(process.execPath, "--input-type=module", "--eval", program);
    assert.match(library.stderr, /deletes data:\n {2}orders: retention\.ms 10d → 5d/);
  });

  it("leaves an accurate restart plan if its deployment restarts the broker and then fails", async () => {
    const shrunk: Topics = { ...orders("5d"), orders: { retention: "5d", partitions: 1 } };
    configure(shrunk, "288m", allowUntilTomorrow("the reconcile Job must fail", "partitions-decreased"));
    const up = [process.execPath, "deploy/command.mjs", "deploy", "up", STACK, "--yes"];
    const refused = await run(up);
    assert.equal(refused.code, 3, refused.stderr);
    assert.match(refused.stderr, /\[topic-differs\] topics\.items\.orders/);
    // The preview foresees the failure only if it reads Kafka.
    const failed = await run([...up, "--lookup-seconds", "0"]);
    assert.equal(failed.code, 5, failed.stderr);
    configure(orders("5d"), "288m");
    assert.deepEqual((await plan()).restartPlan, [
      "brokers: no restart; the interrupted deployment has already applied",
      '  kafka.heap: "256m" → "288m"',
    ]);
    configure(orders("5d"));
    assert.match(
      (await plan()).restartPlan.join("\n"),
      /^brokers: kafka-0 restarts.*\n {2}kafka\.heap: "288m" → "256m"$/,
    );
  });
});
