/** Renders the tables in the pages on tasks that list a part of the settings or of a rule. */
import { SETTINGS_SECTION_BY_APP } from "../../components/shared/runtime/containerState.ts";
import { LOG_LEVELS } from "../../kafka/logLevels.ts";
import { LEAKING_LOGGERS } from "../../kafka/security/verboseLoggers.ts";
import { isRestartOnly } from "../../stacks/settings/schemaKeys.ts";
import { listSettingPaths } from "./settings.ts";
import { renderMarkdownTable } from "./table.ts";

const formatNames = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(", ");

/** `kafka.config` is restart-only for some of its keys, such as this one. */
const TUNING_PROPERTY = "queued.max.requests";

/** Returns the shortest beginning of a path that is restart-only. */
const findRestartOnlyAncestor = (path: readonly string[]): readonly string[] | undefined =>
  path.map((_, index) => path.slice(0, index + 1)).find((ancestor) => isRestartOnly([...ancestor, TUNING_PROPERTY]));

export function renderRestartOnlyTable(): string {
  const nodeAdditions = Object.keys(SETTINGS_SECTION_BY_APP).map((app) => `additions.${app}`);
  const marked = [...listSettingPaths(), ...nodeAdditions]
    .map((path) => findRestartOnlyAncestor(path.split(".")))
    .filter((path) => path !== undefined);
  const rows = [...Map.groupBy(marked, (path) => path.slice(0, -1).join("."))].map(([section, paths]) => [
    formatNames([section]),
    formatNames([...new Set(paths.flatMap((path) => path.slice(-1)))]),
  ]);
  return renderMarkdownTable(["Section", "Settings"], rows);
}

export const renderRefusedLevelsTable = (): string =>
  renderMarkdownTable(
    ["Logger", "Refused levels", "At these levels, it prints"],
    LEAKING_LOGGERS.map(({ name, safeLevel, prints }) => [
      formatNames([name]),
      formatNames(LOG_LEVELS.slice(0, LOG_LEVELS.indexOf(safeLevel))),
      prints,
    ]),
  );
