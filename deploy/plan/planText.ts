/** Formats a plan for the terminal. */
import { pluralize } from "../../kafka/values/messageText.ts";
import { AFFECTED_TITLE, affectedLines } from "../affected/format.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { describeDestruction } from "./dataLoss.ts";
import { LOST_DATA_TITLE, planLinesWithoutLossNotices } from "./notices.ts";
import {
  changedResources,
  formatDeletedObjects,
  formatObjectChange,
  formatObjectsByKind,
  isKubernetesObject,
  keptObjects,
  mainNamespace,
  STEP_SIGNS,
} from "./objectChanges.ts";
import { PART_TITLES, type PlanPart, pendingPart, summaryParts } from "./planParts.ts";

export interface PlanFormatOptions {
  /** Lists every Kubernetes object and every setting that changes. */
  readonly verbose?: boolean | undefined;
  readonly colors?: Colors | undefined;
}

interface Format {
  readonly verbose: boolean;
  readonly colors: Colors;
}

const MAX_SETTINGS = 15;
/** If nothing else explains a plan, up to this many objects are listed without `--verbose`. */
const MAX_UNEXPLAINED_OBJECTS = 10;

/** Selects the lines that get the colour of a warning. */
const isRestartLine = (line: string): boolean => /^\S.*(?<!\bno) restarts?\b/.test(line);

/** Returns a heading and its indented lines as one block, or no block if there are no lines. */
const section = (title: string, lines: readonly string[], colors: Colors): string[] =>
  lines.length === 0 ? [] : [[colors.heading(`${title}:`), ...lines.map((line) => `  ${line}`)].join("\n")];

function formatPart({ title, lines, kind }: PlanPart, { verbose, colors }: Format): string[] {
  const styled = (): readonly string[] => {
    if (kind === "danger" || title === PART_TITLES.deleted) return lines.map((line) => colors.danger(line));
    if (title === PART_TITLES.pods) return lines.map((line) => (isRestartLine(line) ? colors.warning(line) : line));
    if (title === PART_TITLES.warnings)
      return lines.map((line) => (line.startsWith(" ") ? line : colors.warning(line)));
    const omitted = lines.length - MAX_SETTINGS;
    if (title !== PART_TITLES.settings || verbose || omitted <= 1) return lines;
    return [...lines.slice(0, MAX_SETTINGS), colors.faint(`and ${omitted} more; --verbose lists them`)];
  };
  return section(title, styled(), colors);
}

function listObjects(changed: readonly Step[], colors: Colors): string[] {
  const formatLine = (step: Step, namespace?: string): string => {
    const line = `${STEP_SIGNS[step.op]} ${formatObjectChange(step, namespace)}`;
    if (step.op === "delete") return colors.danger(line);
    return step.op === "create" ? colors.success(line) : line;
  };
  const objects = changed.filter(isKubernetesObject);
  const namespace = mainNamespace(objects);
  return [
    ...section(
      `Kubernetes objects${namespace === undefined ? "" : `, in namespace ${namespace} unless stated`}`,
      objects.map((step) => formatLine(step, namespace)),
      colors,
    ),
    ...section(
      "Other resources",
      changed.filter((step) => !isKubernetesObject(step)).map((step) => formatLine(step)),
      colors,
    ),
  ];
}

/** Returns the last lines of a plan, which count the objects and may list them. */
function formatObjects(changed: readonly Step[], isListed: boolean, colors: Colors): string[] {
  const objects = changed.filter(isKubernetesObject);
  const list = isListed ? listObjects(changed, colors) : [];
  if (objects.length === 0) return [...list, "No Kubernetes object changes."];
  const isOne = objects.length === 1;
  const common = ["create", "delete"].find((op) => objects.every((step) => step.op === op));
  const verb = common ? `${isOne ? "is" : "are"} ${common}d` : isOne ? "changes" : "change";
  const hint = isListed ? "" : `; --verbose lists ${isOne ? "it" : "them"}`;
  return [...list, `${pluralize(objects.length, "Kubernetes object")} ${verb}${hint}.`];
}

