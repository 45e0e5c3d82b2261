/** Measures the commands that need no engine, because users wait for them after every edit of a stack file. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { EXIT_CODES } from "../../cli/parser/exitCodes.ts";
import { largeStackSettings } from "../large.ts";
import { FULL_PRODUCTION_CLI_ARGS } from "../production.ts";
import {
  type Checkout,
  executableOf,
  RELEASE_NAME,
  THIS_CHECKOUT,
  userEnvironment,
  withBaselineRelease,
} from "../release.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  compare,
  describeRounds,
  formatMsAsSeconds,
  readRounds,
  runContendersInTurns,
} from "../row.ts";
import { formatStackFile } from "../stackFile.ts";
import { runTimedProcess, withTemporaryFolder } from "../tools.ts";

const TOPICS = 10_000;
const MISTAKES = 500;
/** Completion is so short that a median of a few runs would be mostly noise. */
const COMPLETIONS_PER_ROUND = 5;
/** Calls the function that the script has registered, as bash does if you press Tab after `kafka-platform st`. */
const PRESS_TAB = `source "$0"
[[ $(complete -p kafka-platform) =~ -F\\ ([^ ]+) ]]
COMP_LINE="kafka-platform st" COMP_POINT=17 COMP_WORDS=(kafka-platform st) COMP_CWORD=1
"\${BASH_REMATCH[1]}" kafka-platform st kafka-platform
printf '%s\\n' "\${COMPREPLY[@]}"`;

type Log = (line: string) => void;
/** Runs a command once, and returns its elapsed time in milliseconds. */
type Run = () => Promise<number>;

export const cliCommandsBenchmark: BenchScenario = {
  name: "commands",
  run: (log) => withTemporaryFolder((folder) => withBaselineRelease((release) => measure(folder, release, log))),
};

function settingsWithMistakes(count: number): object {
  const settings = largeStackSettings(count);
  const items = Object.entries(settings.topics?.items ?? {}).map(([name, topic]) => [name, { ...topic, replicas: 3 }]);
  return { ...settings, topics: { items: Object.fromEntries(items) as object } };
}

async function prepareCommands(checkout: Checkout, folder: string, stackFiles: Record<string, string>, log: Log) {
  const options = { cwd: checkout.folder, env: userEnvironment(folder) };
  const executable = executableOf(checkout);
  const timed =
    (what: string, [command = "", ...args]: readonly string[], code: number = EXIT_CODES.done): Run =>
    async () => {
      const { milliseconds } = await runTimedProcess(command, args, { ...options, codes: [code] });
      log(`${what}, ${checkout.name}: ${formatMsAsSeconds(milliseconds)}`);
      return milliseconds;
    };
  const ofFile = (name: string) => ["--stack", stackFiles[name] ?? ""];
  const out = (name: string) => ["--out", join(folder, `${checkout.name} ${name}`)];
  const script = join(folder, `${checkout.name}.bash`);
  writeFileSync(script, (await runTimedProcess(executable, ["completion", "bash"], options)).stdout);
  return {
    check: timed("check", [executable, "check", ...FULL_PRODUCTION_CLI_ARGS]),
    npxCheck: timed("npx check", ["npx", "kafka-platform", "check", ...FULL_PRODUCTION_CLI_ARGS]),
    render: timed("render", [executable, "render", ...FULL_PRODUCTION_CLI_ARGS, ...out("all")]),
    checkLarge: timed("large check", [executable, "check", ...ofFile("large")]),
    renderLarge: timed("large render", [executable, "render", ...ofFile("large"), ...out("large")]),
    fewMistakes: timed("few mistakes", [executable, "check", ...ofFile("few")], EXIT_CODES.refused),
    manyMistakes: timed("many mistakes", [executable, "check", ...ofFile("many")], EXIT_CODES.refused),
    complete: async (): Promise<number> => {
      const { stdout, milliseconds } = await runTimedProcess("bash", ["--norc", "-c", PRESS_TAB, script], options);
      if (!stdout.split("\n").includes("status"))
        throw new Error(`completion of ${checkout.name}: found "${stdout}", expected status among the candidates`);
      return milliseconds;
    },
  };
}

