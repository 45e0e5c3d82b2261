/** Renders the tables of docs/commands.md from the command tree. */
import { type CommandDefinition, type CommandNode, isGroup, isVisible } from "../../deploy/cli/definition.ts";
import { EXIT_CODE_EXCEPTIONS, EXIT_CODE_ROWS } from "../../deploy/cli/exitCodes.ts";
import { formatOperands } from "../../deploy/cli/program.ts";
import { ROOT, SECTIONS } from "../../deploy/cli/tree/index.ts";
import { renderMarkdownTable } from "./table.ts";

interface NamedCommand {
  readonly name: string;
  readonly definition: CommandDefinition;
}

const flatten = (node: CommandNode, parents = ""): NamedCommand[] =>
  isGroup(node)
    ? node.commands.flatMap((child) => flatten(child, `${parents}${node.name} `))
    : [{ name: `${parents}${node.name}`, definition: node }];

export function renderCommandsTable(): string {
  return SECTIONS.map(({ title, commands }) => {
    const rows = commands
      .flatMap((node) => flatten(node))
      .filter(({ definition }) => isVisible(definition))
      .map(({ name, definition }) => {
        const usage = `\`${`${name} ${formatOperands(definition)}`.trim()}\``;
        return [definition.page === "commands.md" ? usage : `[${usage}](${definition.page})`, definition.summary];
      });
    return `### ${title}\n\n${renderMarkdownTable(["command", "purpose"], rows)}`;
  }).join("\n\n");
}

export function renderExitCodesTable(): string {
  const rows = EXIT_CODE_ROWS.map(([code, meaning]) => [String(code), meaning]);
  return `${renderMarkdownTable(["code", "meaning"], rows)}\n\n${EXIT_CODE_EXCEPTIONS}`;
}

export function renderReleasedFormsTable(): string {
  const rows = ROOT.commands
    .flatMap((node) => flatten(node))
    .flatMap(({ name, definition: { replacedBy } }) =>
      replacedBy === undefined ? [] : [[`\`${name}\``, `\`${replacedBy.replaceAll(/, | or /g, "`$&`")}\``]],
    );
  return renderMarkdownTable(["earlier form", "current form"], rows);
}