function formatWarnings(result: OperationResult, format: Format): string[] {
  const lines = planLinesWithoutLossNotices(result).warnings;
  return formatPart({ kind: "change", title: PART_TITLES.warnings, lines }, format);
}

function formatUpdate(plan: OperationResult, format: Format): string[] {
  const { verbose, colors } = format;
  if (plan.isUpToDate && plan.pending)
    return [
      ...formatPart(pendingPart(plan), format),
      ...formatWarnings(plan, format),
      "No changes until the window opens.",
    ];
  if (plan.isUpToDate)
    return [...formatWarnings(plan, format), colors.success(`No changes. Stack "${plan.stack}" is up to date.`)];
  const parts = summaryParts(plan, !verbose).filter(({ title }) => title !== PART_TITLES.warnings);
  const changed = changedResources(plan.steps);
  const isListed = verbose || (parts.length === 0 && changed.length <= MAX_UNEXPLAINED_OBJECTS);
  return [
    ...parts.flatMap((part) => formatPart(part, format)),
    ...section(AFFECTED_TITLE, plan.affected ? affectedLines(plan.affected, colors) : [], colors),
    ...formatWarnings(plan, format),
    ...formatObjects(changed, isListed, colors),
  ];
}

function formatDestruction(plan: OperationResult, format: Format): string[] {
  const { steps } = plan;
  if (steps.length === 0) return [`Stack "${plan.stack}" has no resources.`];
  const { lost, howToKeep, kept } = describeDestruction(steps);
  const parts: PlanPart[] = [
    { kind: "danger", title: LOST_DATA_TITLE, lines: lost },
    { kind: "change", title: "To keep this data", lines: howToKeep },
    { kind: "change", title: PART_TITLES.deleted, lines: formatDeletedObjects(steps) },
    { kind: "change", title: "Kept", lines: [...kept, ...formatObjectsByKind(keptObjects(steps))] },
  ];
  return [
    ...parts.flatMap((part) => formatPart(part, format)),
    ...section(AFFECTED_TITLE, plan.affected ? affectedLines(plan.affected, format.colors) : [], format.colors),
    ...formatWarnings(plan, format),
    ...formatObjects(changedResources(steps), format.verbose, format.colors),
  ];
}

/** The steps of a refresh describe what it found in the cluster. They change only the state. */
function formatRefresh(result: OperationResult, format: Format): string[] {
  const { verbose, colors } = format;
  const found = changedResources(result.steps);
  const missing = found.filter(({ op }) => op === "delete");
  // Without a difference in its inputs, an object has only a new status, which no deployment would change.
  const different = found.filter(({ op, diff }) => op !== "delete" && (verbose || diff.length > 0));
  const count = missing.length + different.length;
  return [
    ...section(
      "Missing in the cluster",
      formatObjectsByKind(missing).map((line) => colors.danger(line)),
      colors,
    ),
    ...section(
      "Different in the cluster",
      different.map((step) => formatObjectChange(step)),
      colors,
    ),
    ...formatWarnings(result, format),
    count === 0
      ? colors.success(`The state of stack "${result.stack}" matches the cluster.`)
      : `${pluralize(count, "object")} differed from the state of stack "${result.stack}". A refresh changes nothing in the cluster.`,
  ];
}

/**
 * Formats the result of a preview, of the preview of a `destroy`, or of a refresh. Losses and deletions are always
 * listed in full.
 */
export function formatDeployPlan(result: OperationResult, options: PlanFormatOptions = {}): string {
  const format = { verbose: options.verbose ?? false, colors: options.colors ?? NO_COLORS };
  const formatters = { preview: formatUpdate, up: formatUpdate, destroy: formatDestruction, refresh: formatRefresh };
  return formatters[result.operation](result, format).join("\n\n");
}
