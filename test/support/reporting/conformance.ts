/**
 * Computes the state of each requirement in the register from the test results: proved, documented, later, out or open.
 * This module is pure, and conformanceCli.ts reads and writes the files.
 */

export interface RegisterRow {
  readonly id: string;
  readonly text: string;
  /** The file that meets a requirement which no test can prove, such as advice on a page. */
  readonly documented?: string;
  /** The setting or component that will meet the requirement. */
  readonly later?: string;
  /** The reason why the requirement is out of scope. */
  readonly out?: string;
}

export interface RequirementRegister {
  /** Maps the area code in a requirement's id to the area's title. */
  readonly areas: Readonly<Record<string, string>>;
  readonly rows: readonly RegisterRow[];
}

export interface TestResult {
  readonly title: string;
  readonly file: string;
  readonly state: "passed" | "failed" | "skipped";
}

/** Maps a requirement's id to lines that each list a test file and its test titles. */
export type ProofsByRequirement = ReadonlyMap<string, readonly string[]>;

const ID = /\bR-[A-Z]+-\d+\b/g;
const MOST = 3;

const PROOF = /^ {2}- `(test\/[^`]+)`: /;

/** Matches the titles of tests that only read a page or a file. They start with "page" or with the file's name. */
const READS = /^(?:(?:the )?pages?|\S+\.(?:json|md|ts|ya?ml)) /;
const runs = (title: string): boolean => !READS.test(title);

/** Returns the claims of a page as `<requirement> by <test file>`, ignoring the test titles. */
export function parseClaims(page: string): Set<string> {
  const lines = [...retainedProofs(page, () => false)].flatMap(([id, proofs]) =>
    proofs.map((proof) => [id, proof] as const),
  );
  return new Set(lines.map(([id, proof]) => `${id} by ${PROOF.exec(proof)?.[1] ?? ""}`));
}

/**
 * Leaves out the files in which tests were skipped and none failed. Such a run does not disprove what the page lists for
 * a file, so the file is treated as if it had not run.
 */
export function conclusiveResults(results: readonly TestResult[]): TestResult[] {
  const filesWith = (wanted: TestResult["state"]): Set<string> =>
    new Set(results.filter(({ state }) => state === wanted).map(({ file }) => file));
  const [skipped, failed] = [filesWith("skipped"), filesWith("failed")];
  return results.filter(({ file }) => failed.has(file) || !skipped.has(file));
}

/** Collects the requirements that passing tests prove, using the ids in the test titles. */
export function collectProofs(results: readonly TestResult[]): ProofsByRequirement {
  const titles = new Map<string, Map<string, string[]>>();
  for (const { title, file } of results.filter(({ state }) => state === "passed")) {
    for (const id of new Set(title.match(ID) ?? [])) {
      const files = titles.get(id) ?? new Map<string, string[]>();
      titles.set(id, files.set(file, [...(files.get(file) ?? []), title]));
    }
  }
  const lines = [...titles].map(([id, files]): [string, string[]] => [
    id,
    [...files].sort(([left], [right]) => (left < right ? -1 : 1)).map(([file, all]) => line(file, all)),
  ]);
  return new Map(lines);
}

function line(file: string, titles: readonly string[]): string {
  const all = [...titles].sort();
  // Tests that run code go first, because the first title determines how the line is counted in the summary.
  const sorted = [...all.filter(runs), ...all.filter((title) => !runs(title))];
  const more = sorted.length > MOST ? `; and ${sorted.length - MOST} more` : "";
  return `  - \`${file}\`: ${sorted.slice(0, MOST).join("; ")}${more}`;
}

/** Returns the proofs on an existing page, except for those of test files that have run again or were deleted. */
export function retainedProofs(page: string, isOver: (file: string) => boolean): ProofsByRequirement {
  const kept = new Map<string, string[]>();
  let id = "";
  for (const text of page.split("\n")) {
    id = /^- \*\*(R-[A-Z]+-\d+)\*\*/.exec(text)?.[1] ?? id;
    const file = PROOF.exec(text)?.[1];
    if (file !== undefined && !isOver(file)) kept.set(id, [...(kept.get(id) ?? []), text]);
  }
  return kept;
}

