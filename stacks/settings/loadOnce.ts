/**
 * Reuses the result of loading settings. One `up` needs the same settings many times, in the command and in the
 * program, and a large stack takes seconds to load.
 */
import type { SettingsInput } from "../../components/schema.ts";
import { memoize } from "../../components/shared/memoize.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { loadSchemas } from "./files/schemaFiles.ts";
import { type LoadedSettings, type LoadSettingsOptions, loadSettings, SettingsError } from "./load.ts";

type Options = Omit<LoadSettingsOptions, "schemaFiles">;

interface RecentLoad {
  readonly input: unknown;
  /** One function for each outside source that the load read. It reads the source again, and compares the result. */
  readonly checks: readonly ((options: Options) => boolean)[];
  readonly outcome: LoadedSettings | SettingsError;
}

/** A command uses the stack file and at most a few variants of it, each of which can fill many megabytes. */
const MAX_RECENT_LOADS = 3;
let recentLoads: readonly RecentLoad[] = [];

/**
 * Works like {@link loadSettings}, but returns the earlier result if nothing has changed. The teams' files, the schema
 * files and the running settings are read again on every call, so an edit is always noticed.
 * @param stackFile must not be modified afterwards
 */
export function loadSettingsOnce(stackFile: SettingsInput | JsonObject, options: Options): LoadedSettings {
  const input = [stackFile, options.set, options.today];
  const load = recentLoads.find(
    (recent) => isSameData(recent.input, input) && recent.checks.every((check) => check(options)),
  ) ?? {
    input,
    ...loadAndRecord(stackFile, options),
  };
  recentLoads = [load, ...recentLoads.filter((other) => other !== load)].slice(0, MAX_RECENT_LOADS);
  if (load.outcome instanceof SettingsError) throw load.outcome;
  return load.outcome;
}

function loadAndRecord(stackFile: SettingsInput | JsonObject, options: Options): Omit<RecentLoad, "input"> {
  const checks: ((later: Options) => boolean)[] = [];
  const recorded =
    <Argument, Result>(read: (from: Options, argument: Argument) => Result) =>
    (argument: Argument): Result => {
      // If the read throws, this check remains, so that the failure is not reused.
      const index = checks.push(() => false) - 1;
      const result = read(options, argument);
      checks[index] = (later) => isSameData(read(later, argument), result);
      return result;
    };
  const running = memoize(recorded((from, next: LoadedSettings["settings"]) => from.running?.(next)));
  try {
    const outcome = loadSettings(stackFile, {
      ...options,
      running,
      teamFiles: recorded((from, folder: string) => from.teamFiles?.(folder) ?? []),
      schemaFiles: recorded((_, schemas: Parameters<typeof loadSchemas>[0]) => loadSchemas(schemas)),
    });
    // `checkVariant` may need the running settings later, even if no rule has asked for them so far.
    running(outcome.settings);
    return { checks, outcome };
  } catch (error) {
    if (error instanceof SettingsError) return { checks, outcome: error };
    throw error;
  }
}

/** Unlike `isDeepStrictEqual`, it also compares the order of the keys, which determines the order in pod templates. */
function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isPlainData(a) || !isPlainData(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)];
  return keys.length === otherKeys.length && keys.every((key, i) => key === otherKeys[i] && isSameData(a[key], b[key]));
}

const isPlainData = (value: unknown): value is JsonObject =>
  typeof value === "object" &&
  value !== null &&
  (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype);
