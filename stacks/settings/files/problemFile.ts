/** Adds the stack file's name to problems. The rules do not know it, because settings may also come from a program. */
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { completeCommands } from "../../../kafka/values/commandLine.ts";

export interface StackFileLocation {
  readonly stack: string;
  readonly file: string;
  /** The Pulumi project's name, which is the prefix of the keys in the stack file. */
  readonly project: string;
}

/** Matches a setting's path. Other problems concern a file, a flag or a Kubernetes object, and already say so. */
const SETTING_PATH = /^(?!appliedShape$|stack$|.*\.[Yy][Aa]?[Mm][Ll](?::\d+)?$)[a-z][\w-]*(?:\.[\w-]+|\[.*\])*$/;

/** Returns a function that points a problem, with its commands and its override, at the stack and its file. */
export const inStackFile =
  ({ stack, file, project }: StackFileLocation) =>
  (problem: SettingsProblem): SettingsProblem => ({
    ...problem,
    remedy: completeCommands(problem.remedy, stack),
    ...(SETTING_PATH.test(problem.path) ? { file } : {}),
    ...(problem.override ? { override: { ...problem.override, key: `${project}:allowUnsafe` } } : {}),
  });

/** Points the problems of a SettingsError at the stack file. Other errors are returned unchanged. */
export const errorInStackFile = (error: unknown, location: StackFileLocation): unknown =>
  error instanceof SettingsError ? error.map(inStackFile(location)) : error;
