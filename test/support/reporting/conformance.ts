/**
 * The state of every row of the register, from the results of the test tiers: proved, documented, later, out or open.
 * This module is pure: conformanceCli.ts reads and writes the files.
 */

export interface RegisterRow {
  readonly id: string;
  readonly text: string;
  /** The file that meets a requirement which no test can prove, such as advice on a page. */
  readonly documented?: string;
  /** The toggle or part that brings it. */
  readonly later?: string;
  /** Why it is not this program's. */
  readonly out?: string;
}

export interface RequirementRegister {
  /** Area code of an id → its title. */
  readonly areas: Readonly<Record<string, string>>;
  readonly rows: readonly RegisterRow[];
}

export interface TestResult {
  readonly title: string;
  readonly file: string;
  readonly state: "passed" | "failed" | "skipped";
}

/** Row id → lines, each naming a test file and a title. */
export type ProofsByRequirement = ReadonlyMap<string, readonly string[]>;

const ID = /\bR-[A-Z]+-\d+\b/g;
const MOST = 3;

const PROOF = /^ {2}- `(test\/[^`]+)`: /;

/** How titles begin whose tests run nothing: with what they read, which is pages or a file by its name. */
const READS = /^(?:(?:the )?pages?|\S+\.(?:json|md|ts|ya?ml)) /;
const runs = (title: string): boolean => !READS.test(title);

/** What a page claims: `<row> by <test file>`, whatever the titles of the tests are. */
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

/** The rows that passing tests prove, by the ids in their titles. */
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
  // The first one says what the line counts for.
  const sorted = [...all.filter(runs), ...all.filter((title) => !runs(title))];
  const more = sorted.length > MOST ? `; and ${sorted.length - MOST} more` : "";
  return `  - \`${file}\`: ${sorted.slice(0, MOST).join("; ")}${more}`;
}

/** The proofs that a written page holds, but for those of test files that ran anew or are gone. */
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

/** Ids in test titles that the register does not have. */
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

/** What proved rows rest on. A row that only its page was looked up for says less than one whose test runs the thing. */
function waysOf(ids: readonly string[], ran: ProofsByRequirement, kept: ProofsByRequirement): string {
  const isRun = (proofs: ProofsByRequirement, id: string) =>
    (proofs.get(id) ?? []).some((proof) => runs(proof.replace(PROOF, "")));
  const now = ids.filter((id) => isRun(ran, id)).length;
  const before = ids.filter((id) => !isRun(ran, id) && isRun(kept, id)).length;
  const read = ids.length - now - before;
  return `Of those proved, ${now} rest on a test that runs the thing, ${read} on tests that only read a page or a file, ${before} on an earlier run.`;
}

/** The page without that: it depends on which tiers ran last, and not on what is proved. */
export const withoutProofSummary = (page: string): string => page.replace(/^Of those proved, .*\n/m, "");

/**
 * The page, in the register's order.
 * @param ran what the last results prove
 * @param kept what the written page holds of files that did not run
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
