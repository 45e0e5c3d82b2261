/** Reports problems in the settings. It is separate from failure.ts so that `check` does not load the engine's modules. */
import { formatProblems, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { colorsFor } from "../../deploy/colors.ts";
import { isMissingFileProblem } from "../../stacks/settings/files/yamlFile.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";

export const exitCodeForProblems = (problems: readonly SettingsProblem[]): number =>
  problems.some(isMissingFileProblem) ? EXIT_CODES.noStack : EXIT_CODES.refused;

/** Formats problems for a stream, with colours and wrapped lines if the stream is a terminal. */
export const formatProblemsFor = (stream: NodeJS.WriteStream, problems: Parameters<typeof formatProblems>[0]): string =>
  formatProblems(problems, { colors: colorsFor(stream), width: stream.isTTY ? stream.columns : undefined });
