/** Runs a command line: finds the command, runs its action, and turns any failure into a message and an exit code. */
import { type Command, CommanderError } from "commander";
import { colorsFor } from "../deploy/colors.ts";
import { stripErrorLabel } from "../deploy/errorText.ts";
import { UsageError } from "../deploy/usageError.ts";
import { commandLine } from "../kafka/values/commandLine.ts";
import { locateManualPages } from "../kafka/values/manualPaths.ts";
import type { FailureBehavior } from "./parser/behavior.ts";
import { bindInput } from "./parser/bind.ts";
import { isGroup } from "./parser/definition.ts";
import { EXIT_CODE_EXCEPTIONS, EXIT_CODE_ROWS, EXIT_CODES } from "./parser/exitCodes.ts";
import { checkOptionEffects } from "./parser/ineffectiveOptions.ts";
import { createProgram } from "./parser/program.ts";
import { translateForm } from "./parser/releasedForms.ts";
import { type ScannedCommandLine, scanCommandLine } from "./parser/scan.ts";
import { assertNoSwallowedOptions } from "./parser/swallowedOptions.ts";
import { unknownCommandError } from "./parser/unknownCommand.ts";
import { printVersion } from "./parser/version.ts";

const findCommand = (program: Command, path: readonly string[]): Command =>
  path.reduce((parent, name) => parent.commands.find((child) => child.name() === name) ?? parent, program);

function printExitCodes(): void {
  for (const [code, meaning] of EXIT_CODE_ROWS) console.log(`${String(code).padStart(5)}  ${meaning}`);
  console.log(`\n${EXIT_CODE_EXCEPTIONS}`);
}

/** Returns whether the user asks for help in a way that commander does not detect. */
function isHelpRequest({ path, node, operands, options }: ScannedCommandLine): boolean {
  if (isGroup(node)) return path.length === 0 && operands.length === 0 && options.size === 0;
  // After the tool's name, --help belongs to the tool.
  return node.unknownOptions === "passWithHelp" && operands.length < 2 && (options.has("--help") || options.has("-h"));
}

async function dispatch(words: readonly string[], scanned: ScannedCommandLine, showsHelp: boolean): Promise<void> {
  const { path, node } = scanned;
  const program = createProgram(async (definition, operands, options) => {
    const input = bindInput(definition, scanned, operands, options);
    for (const warning of checkOptionEffects(definition, scanned, input)) process.stderr.write(`warning: ${warning}\n`);
    await (await definition.load())(input as never);
  });
  const next = words[path.length];
  if (isGroup(node) && next !== undefined && !next.startsWith("-")) throw unknownCommandError(path, node, next);
  if (showsHelp || isHelpRequest(scanned)) {
    findCommand(program, path).outputHelp();
    return;
  }
  assertNoSwallowedOptions(scanned, process.env);
  await program.parseAsync(words, { from: "user" });
}

/** Prints a failure without its stack trace, and returns its exit code. */
async function reportFailure(error: unknown, scanned: ScannedCommandLine, onFailure: FailureBehavior): Promise<number> {
  // Commander also throws after it has printed a help text.
  if (error instanceof CommanderError && error.code.startsWith("commander.help"))
    return error.exitCode === 0 ? EXIT_CODES.done : EXIT_CODES.usage;
  if (error instanceof CommanderError || error instanceof UsageError) {
    const help = commandLine([...scanned.path, "--help"].join(" "));
    const message = locateManualPages(stripErrorLabel(error.message));
    process.stderr.write(`${colorsFor(process.stderr).danger("error:")} ${message}\nSee \`${help}\`.\n`);
    return EXIT_CODES.usage;
  }
  const { reportCommandFailure } = await import("./commands/failure.ts");
  return reportCommandFailure(error, { ...onFailure, verbose: scanned.options.has("--verbose") });
}

/** Runs the command that the words after the program's name describe, and sets the exit code. */
export async function runCommandLine(allWords: readonly string[]): Promise<void> {
  const [first, ...rest] = allWords;
  if (first === "__complete") {
    for (const candidate of (await import("./parser/completion.ts")).complete(rest)) console.log(candidate);
    return;
  }
  if (first === "--version" || first === "-V") {
    printVersion({});
    return;
  }
  if (first === "help" && rest[0] === "exit-codes") {
    printExitCodes();
    return;
  }
  // `help` is accepted in place of a subcommand too, as in `backup help list`.
  const { path, node } = scanCommandLine(allWords);
  const showsHelp = isGroup(node) && allWords[path.length] === "help";
  // Earlier releases accepted npm's separator before a subcommand, as in `backup -- list`.
  const hasSeparator = isGroup(node) && allWords[path.length] === "--";
  const words = showsHelp || hasSeparator ? allWords.toSpliced(path.length, 1) : allWords;
  const scanned = scanCommandLine(words);
  try {
    await dispatch(words, scanned, showsHelp);
  } catch (error) {
    const { onFailure } = translateForm(scanned);
    process.exitCode = Math.min(await reportFailure(error, scanned, onFailure), onFailure.maxExitCode ?? Infinity);
  }
}
