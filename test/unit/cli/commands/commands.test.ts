/** Tests `init`, the totals of `config check`, `preview --set`, and which platform `backup` and `dr` act on. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { withOverriddenSettings } from "../../../../deploy/settingsOverrides.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { SettingsError } from "../../../../stacks/settings/load.ts";
import { startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

describe("commands", function () {
  this.timeout(240_000);
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "commands-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const run = async (words: string) => {
    const env = { ...process.env, KUBECONFIG: join(folder, "none") };
    const child = spawn(process.execPath, [join(PROJECT_ROOT, "deploy/command.mjs"), ...words.split(" ")], {
      cwd: folder,
      env,
    });
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    return { code: child.exitCode, stdout, stderr };
  };

  describe("init", () => {
    it("writes a stack without warnings in each environment, whose user's Secret reaches an application", async () => {
      for (const stack of ["My_shop", "prod"]) {
        const { stdout } = await runCommandInProcess("init", ["--stack", stack], folder);
        assert.match(
          stdout,
          new RegExp(`pulumi login.*\n  pulumi stack init ${stack}\n  npx kafka-platform up ${stack}\n`),
        );
        assert.equal(stdout.includes(`start ${stack}`), stack !== "prod");
        assert.deepEqual(loadStackSettings(stack, { dir: folder, isNew: true }).warnings, []);
      }
      const { settings } = loadStackSettings("My_shop", { dir: folder });
      assert.deepEqual([settings.namespace.name, settings.security.mode], ["kafka-my-shop", "scram-tls"]);
      const files = (await renderStackManifests(settings)).map(({ file }) => file);
      assert.ok(files.includes("secret-my-shop-apps-kafka-client-app.yaml"), files.join());
    });

    it("keeps an existing stack file, and writes no project files in a checkout", async () => {
      const before = readFileSync(join(PROJECT_ROOT, "Pulumi.dev.yaml"), "utf8");
      const { stdout } = await runCommandInProcess("init", []);
      assert.match(stdout, /^kept {2}Pulumi\.dev\.yaml\n\n.*\n {2}npx kafka-platform start dev\n/);
      assert.equal(readFileSync(join(PROJECT_ROOT, "Pulumi.dev.yaml"), "utf8"), before);
    });

    it("rejects an invalid stack name", async () => {
      const { code, stderr } = await run("init --stack ../shop");
      assert.deepEqual([code, existsSync(join(folder, "Pulumi.yaml"))], [1, false]);
      assert.match(stderr, /'\.\.\/shop' is invalid\. Expected letters/);
    });
  });

  it("config check lists the images", async () => {
    const args = "check --preset none --env dev --set imageRegistry=mirror.example.com".split(" ");
    const { stdout } = await runCommandInProcess("config", args);
    assert.match(stdout, /^IMAGE +PODS\nmirror\.example\.com\/apache\/kafka:\S+ +kafka\b/m);
  });

  it("config check ends with the stack's resource requests", async () => {
    const sizes = "--set kafka.resources.requests.cpu=1 --set kafka.storage.data=100Gi --set kafka.replicas=3";
    const { stdout } = await runCommandInProcess("config", `check --preset none --env dev ${sizes}`.split(" "));
    const rows =
      stdout
        .trimEnd()
        .split("\n\n")
        .at(-1)
        ?.split("\n")
        .map((line) => line.split(/ {2,}/)) ?? [];
    assert.deepEqual(rows[0], ["REQUESTS", "PODS", "CORES", "MEMORY", "DISK"]);
    // The CPU total includes 10m for each sidecar.
    assert.match(rows.find(([app]) => app === "kafka")?.join() ?? "", /^kafka,3,3\.03,[\d.]+ GiB,300 GiB$/);
    const pods = rows.slice(1, -1).reduce((sum, row) => sum + Number(row[1]), 0);
    assert.deepEqual(rows.at(-1)?.slice(0, 2), ["total", String(pods)]);
  });

  describe("check of a production stack", () => {
    const check = async (...flags: string[]): Promise<string> =>
      (
        await runCommandInProcess("check", [
          "--preset",
          "none",
          "--env",
          "prod",
          "--set",
          "security.mode=scram-tls",
          ...flags,
        ])
      ).stdout;
    const NOTE = /^These requests are for a new stack\. .*--set podDefaults=1\.$/m;

    it("reports the requests of a new stack, and states that assumption", async () => {
      const stdout = await check();
      assert.match(stdout, /^kafka-controller +3 +1\.53 /m);
      assert.match(stdout, NOTE);
      assert.match(stdout, /^total .*\n$(?!\n)/m);
    });

    it("assumes nothing if podDefaults is set", async () => {
      const [older, latest] = [await check("--set", "podDefaults=1"), await check("--set", "podDefaults=2")];
      assert.match(older, /^kafka-controller +3 +0\.78 /m);
      assert.match(latest, /^kafka-controller +3 +1\.53 /m);
      assert.doesNotMatch(older + latest, NOTE);
    });

    it("uses the podDefaults of the stack file", async () => {
      const file = join(folder, "Pulumi.shop.yaml");
      const keys = ["preset: none", "environment: prod", "security: { mode: scram-tls }", "podDefaults: 1"];
      writeFileSync(file, `config:\n${keys.map((key) => `  kafka-platform:${key}\n`).join("")}`);
      const { stdout } = await runCommandInProcess("check", [file]);
      assert.match(stdout, /^kafka-controller +3 +0\.78 /m);
      assert.doesNotMatch(stdout, NOTE);
    });
  });

  describe("preview --set", () => {
    const file = join(PROJECT_ROOT, "Pulumi.prod.yaml");

    it("gives the engine a temporary stack file with the same settings as `config check --set`, and removes it", async () => {
      const set = parseSetOverrides([
        "kafka.heap=768m",
        "kafka.config.log.cleaner.threads=2",
        "topics.items.user.events.partitions=48",
        "topics.items.new={}",
      ]);
      const copy = await withOverriddenSettings("prod", file, set, (configFile) => {
        const { settings } = loadStackSettings("prod", { file: configFile });
        assert.deepEqual(settings, loadStackSettings("prod", { set }).settings);
        assert.equal(settings.kafka.heap, "768m");
        return Promise.resolve(configFile);
      });
      assert.equal(existsSync(copy), false);
    });

    it("rejects a key that is not a setting", async () => {
      const never = () => assert.fail("the engine has run");
      await assert.rejects(
        withOverriddenSettings("prod", file, parseSetOverrides(["kafak.heap=3g"]), never),
        SettingsError,
      );
    });
  });

  it("backup and dr act on the cluster and namespace of the given stack, and print both", async () => {
    const api = await startFakeJobs();
    try {
      const calls: string[] = [];
      api.disturb = (call) => void calls.push(call);
      api.scheduled.push(
        ...["backup", "dr-status"].map((name) => ({ containers: [{ name, command: ["node", "agent.mjs", name] }] })),
      );
      const file = join(folder, "Pulumi.shop.yaml");
      const kubernetes = { kubeconfig: api.kubeconfig, context: "fake" };
      writeFileSync(file, JSON.stringify({ config: { preset: "none", namespace: { name: "shop" }, kubernetes } }));
      for (const command of ["backup list", "dr status"]) {
        const ended = await run(`${command} --stack ${file}`);
        assert.deepEqual(ended, {
          code: 0,
          stdout: "done\n",
          stderr: `Stack ${file}, context fake, namespace shop.\n`,
        });
      }
      assert.deepEqual(
        calls.filter((call) => !/\/namespaces\/shop\/|\/log$/.test(call)),
        [],
      );
      assert.match(
        (await runCommandInProcess("backup", ["list", "--stack", file, "--context", "other"])).stderr,
        /^error: No context other in .*: found fake/m,
      );
      assert.match(
        (await runCommandInProcess("backup", ["list", "--stack", file, "--namespace", "kafka"])).stderr,
        /cannot be used with option '-s, --stack/,
      );
      api.disturb = () => 403;
      assert.match(
        (await runCommandInProcess("dr", ["status", "--stack", file])).stderr,
        /cluster failed: the API server answers 403 not for "you"\. Check/,
      );
    } finally {
      api.close();
    }
  });
});
