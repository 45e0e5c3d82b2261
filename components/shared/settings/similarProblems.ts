/** Shortens a list of problems for people, because a generated stack file repeats one mistake in thousands of topics. */
import { sum } from "../../../kafka/values/lists.ts";

/** The problems that a report leaves out, because they are like the problem that has this field. */
export interface OmittedProblems {
  readonly count: number;
  /** A few of their paths, separated by commas. */
  readonly examples: string;
}

interface GroupableProblem {
  readonly rule: string;
  readonly severity?: string;
  readonly path: string;
  readonly expected: string;
  readonly omitted?: OmittedProblems;
}

const lastKey = ({ path }: GroupableProblem): string => /\["[^"]*"\]$|[^.]*$/.exec(path)?.[0] ?? "";

/**
 * The problems of a rule are grouped from equal to merely related, so that a single typo is still printed among 500
 * copies of another mistake. A group is shortened to `shown` problems if it has more than `limit`.
 */
const GROUPINGS: readonly { keyOf: (problem: GroupableProblem) => string; limit: number; shown: number }[] = [
  { keyOf: (problem) => `${lastKey(problem)} ${problem.expected}`, limit: 10, shown: 3 },
  { keyOf: lastKey, limit: 50, shown: 10 },
  { keyOf: () => "", limit: 50, shown: 10 },
];
const EXAMPLE_PATHS = 3;

/** Keeps the first few of many similar problems, in their order. The last of them counts the others in `omitted`. */
export function omitSimilarProblems<Problem extends GroupableProblem>(problems: readonly Problem[]): Problem[] {
  let candidates = problems.map((problem, index) => ({ problem, index }));
  const kept: (Problem | undefined)[] = [...problems];
  for (const { keyOf, limit, shown } of GROUPINGS) {
    const groups = Map.groupBy(
      candidates,
      ({ problem }) => `${problem.severity ?? "error"} ${problem.rule} ${keyOf(problem)}`,
    );
    candidates = [...groups.values()].flatMap((group) => {
      const last = group[shown - 1];
      if (last === undefined || group.length <= limit) return group;
      const others = group.slice(shown);
      for (const { index } of others) kept[index] = undefined;
      const count = countProblems([last, ...others].map(({ problem }) => problem)) - 1;
      const paths = [...new Set(others.map(({ problem }) => problem.path))].slice(0, EXAMPLE_PATHS);
      kept[last.index] = { ...last.problem, omitted: { count, examples: paths.join(", ") } };
      return [];
    });
    candidates.sort((a, b) => a.index - b.index);
  }
  return kept.filter((problem) => problem !== undefined);
}

/** Returns the number of problems, including those that were omitted. */
export const countProblems = (problems: readonly Pick<GroupableProblem, "omitted">[]): number =>
  sum(problems.map(({ omitted }) => 1 + (omitted?.count ?? 0)));