/** Returns the ids that occur in test titles but not in the register. */
export function unknownRequirementIds(register: RequirementRegister, results: readonly TestResult[]): string[] {
  const known = new Set(register.rows.map(({ id }) => id));
  const named = results.flatMap(({ title }) => title.match(ID) ?? []);
  return [...new Set(named)].filter((id) => !known.has(id)).sort();
}

const STATES = ["proved", "documented", "later", "out", "open"] as const;
type State = (typeof STATES)[number];

function stateOf(row: RegisterRow, proofs: ProofsByRequirement): State {
  if ((proofs.get(row.id)?.length ?? 0) > 0) return "proved";
  if (row.documented !== undefined) return "documented";
  if (row.out !== undefined) return "out";
  return row.later === undefined ? "open" : "later";
}

const count = (states: readonly State[]): string =>
  STATES.map((state) => `${states.filter((one) => one === state).length} ${state}`).join(", ");

function describe(row: RegisterRow, proofs: ProofsByRequirement): string[] {
  const state = stateOf(row, proofs);
  const why = state === "proved" || state === "open" ? "" : `: ${row[state] ?? ""}`;
  const lines = state === "proved" ? [...(proofs.get(row.id) ?? [])].sort() : [];
  return [`- **${row.id}** ${state}${why} · ${row.text}`, ...lines];
}

/** Summarizes how the requirements are proved. A test that only reads a page is weaker than a test that runs code. */
function waysOf(ids: readonly string[], ran: ProofsByRequirement, kept: ProofsByRequirement): string {
  const isRun = (proofs: ProofsByRequirement, id: string) =>
    (proofs.get(id) ?? []).some((proof) => runs(proof.replace(PROOF, "")));
  const now = ids.filter((id) => isRun(ran, id)).length;
  const before = ids.filter((id) => !isRun(ran, id) && isRun(kept, id)).length;
  const read = ids.length - now - before;
  return `Of those proved, ${now} rest on a test that runs the thing, ${read} on tests that only read a page or a file, ${before} on an earlier run.`;
}

/** Removes the summary from the page, because the summary depends on which tiers ran last. */
export const withoutProofSummary = (page: string): string => page.replace(/^Of those proved, .*\n/m, "");

/**
 * Renders the page, in the register's order.
 * @param ran the proofs from the latest results
 * @param kept the existing page's proofs for the test files that did not run
 */
export function renderConformance(
  register: RequirementRegister,
  ran: ProofsByRequirement,
  kept: ProofsByRequirement = new Map(),
): string {
  const proofs = new Map<string, string[]>();
  for (const [id, lines] of [...ran, ...kept]) {
    proofs.set(id, [...(proofs.get(id) ?? []), ...lines]);
  }
  const { rows, areas } = register;
  const states = (some: readonly RegisterRow[]): State[] => some.map((row) => stateOf(row, proofs));
  const proved = rows.filter((row) => stateOf(row, proofs) === "proved").map(({ id }) => id);
  const sections = Object.entries(areas).flatMap(([code, title]) => {
    const own = rows.filter(({ id }) => id.startsWith(`R-${code}-`));
    return [`\n## ${title} (${code})\n`, `${count(states(own))}\n`, ...own.flatMap((row) => describe(row, proofs))];
  });
  return [
    "# Conformance",
    "",
    "Every row of the requirements register and where it stands. Made by `npm run conformance` from the results of the",
    "test tiers; not written by hand.",
    "",
    "- **proved**: a test that carries the row's id in its title passes",
    "- **documented**: the named file meets the requirement, and no test checks its wording",
    "- **later**: comes with the toggle or part that is named",
    "- **out**: not this program's, and why",
    "- **open**: nothing proves it yet",
    "",
    `All ${rows.length} rows: ${count(states(rows))}.`,
    waysOf(proved, ran, kept),
    ...sections,
    "",
  ].join("\n");
}
