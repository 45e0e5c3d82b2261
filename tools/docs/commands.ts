/** Renders docs/command-reference.md and the tables of docs/commands.md from the command tree. */
import type { Argument, Option } from "commander";
import { ROOT, SECTIONS } from "../../cli/definitions/index.ts";
import { type CommandDefinition, type CommandNode, isGroup, isVisible } from "../../cli/parser/definition.ts";
import { EXIT_CODE_EXCEPTIONS, EXIT_CODE_ROWS } from "../../cli/parser/exitCodes.ts";
import { CLUSTER_OPTIONS, JSON_OPTION, STACK_OPTION } from "../../cli/parser/options.ts";
import { argumentsOf, formatArgument, formatOperands } from "../../cli/parser/program.ts";
import { optionsOf } from "../../cli/parser/scan.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { GENERATED_PAGE_NOTICE, renderMarkdownTable } from "./table.ts";
import { wrapParagraphs } from "./wrap.ts";

interface NamedCommand {
  readonly name: string;
  readonly definition: CommandDefinition;
}

const flatten = (node: CommandNode, parents = ""): NamedCommand[] =>
  isGroup(node)
    ? node.commands.flatMap((child) => flatten(child, `${parents}${node.name} `))
    : [{ name: `${parents}${node.name}`, definition: node }];

const visibleCommands = (nodes: readonly CommandNode[]): NamedCommand[] =>
  nodes.flatMap((node) => flatten(node)).filter(({ definition }) => isVisible(definition));

const usageOf = ({ name, definition }: NamedCommand): string => `${name} ${formatOperands(definition)}`.trim();

export function renderCommandsTable(): string {
  return SECTIONS.map(({ title, commands }) => {
    const rows = visibleCommands(commands).map((command) => [
      `[\`${usageOf(command)}\`](command-reference.md#${command.name.replaceAll(" ", "-")})`,
      command.definition.summary,
    ]);
    return `### ${title}\n\n${renderMarkdownTable(["Command", "Purpose"], rows)}`;
  }).join("\n\n");
}

/** Matches text that is already code, or else an option, a placeholder, a setting's path or an environment variable. */
const CODE_IN_HELP = /`[^`]*`|--[a-z][a-z-]*|[\w/]*<\w+>|\b[a-z][\w-]+(?:\.[a-z]\w+)+(?:=\w+)?|\b[A-Z]+(?:_[A-Z]+)+/g;

/** Converts a help text, which is written for a terminal, to Markdown. */
const helpToMarkdown = (text: string): string =>
  text.replaceAll(CODE_IN_HELP, (code) => (code.startsWith("`") ? code : `\`${code}\``));

function describeParameter({ description, argChoices, defaultValue }: Argument | Option): string {
  const [, text = "", statedDefault] = /^(.*?)(?: \(default: (.*)\))?$/.exec(helpToMarkdown(description)) ?? [];
  const fallback = defaultValue === undefined ? statedDefault : `\`${String(defaultValue)}\``;
  return [
    `${text.charAt(0).toUpperCase()}${text.slice(1)}.`,
    ...(argChoices ? [`Values: ${argChoices.map((choice) => `\`${choice}\``).join(", ")}.`] : []),
    ...(fallback === undefined ? [] : [`Default: ${fallback}.`]),
  ].join(" ");
}

const optionRow = (option: Option): string[] => [
  `\`${option.flags}\``,
  `${describeParameter(option)}${option.mandatory ? " Required." : ""}`,
];

/** These options are described once, at the top of the reference. */
const COMMON_OPTIONS: readonly Option[] = [STACK_OPTION, JSON_OPTION, ...CLUSTER_OPTIONS];

function renderCommand(command: NamedCommand): string {
  const { summary, details, examples, page } = command.definition;
  const options = optionsOf(command.definition).filter(({ hidden }) => !hidden);
  const common = COMMON_OPTIONS.filter((option) => options.includes(option)).map(({ long = "" }) => `\`${long}\``);
  const rows = [
    ...argumentsOf(command.definition).map((argument) => [
      `\`${formatArgument(argument)}\``,
      describeParameter(argument),
    ]),
    ...options.filter((option) => !COMMON_OPTIONS.includes(option)).map(optionRow),
  ];
  return [
    `### ${command.name}`,
    wrapParagraphs(helpToMarkdown(`${summary}. ${details ?? ""}`.trim())),
    `Usage: \`${ROOT.name} ${usageOf(command)}\``,
    ...(rows.length > 0 ? [renderMarkdownTable(["Argument or option", "Description"], rows)] : []),
    ...(common.length > 0 ? [`[Common options](#common-options): ${common.join(", ")}`] : []),
    ["```sh", ...examples.map(commandLine), "```"].join("\n"),
    `Documentation: [${page}](${page})`,
  ].join("\n\n");
}

/** Returns the descriptions of the groups, such as `backup`, followed by their commands. */
function renderNode(node: CommandNode, parents = ""): string[] {
  if (!isVisible(node)) return [];
  const name = `${parents}${node.name}`;
  if (!isGroup(node)) return [renderCommand({ name, definition: node })];
  const description = wrapParagraphs(helpToMarkdown(`${node.summary}. ${node.details ?? ""}`.trim()));
  return [`### ${name}\n\n${description}`, ...node.commands.flatMap((child) => renderNode(child, `${name} `))];
}

const REFERENCE_INTRODUCTION = `This page lists every command with its arguments, options and examples. \`${commandLine("help <command>")}\` prints the same information in a terminal. For a short list of all commands, and for confirmations and exit codes, see [Commands](commands.md).

In a usage line, \`<name>\` is a required argument and \`[name]\` is an optional argument. The examples use a [stack](glossary.md#stack) that is called \`shop\`, whose settings are in the file \`Pulumi.shop.yaml\`.`;

export function renderCommandReferencePage(): string {
  const blocks = [
    "# Command reference",
    GENERATED_PAGE_NOTICE,
    wrapParagraphs(REFERENCE_INTRODUCTION),
    "## Common options",
    "Many commands accept these options. [Choose the cluster](commands.md#choose-the-cluster) explains the last three.",
    renderMarkdownTable(["Option", "Description"], COMMON_OPTIONS.map(optionRow)),
    ...SECTIONS.flatMap(({ title, commands }) => [`## ${title}`, ...commands.flatMap((node) => renderNode(node))]),
  ];
  return `${blocks.join("\n\n")}\n`;
}

export function renderExitCodesTable(): string {
  const rows = EXIT_CODE_ROWS.map(([code, meaning]) => [String(code), meaning]);
  return `${renderMarkdownTable(["Code", "Meaning"], rows)}\n\n${wrapParagraphs(EXIT_CODE_EXCEPTIONS)}`;
}

export function renderReleasedFormsTable(): string {
  const rows = ROOT.commands
    .flatMap((node) => flatten(node))
    .flatMap(({ name, definition: { replacedBy } }) =>
      replacedBy === undefined ? [] : [[`\`${name}\``, `\`${replacedBy.replaceAll(/, | or /g, "`$&`")}\``]],
    );
  return renderMarkdownTable(["Earlier form", "Current form"], rows);
}
