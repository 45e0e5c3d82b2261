/** One row of the tables of released command forms, and the rows that follow from the flags that all forms share. */
import type { Scenario } from "./workstation.ts";

export interface ReleasedFormRow {
  /** The command line, as `Workstation.run` takes it. */
  readonly line: string;
  readonly given?: Scenario;
  /** Defaults to 0. */
  readonly exitCode?: number;
  /** Everything that the command does, in any order. Defaults to nothing. */
  readonly effects?: readonly string[];
  /** A part of the JSON on standard output. Later releases may add fields. */
  readonly json?: unknown;
  /** The fields that the JSON, or its first element, must have in addition. */
  readonly fields?: readonly string[];
  readonly stdout?: RegExp;
  readonly stderr?: RegExp;
  /** A file in the project's folder, and what it must contain afterwards. */
  readonly file?: readonly [path: string, content: RegExp];
}

/** The Job with which deployments and `verify` check the bucket of the stack shop. */
export const BUCKET_CHECK = "current/kafka-shop: backup-list --timeout 30s";

/** Returns a row with more flags, which replace texts in its effects. */
function variant(row: ReleasedFormRow, flags: string, replacements: Readonly<Record<string, string>>): ReleasedFormRow {
  const replace = (effect: string): string =>
    Object.entries(replacements).reduce((text, [before, after]) => text.replace(before, after), effect);
  return { ...row, line: `${row.line} ${flags}`, effects: (row.effects ?? []).map(replace) };
}

/** For the commands without an engine, `--kubeconfig`, `--context` and `--local` select only the cluster. */
export const onEachCluster = (row: ReleasedFormRow): ReleasedFormRow[] => [
  row,
  variant(row, "--kubeconfig other.yaml", { current: "other" }),
  variant(row, "--context second", { current: "second" }),
  variant(row, "--local", { current: "local" }),
];

/** For the commands with an engine, the same flags also select the state. */
export const onEachState = (row: ReleasedFormRow): ReleasedFormRow[] => [
  row,
  variant(row, "--kubeconfig other.yaml --context second", { current: "second", login: "start" }),
  variant(row, "--local", { current: "local", login: "local" }),
];

/** `backup` and `dr` take the namespace from `--stack` or `--namespace`, and otherwise use `kafka`. */
export const onEachPlatform = (row: ReleasedFormRow): ReleasedFormRow[] => [
  row,
  variant(row, "--stack shop --local", { "current/kafka": "local/kafka-shop" }),
  variant(row, "--namespace events --kubeconfig other.yaml --context second", { "current/kafka": "second/events" }),
];
