import { existsSync } from "node:fs";
import { Command, InvalidArgumentError } from "commander";
import { Listr } from "listr2";
import { cacheFolder, type ProgressCallback, withCacheLock } from "./cache.ts";
import { deleteContainerCluster, findContainerCluster } from "./containers.ts";
import { loadEmbeddedModule } from "./embeddedPackage.ts";
import { LocalSetupError, messageFromThrownValue, readLastLines } from "./errors.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine, findLocalCluster } from "./index.ts";
import { CLUSTER_RUNTIME_FOLDER, embeddedClusterPaths } from "./layout.ts";
import { buildShellEnvironment, formatExports } from "./shellEnvironment.ts";

const cache = cacheFolder();
const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** Runs one step and shows its progress, as a live line on a terminal or as plain lines in a pipe. */
async function runWithProgress(title: string, work: (progress: ProgressCallback) => Promise<unknown>): Promise<void> {
  if (!process.stdout.isTTY) {
    print(title);
    await work((line) => {
      print(`  ${line}`);
    });
    return;
  }
  const taskList = new Listr(
    [
      {
        title,
        task: async (_, task) => {
          await work((line) => {
            task.output = line;
          });
        },
      },
    ],
    { rendererOptions: { showErrorMessage: false } },
  );
  await taskList.run();
}

async function up(): Promise<void> {
  const cluster = await ensureEmbeddedCluster({ step: (step) => runWithProgress(step.title, step.run) });
  let engine: Awaited<ReturnType<typeof ensurePulumiEngine>> | undefined;
  await runWithProgress("Pulumi engine", async (progress) => {
    engine = await ensurePulumiEngine({ progress });
  });
  for (const line of engine?.describe() ?? []) print(line);
  print(`cluster: embedded, node ${cluster.node}; export KUBECONFIG=${cluster.kubeconfig}`);
}

async function status(): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    print(
      `cluster of ${containerCluster.tool} on ${containerCluster.engine}\nkubeconfig: ${containerCluster.kubeconfig}`,
    );
    return;
  }
  const { readEmbeddedClusterStatus } = await loadEmbeddedModule();
  const current = await readEmbeddedClusterStatus(cache);
  const rows = [["part", "pid", "state"]];
  for (const { name, pid, begun, healthy } of current.parts) {
    const unhealthyState =
      pid !== undefined ? "not answering" : begun || !current.running ? "down" : "no stack needs it yet";
    rows.push([name, String(pid ?? "-"), healthy ? "healthy" : unhealthyState]);
  }
  for (const [name = "", pid = "", state = ""] of rows) print(`${name.padEnd(26)}${pid.padEnd(10)}${state}`);
  const pods = Object.entries(current.pods).map(([phase, count]) => `${count} ${phase}`);
  print(`node: ${current.nodes.join(", ") || "-"}; pods: ${pods.join(", ") || "none"}`);
  print(`kubeconfig: ${current.kubeconfig}`);
  if (!current.running) process.exitCode = 1;
}

async function down(): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    await runWithProgress("Cluster down", (progress) => deleteContainerCluster(containerCluster, progress));
    print("The cluster and its data are gone.");
  }
  if (containerCluster && !existsSync(embeddedClusterPaths(cache).root)) return;
  if ([embeddedClusterPaths(cache).root, CLUSTER_RUNTIME_FOLDER].some((folder) => existsSync(folder))) {
    const { destroyEmbeddedCluster } = await loadEmbeddedModule();
    await runWithProgress("Cluster down", (progress) =>
      withCacheLock(cache, progress, () => destroyEmbeddedCluster(cache, progress)),
    );
  }
  print(`The cluster and its data are gone; what was built is kept in ${cache}.`);
}

async function logs(component: string | undefined, options: { lines: number }): Promise<void> {
  const { processLogFile, CLUSTER_PROCESS_NAMES } = await loadEmbeddedModule();
  const paths = embeddedClusterPaths(cache);
  const names = CLUSTER_PROCESS_NAMES.filter((name) => component === undefined || name === component);
  if (names.length === 0) {
    throw new LocalSetupError(
      `The cluster has no part ${JSON.stringify(component)}; there are ${CLUSTER_PROCESS_NAMES.join(", ")}.`,
    );
  }
  for (const name of names) {
    print(`${name}: ${processLogFile(paths, name)}`);
    if (component !== undefined) print(readLastLines(processLogFile(paths, name), options.lines));
  }
}

async function env(): Promise<void> {
  const report = (line: string): void => void process.stderr.write(`${line}\n`);
  const cluster = findLocalCluster();
  if (!cluster) report("warning: there is no local cluster yet. Run `npm start`, and then this command again.");
  const { kubeconfig } = cluster ?? embeddedClusterPaths(cache);
  for (const line of formatExports(await buildShellEnvironment(kubeconfig, report))) print(line);
}

function positiveInteger(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Expected a whole number above 0.");
}

const program = new Command("local")
  .description("The embedded Kubernetes and Pulumi engine, for a machine that has none.")
  .addHelpText("after", `\nEverything is kept in ${cache} (KAFKA_PLATFORM_CACHE moves it).`);
program.command("up").description("bring cluster and engine up; changes nothing when they are").action(up);
program
  .command("status")
  .description("show each part, the node and the pods; exit code 1 unless all are healthy")
  .action(status);
program
  .command("down")
  .description("end the cluster of this machine and remove its data, volumes too; keep what was built")
  .action(down);
program
  .command("logs")
  .description("show where the logs are, and the end of one")
  .argument("[component]", "a part of the cluster")
  .option("-n, --lines <count>", "how many lines", positiveInteger, 40)
  .action(logs);
program
  .command("env")
  .description('point kubectl and pulumi to the local cluster and its stacks: eval "$(npm run -s local -- env)"')
  .action(env);

// It is not an error if a reader such as `head` closes the pipe early.
process.stdout.on("error", (error: NodeJS.ErrnoException) => process.exit(error.code === "EPIPE" ? 0 : 1));
try {
  await program.parseAsync();
} catch (error) {
  process.stderr.write(`${messageFromThrownValue(error)}\n`);
  process.exitCode = 1;
}
