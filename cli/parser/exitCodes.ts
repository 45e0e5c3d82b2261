/** The exit codes of all commands. Each kind of failure has its own code, so that a pipeline can react to it. */

export const EXIT_CODES = {
  done: 0,
  failed: 1,
  usage: 2,
  refused: 3,
  differs: 4,
  resourceFailed: 5,
  locked: 6,
  noStack: 7,
  dataLoss: 8,
  engineMissing: 9,
  unhealthy: 10,
  notApproved: 11,
  interrupted: 130,
} as const;

const MEANINGS: Readonly<Record<keyof typeof EXIT_CODES, string>> = {
  done: "The command succeeded.",
  failed: "The command failed for a reason that is not listed below.",
  usage: "The command line is wrong, or the change was not confirmed.",
  refused: "A rule refused the settings or the change. Nothing was changed.",
  differs: "A comparison found differences, or changes were found where none were expected.",
  resourceFailed: "A resource could not be deployed. The completed steps are kept.",
  locked: "Another operation has locked the stack.",
  noStack: "The stack or its stack file does not exist.",
  dataLoss: "The change would delete data, and that was not allowed. Nothing was changed.",
  engineMissing: "The Pulumi CLI, its language host or a plugin is missing.",
  unhealthy: "The platform is unhealthy.",
  notApproved: "The plan is not the approved plan. Nothing was changed, unless the error reports otherwise.",
  interrupted: "Ctrl-C or a signal stopped the command.",
};

export const EXIT_CODE_ROWS: readonly (readonly [code: number, meaning: string])[] = Object.entries(EXIT_CODES).map(
  ([name, code]) => [code, MEANINGS[name as keyof typeof EXIT_CODES]],
);

export const EXIT_CODE_EXCEPTIONS =
  "`exec` exits with the code of the tool that it runs. `benchmark`, `backup recover` and `local` exit with 1 for every error. " +
  "The commands of earlier releases, except `deploy <verb>`, also exit with 1 for every error. " +
  "`benchmark` reports its result with additional codes, which `benchmark --help` lists.";