async function measure(folder: string, release: Checkout, log: Log): Promise<BenchMeasurement[]> {
  const rounds = readRounds(5);
  const stacks = {
    large: largeStackSettings(TOPICS),
    few: settingsWithMistakes(MISTAKES),
    many: settingsWithMistakes(4 * MISTAKES),
  };
  const stackFiles = Object.fromEntries(
    Object.entries(stacks).map(([name, settings]) => {
      const file = join(folder, `Pulumi.${name}.yaml`);
      writeFileSync(file, formatStackFile(settings));
      return [name, file];
    }),
  );
  const ours = await prepareCommands(THIS_CHECKOUT, folder, stackFiles, log);
  const old = await prepareCommands(release, folder, stackFiles, log);
  log("filling the caches");
  for (const commands of [ours, old])
    for (const name of ["npxCheck", "render", "complete"] as const) await commands[name]();

  log("measuring");
  const inTurns = (name: keyof typeof ours) => runContendersInTurns(rounds, ours[name], old[name]);
  const [check, oldCheck] = await inTurns("check");
  const [npxCheck, oldNpxCheck] = await inTurns("npxCheck");
  const [render, oldRender] = await inTurns("render");
  const [checkLarge, oldCheckLarge, renderLarge, oldRenderLarge] = await runContendersInTurns(
    rounds,
    ours.checkLarge,
    old.checkLarge,
    ours.renderLarge,
    old.renderLarge,
  );
  const [many, few] = await runContendersInTurns(rounds, ours.manyMistakes, ours.fewMistakes);
  const [oldMany, oldFew] = await runContendersInTurns(1, old.manyMistakes, old.fewMistakes);
  const [tab, oldTab, node] = await runContendersInTurns(
    rounds * COMPLETIONS_PER_ROUND,
    ours.complete,
    old.complete,
    async () => (await runTimedProcess(process.execPath, ["-e", "0"])).milliseconds,
  );

  const how =
    `${describeRounds(rounds)} A run is the elapsed time of a new process in a checkout, after a run that fills the caches. The command ` +
    "starts directly, as it does through an alias, except in the row with `npx`. Each mistake is the unknown key `replicas` in a topic, and " +
    `${RELEASE_NAME} checks these two files only once. For completion, bash loads the script of \`completion bash\` and completes ` +
    `\`kafka-platform st\` in the checkout's folder, in ${rounds * COMPLETIONS_PER_ROUND} alternating runs.`;
  const againstRelease = { baseline: RELEASE_NAME, how };
  const full = "a production stack with all components";
  const large = `${TOPICS.toLocaleString("en")} topics and ${(TOPICS / 10).toLocaleString("en")} users`;
  return [
    compare({ ...againstRelease, what: `\`check\` of ${full}`, ours: check, theirs: oldCheck, goal: 0.7 }),
    compare({ ...againstRelease, what: "The same `check` through `npx`", ours: npxCheck, theirs: oldNpxCheck }),
    compare({ ...againstRelease, what: `\`render\` of ${full}`, ours: render, theirs: oldRender }),
    compare({ ...againstRelease, what: `\`check\` of ${large}`, ours: checkLarge, theirs: oldCheckLarge, goal: 0.8 }),
    compare({
      what: `\`render\` of ${large}`,
      baseline: "`check`",
      ours: renderLarge,
      theirs: checkLarge,
      previous: { ours: oldRenderLarge, theirs: oldCheckLarge },
      goal: 1.3,
      how,
    }),
    compare({
      what: `\`check\` of ${(4 * MISTAKES).toLocaleString("en")} topics with one mistake each`,
      baseline: `${MISTAKES} such topics`,
      ours: many,
      theirs: few,
      previous: { ours: oldMany, theirs: oldFew },
      goal: 6,
      how,
    }),
    compare({
      what: "Shell completion",
      baseline: "`node -e 0`",
      ours: tab,
      theirs: node,
      previous: { ours: oldTab, theirs: node },
      format: (milliseconds) => `${milliseconds.toFixed(0)} ms`,
      goal: 3,
      how,
    }),
  ];
}
