/** Builds commander's commands from the definitions, including their help. */
import { Argument, Command, Help } from "commander";
import { colorsFor } from "../../deploy/colors.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { locateManualPages } from "../../kafka/values/manualPaths.ts";
import { ROOT, SECTIONS } from "../definitions/index.ts";
import { type CommandDefinition, type CommandGroup, type CommandNode, isGroup, isVisible } from "./definition.ts";
import { optionsOf } from "./scan.ts";

/** Receives the command that was selected, with its operands and its parsed options. */
export type CommandRunner = (definition: CommandDefinition, operands: string[], options: object) => Promise<void>;

/** Returns the arguments as the help shows them, starting with the stack. */
export function argumentsOf({ stack, arguments: others = [] }: CommandDefinition): readonly Argument[] {
  if (stack === undefined) return others;
  const argument = new Argument(stack.default ? "[stack]" : "<stack>", stack.description ?? "the stack's name");
  return [stack.default ? argument.default(stack.default) : argument, ...others];
}

export function formatArgument(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
  return argument.required ? `<${name}>` : `[${name}]`;
}

/** Returns what follows a command's name in its usage line, without the options. */
export function formatOperands(node: CommandNode): string {
  if (isGroup(node)) return "<command>";
  const mandatory = optionsOf(node).flatMap(({ mandatory: isMandatory, flags }) => (isMandatory ? [flags] : []));
  const [first = [], ...others] = argumentsOf(node).map(formatArgument);
  return [first, ...(node.unknownOptions ? ["--"] : []), ...others, ...mandatory].flat().join(" ");
}

const formatExamples = (examples: readonly string[]): string =>
  [colorsFor(process.stdout).heading("Examples:"), ...examples.map((example) => `  ${commandLine(example)}`)].join(
    "\n",
  );

function describe({ summary, details, replacedBy }: CommandNode): string {
  const note = replacedBy && `This form remains for existing scripts. Its current name is ${replacedBy}.`;
  return [`${summary}.`, details, note].filter((text) => text !== undefined).join("\n\n");
}

/** Returns the first example of each command, so that a group's help also has examples. */
const examplesOf = (node: CommandNode): readonly string[] =>
  isGroup(node) ? node.commands.flatMap((child) => examplesOf(child).slice(0, 1)) : node.examples;

function configureCommand(command: Command, definition: CommandDefinition, run: CommandRunner): void {
  for (const option of optionsOf(definition)) command.addOption(option);
  // The arguments are checked by bindInput.
  command.allowExcessArguments().allowUnknownOption(definition.unknownOptions !== undefined);
  if (definition.unknownOptions === "passWithHelp") command.helpOption(false);
  command.configureHelp({ ...command.configureHelp(), visibleArguments: () => [...argumentsOf(definition)] });
  command.addHelpText(
    "after",
    () => `\n${formatExamples(definition.examples)}\n\nDocumentation: ${locateManualPages(`docs/${definition.page}`)}`,
  );
  command.action(() => run(definition, command.args, command.opts()));
}

function addCommands(parent: Command, group: CommandGroup, run: CommandRunner): void {
  for (const node of group.commands) {
    const command = parent
      .command(node.name, { hidden: isVisible(group) && !isVisible(node) })
      .summary(node.summary)
      .description(describe(node))
      .usage(`${formatOperands(node)} [options]`.trim())
      .helpCommand(false);
    const section = SECTIONS.find(({ commands }) => commands.includes(node));
    if (section) command.helpGroup(`${section.title}:`);
    if (isGroup(node)) {
      addCommands(command, node, run);
      command.addHelpText("after", () => `\n${formatExamples([...new Set(examplesOf(node))].slice(0, 3))}`);
    } else {
      configureCommand(command, node, run);
    }
  }
}

const ROOT_EXAMPLES = ["init shop", "start shop", "status shop --local", "up shop --context eks-prod"];

export function createProgram(run: CommandRunner): Command {
  const program = new Command(ROOT.name)
    .description(describe(ROOT))
    .usage("<command> [stack] [options]")
    .helpOption("-h, --help", "show this help")
    .helpCommand(false)
    .exitOverride()
    .configureOutput({
      // Errors are printed by runCommandLine, in one format for all of them.
      outputError: () => undefined,
    })
    .configureHelp({
      styleTitle: (title) => colorsFor(process.stdout).heading(title),
      subcommandTerm: (command) =>
        `${command.name()} ${command.usage().replace(/ ?(?:-- .*|--\w.*|\[options\])$/, "")}`.trim(),
      // A group has no options except --help, which the closing lines mention.
      visibleOptions: (command) => (command.commands.length > 0 ? [] : new Help().visibleOptions(command)),
    });
  addCommands(program, ROOT, run);
  return program.addHelpText(
    "after",
    () =>
      `\n${formatExamples(ROOT_EXAMPLES)}\n\nRun \`${commandLine("help <command>")}\` for a command's options.\nRun \`${commandLine("help exit-codes")}\` for the exit codes.`,
  );
}
