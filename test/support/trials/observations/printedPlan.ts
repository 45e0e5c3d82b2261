/** Reads a plan from the text that a user sees. It shares no code with the product, which could misread its own plan. */

export interface PrintedPlan {
  readonly text: string;
  readonly pods: readonly string[];
  /** The changes that wait for a maintenance window. */
  readonly pending: readonly string[];
  readonly losses: readonly string[];
  readonly heldLosses: readonly string[];
  readonly revocations: readonly string[];
  readonly undoneChanges: readonly string[];
}

/** Returns the indented lines below the first heading that matches, because a command may repeat a section later. */
function readSection(text: string, heading: RegExp): string[] {
  const lines = text.split("\n");
  const start = lines.findIndex((line) => heading.test(line));
  if (start === -1) return [];
  const depth = (line = ""): number => line.search(/\S/);
  const below = lines.slice(start + 1);
  const end = below.findIndex((line) => depth(line) <= depth(lines[start]));
  return below.slice(0, end === -1 ? undefined : end).map((line) => line.trim());
}

export const readPlan = (text: string): PrintedPlan => ({
  text,
  pods: readSection(text, /^Pods:$/),
  pending: readSection(text, /^Not deployed yet:$/),
  losses: readSection(text, /^Data that is lost:$/),
  heldLosses: readSection(text, /^Data that is lost in the maintenance window:$/),
  revocations: readSection(text, /^Access that is revoked:$/),
  undoneChanges: readSection(text, /^Manual changes that are undone:$/),
});

/** Returns the new lines of a stack output, if Pulumi shows the output as added or changed. */
function readChangedOutput(text: string, name: string): string[] {
  const [, block = ""] = new RegExp(`^ +[+~] ${name} *: \\[\\n(.*?)^ {1,4}\\]$`, "ms").exec(text) ?? [];
  return [...block.matchAll(/^ +(?:[+~] +)?\[\d+\]: (?:".*" => )?"(.*)"$/gm)].map(([, line = ""]) => line);
}

/** Reads the preview with which plain `pulumi up` begins. */
export function readPulumiPlan(output: string): PrintedPlan {
  const [text = ""] = output.split(/^Updating \(/m);
  const logged = readSection(text, /^ +Pods:$/);
  return {
    text,
    // Release 0.6.0 lists the restarts only in this output.
    pods: logged.length > 0 ? logged : readChangedOutput(text, "restartPlan"),
    pending: readChangedOutput(text, "pending"),
    losses: readSection(text, /^ +warning: This deployment deletes data:$/),
    heldLosses: readSection(text, /^ +warning: .*(?:data.*window|window.*data).*:$/),
    revocations: readSection(text, /^ +warning: This deployment revokes access:$/),
    undoneChanges: [],
  };
}

export interface ListedRestart {
  readonly pod: string;
  /** False if the plan says that an interrupted deployment or a manual change may have done the work already. */
  readonly isCertain: boolean;
}

function expandRange(pods: string): string[] {
  const [, set, first, last] = /^([\w-]+)-(\d+) to [\w-]+-(\d+)$/.exec(pods) ?? [];
  if (set === undefined) return pods.split(", ");
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => `${set}-${Number(first) + index}`);
}

/** Returns the pods of the lines in which a range or a list of pods is followed by `verb`. */
export function listPods(lines: readonly string[], verb: RegExp): ListedRestart[] {
  return lines.flatMap((line) => {
    const [, pods, rest = ""] = /^[^:]+: ([\w-]+-\d+(?:(?: to |, )[\w-]+-\d+)*) (.*)$/.exec(line) ?? [];
    if (pods === undefined || !verb.test(rest)) return [];
    return expandRange(pods).map((pod) => ({ pod, isCertain: !/interrupted deployment|manual change/.test(rest) }));
  });
}

/** Returns the user or the topic with which a line of a plan begins. */
export const subjectOf = (line: string): string => line.slice(0, line.indexOf(":"));
