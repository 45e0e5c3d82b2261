/** Follows a user who has a Pulumi backend and a kubeconfig with several contexts, from `init` to `destroy`. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { parse, parseDocument } from "yaml";
import { cacheFolder } from "../../local/cache.ts";
import { ensurePulumiEngine } from "../../local/index.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";

const STACK = "test-cli";
const FILE = join(PROJECT_ROOT, `Pulumi.${STACK}.yaml`);

describe("the command line on a user's own backend and kubeconfig", function () {
  this.timeout(900_000);
  let folder: string;
  let env: NodeJS.ProcessEnv;
  let context: string;

  async function run(words: string, expectedCode = 0, input = "") {
    const [command, ...tool] = words.replace("<stack>", STACK).split(" -- ");
    const args = [
      ...`${command} --context ${context}`.split(" "),
      ...tool.flatMap((rest) => ["--", ...rest.split(" ")]),
    ];
    const child = spawn(process.execPath, ["deploy/command.mjs", ...args], { cwd: PROJECT_ROOT, env });
    child.stdin.end(input);
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    assert.equal(child.exitCode, expectedCode, `${words}: ${stdout}${stderr}`);
    return { stdout, stderr };
  }
  const listTopics = async () => (await run("exec <stack> -- kafka-topics.sh --list")).stdout;
  const edit = (change: (stackFile: string) => string) => {
    writeFileSync(FILE, change(readFileSync(FILE, "utf8")));
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "command-line-"));
    const real = parse(readFileSync(embeddedClusterPaths(cacheFolder()).kubeconfig, "utf8")) as {
      "current-context": string;
      clusters: object[];
      contexts: { name: string; context: object }[];
    };
    context = real["current-context"];
    // The current context, which the stack file also names, leads to a closed port. So only --context can succeed.
    const kubeconfig = {
      ...real,
      "current-context": "other",
      clusters: [...real.clusters, { name: "other", cluster: { server: "https://127.0.0.1:1" } }],
      contexts: [...real.contexts, { name: "other", context: { ...real.contexts[0]?.context, cluster: "other" } }],
    };
    writeFileSync(join(folder, "kubeconfig"), JSON.stringify(kubeconfig));
    env = {
      ...process.env,
      ...(await ensurePulumiEngine({ progress: () => undefined })).env,
      KUBECONFIG: join(folder, "kubeconfig"),
      PULUMI_BACKEND_URL: `file://${folder}`,
      PULUMI_CONFIG_PASSPHRASE: "a-passphrase",
    };
    execFileSync(process.execPath, ["deploy/command.mjs", "init", STACK], { cwd: PROJECT_ROOT });
    edit((stackFile) => `${stackFile}  kafka-platform:kubernetes: { context: other }\n`);
    execFileSync("pulumi", ["stack", "init", STACK], { cwd: PROJECT_ROOT, env });
  });
  after(async () => {
    await run("destroy <stack> --yes --allow-data-loss").finally(() => {
      rmSync(FILE);
      rmSync(folder, { recursive: true });
    });
  });

  it("prints the target stack and context before the plan, and deploys only after a confirmation", async () => {
    const { stderr } = await run("up <stack>", 2);
    assert.equal(
      stderr.split("\n")[1],
      `Stack ${STACK}, context ${context}, namespace kafka-${STACK}, state file://${folder}.`,
    );
    assert.match(stderr, /To confirm, add --yes/);
    await run("up <stack> --yes");
    assert.match(await listTopics(), /^orders$/m);
    await run("status <stack>");
  });

  it("uses the same state with --kubeconfig, and stores neither option", async () => {
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    await run(`preview <stack> --expect-no-changes --kubeconfig ${kubeconfig}`);
  });

  it("never writes to the stack file in a dry run of a step", async () => {
    const before = statSync(FILE).mtimeMs;
    const { stdout, stderr } = await run("rotate <stack> user/app --dry-run --yes");
    assert.match(stdout, /app/);
    assert.match(stderr, /This was a dry run/);
    assert.equal(statSync(FILE).mtimeMs, before);
    await run("preview <stack> --expect-no-changes");
  });

  it("lists the group that reads a topic, and deletes the topic only with --allow-data-loss", async () => {
    await run("exec <stack> -- kafka-console-producer.sh --topic orders", 0, "one\ntwo\n");
    await run(
      "exec <stack> -- kafka-console-consumer.sh --topic orders --group reports --from-beginning --max-messages 1",
    );
    edit((stackFile) => {
      const document = parseDocument(stackFile.replaceAll("[orders]", "[invoices]"));
      document.setIn(["config", "kafka-platform:topics", "items"], {
        orders: { state: "absent" },
        invoices: { partitions: 1 },
      });
      return document.toString();
    });
    assert.match((await run("up <stack> --yes", 8)).stderr, /reports[^]*add --allow-data-loss/);
    const { fingerprint } = JSON.parse((await run("preview <stack> --json")).stdout) as { fingerprint: string };
    await run(`up <stack> --approved ${fingerprint}`, 8);
    await run("destroy <stack> --yes", 8);
    assert.match(await listTopics(), /^orders$/m);
    await run(`up <stack> --approved ${fingerprint} --allow-data-loss`);
    assert.doesNotMatch(await listTopics(), /^orders$/m);
  });
});
