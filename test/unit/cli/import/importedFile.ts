/** Generates a stack file from a source, and parses it again. */
import { parse } from "yaml";
import type { SourceCluster } from "../../../../cli/import/source.ts";
import { generateImportedStackFile, type ImportedStackFile } from "../../../../cli/import/stackFile.ts";
import { getAtPath, parseSettingPath } from "../../../../components/shared/settings/path.ts";

export interface ImportedFile extends ImportedStackFile {
  /** Returns the value that the file has at a path such as `kafka.replicas`. */
  readonly at: (path: string) => unknown;
  /** The notes and the changes, one on each line. */
  readonly report: string;
}

export function importedFile(source: SourceCluster): ImportedFile {
  const file = generateImportedStackFile(source, "2026-12-01");
  const { config } = parse(file.text) as { config: unknown };
  return {
    ...file,
    at: (path) => getAtPath(config, parseSettingPath(`kafka-platform:${path}`)),
    report: [...file.notes, ...file.changes].join("\n"),
  };
}
