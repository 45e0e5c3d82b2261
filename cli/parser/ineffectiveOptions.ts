/**
 * Detects options that a command would ignore. If the command would then do less than it was asked to, the command line is
 * rejected. Otherwise there is only a warning, because scripts that pass such an option have always worked.
 */
import { isBackupId } from "../../components/backup/job/metadata/format.ts";
import { UsageError } from "../../deploy/usageError.ts";
import type { CommandDefinition } from "./definition.ts";
import { optionsOf, type ScannedCommandLine } from "./scan.ts";

/** The arguments and options that the command's action receives. */
type Input = Readonly<Record<string, unknown>>;

interface IgnoredOptions {
  readonly options: readonly string[];
  /** The name of the command, if the options mean something else in other commands. */
  readonly command?: string;
  readonly when: (input: Input) => boolean;
  /** Completes "has no effect". */
  readonly reason: string;
}

const given = (key: string) => (input: Input) => input[key] !== undefined;
const missing = (key: string) => (input: Input) => input[key] === undefined;

const IGNORED_OPTIONS: readonly IgnoredOptions[] = [
  { options: ["--built-only"], when: () => true, reason: "any more" },
  { options: ["--preset"], command: "check", when: given("stack"), reason: "together with a stack" },
  { options: ["--preset"], command: "explain", when: given("stack"), reason: "together with a stack" },
  { options: ["--verbose", "--lookup-seconds"], when: given("release"), reason: "together with --release" },
  {
    options: ["--verbose"],
    when: ({ markdown, release }) => markdown === true && release === undefined,
    reason: "on the plan of --markdown",
  },
  { options: ["--approved"], when: given("dryRun"), reason: "together with --dry-run, so the plan is not compared" },
  {
    options: ["--parallel", "--lookup-seconds"],
    when: ({ migration, name }) => (migration ?? name) === "volumes",
    reason: "on a migration of volumes",
  },
  { options: ["--back"], command: "next", when: missing("name"), reason: "without the name of a change" },
  {
    options: ["--to"],
    command: "next",
    when: ({ name = "security" }) => name !== "security",
    reason: "on a change other than security",
  },
  { options: ["--duration"], when: given("records"), reason: "together with --records" },
  { options: ["--zone"], when: missing("date"), reason: "without --date" },
  {
    options: ["--only"],
    command: "show",
    when: ({ backup }) => typeof backup === "string" && backup !== "latest" && !isBackupId(backup),
    reason: "on an archived topic",
  },
  { options: ["--within"], when: given("undo"), reason: "together with --undo" },
  { options: ["--within"], when: given("sourceLost"), reason: "together with --source-lost" },
  { options: ["--lines"], when: missing("component"), reason: "without a component" },
];

/** The options that take several values in one comma-separated list. */
const LIST_OPTIONS: readonly string[] = ["--only", "--topics", "--compression"];

/** The last value wins, so that a command line can override the options of an alias or an npm script. */
function findRepeatedOptions(definition: CommandDefinition, { values }: ScannedCommandLine): string[] {
  return optionsOf(definition).flatMap(({ long = "", description }) => {
    const all = values.get(long) ?? [];
    if (new Set(all).size < 2 || description.includes("repeatable")) return [];
    if (LIST_OPTIONS.includes(long))
      throw new UsageError(`${long} cannot be repeated. List the values once, as in ${long} ${all.join(",")}.`);
    return `${long} was given more than once, and only its last value has an effect.`;
  });
}

/**
 * Returns a warning for each option that the command ignores.
 * @throws UsageError if the command would leave out a part of what it was asked to do
 */
export function checkOptionEffects(
  definition: CommandDefinition,
  scanned: ScannedCommandLine,
  input: object,
): string[] {
  const ignored = IGNORED_OPTIONS.filter(
    ({ command = definition.name, when }) => command === definition.name && when(input as Input),
  ).flatMap(({ options, reason }) =>
    options.filter((option) => scanned.options.has(option)).map((option) => `${option} has no effect ${reason}.`),
  );
  const stack = (input as Input)["stack"];
  // The released `config check` accepts both, and uses the argument.
  const isStackIgnored = scanned.values.get("--stack")?.includes(String(stack)) === false;
  return [
    ...ignored,
    ...(isStackIgnored ? ["--stack has no effect together with a stack as the first argument."] : []),
    ...findRepeatedOptions(definition, scanned),
  ];
}
