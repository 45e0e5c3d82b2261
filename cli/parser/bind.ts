/**
 * Assigns a command's operands to its stack and its arguments. Commander cannot do this, because the stack is the first
 * operand only if no option has named it.
 */
import { type Argument, InvalidArgumentError } from "commander";
import { UsageError } from "../../deploy/usageError.ts";
import { type CommandDefinition, hasStackOperand, type StackArgument } from "./definition.ts";
import { type SyntaxAllowances, translateForm } from "./releasedForms.ts";
import type { ScannedCommandLine } from "./scan.ts";
import { listStackNames } from "./stackNames.ts";

/** Runs a parser, and rewords its error in the same way as commander does for options. */
function parseValue(name: string, text: string, parse: (text: string) => unknown): unknown {
  try {
    return parse(text);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new UsageError(`the ${name} '${text}' is invalid. ${error.message}`);
  }
}

function bindArgument(argument: Argument, operands: readonly string[]): unknown {
  const [text] = operands;
  const name = argument.name();
  if (argument.variadic) return operands;
  if (text !== undefined)
    return parseValue(name, text, (value) => argument.parseArg?.<unknown>(value, undefined) ?? value);
  if (!argument.required) return undefined;
  const expected = argument.argChoices ? `one of ${argument.argChoices.join(", ")}` : argument.description;
  throw new UsageError(`<${name}> is missing. Expected ${expected}.`);
}

function missingStackError({ alternatives = [] }: StackArgument): UsageError {
  const names = listStackNames();
  const known = names.length > 0 ? `This project has ${names.join(", ")}.` : "Create a stack with `init <stack>`.";
  return new UsageError(`name a stack${alternatives.map((option) => `, or use ${option}`).join("")}. ${known}`);
}

function bindStack(
  stack: StackArgument,
  operand: string | undefined,
  option: string | undefined,
  scanned: ScannedCommandLine,
  allows: SyntaxAllowances,
): unknown {
  const alternative = ["--stack", ...(stack.alternatives ?? [])].find((name) => scanned.options.has(name));
  if (operand !== undefined && alternative !== undefined && !allows.stackGivenTwice)
    throw new UsageError(`found the stack '${operand}' and also ${alternative}. Use only one of them.`);
  const name = operand ?? option ?? stack.default;
  if (name !== undefined) return parseValue("stack", name, stack.parse ?? String);
  const hasDefaultNamespace = allows.missingNamespace && stack.alternatives?.includes("--namespace") === true;
  if (alternative === undefined && !hasDefaultNamespace) throw missingStackError(stack);
  return undefined;
}

/**
 * Returns the input of a command's action.
 * @param operands the operands that commander found, which include any unknown options that are passed on
 * @throws UsageError if an argument is missing, invalid or in excess
 */
export function bindInput(
  definition: CommandDefinition,
  scanned: ScannedCommandLine,
  operands: readonly string[],
  options: { readonly stack?: string },
): object {
  const { stack, arguments: declared = [] } = definition;
  const { allows, behavior } = translateForm(scanned);
  const stackOperand = hasStackOperand(definition, scanned) ? operands[0] : undefined;
  const rest = operands.slice(stackOperand === undefined ? 0 : 1);
  const excess = declared.some(({ variadic }) => variadic) ? undefined : rest[declared.length];
  if (excess !== undefined) throw new UsageError(`too many arguments: '${excess}' was not expected.`);
  // Commander cannot check this, because it depends on the form of the command.
  if (scanned.options.has("--local") && scanned.options.has("--context") && !allows.localWithContext)
    throw new UsageError("option '--local' cannot be used with option '--context <name>'");
  const entries = [
    ["stack", stack && bindStack(stack, stackOperand, options.stack, scanned, allows)],
    ...declared.map((argument, index) => [argument.name(), bindArgument(argument, rest.slice(index))]),
  ].filter(([, value]) => value !== undefined);
  return { ...options, ...(Object.fromEntries(entries) as object), ...behavior };
}
