/** Runs a container's command under wrapper.sh, so that its plain output also becomes JSON events. */
import { renderShellTemplate } from "../shellTemplate.ts";
import { ECS_VERSION } from "./events.ts";
import type { LogFormat } from "./format.ts";

/** The environment variable with the path of the pipe for events that are already JSON. */
export const EVENT_PIPE_VARIABLE = "PLATFORM_LOG_PIPE";

/** The script's `$0`, which marks a wrapped command. */
const SCRIPT_NAME = "json-logs";

/** The script is part of the command, because a pod's ConfigMap may already belong to the next pod. */
const wrapperPrefix = (): string[] => [
  "bash",
  // Bash would read ~/.bashrc if its standard input is a socket.
  "--norc",
  "-c",
  renderShellTemplate("wrapper", { ECS_VERSION, PIPE_VARIABLE: EVENT_PIPE_VARIABLE }, {}, import.meta.dirname),
  SCRIPT_NAME,
];

/** Returns the command unchanged for text logs. */
export const withLogWrapper = <Word>(command: readonly Word[], format: LogFormat | undefined): (Word | string)[] => [
  ...(format === "json" ? wrapperPrefix() : []),
  ...command,
];

/** Separates a container's own command from the programs that the wrapper, if it has one, needs in the image. */
export const splitLogWrapper = (command: readonly string[]): { own: readonly string[]; programs: string[] } =>
  command[4] === SCRIPT_NAME
    ? { own: command.slice(5), programs: ["bash", "cat", "sleep"] }
    : { own: command, programs: [] };
