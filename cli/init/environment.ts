/** Tells from a stack's name which environment it is meant for. */

export type Environment = "dev" | "staging" | "prod";

const ENVIRONMENT_WORDS: readonly (readonly [Environment, RegExp])[] = [
  ["dev", /^(?:dev|develop|development|test|testing|sandbox|local|no[nt]?(?:prod|production|prd|live))$/],
  ["staging", /^(?:staging|stage|stg|stag|uat|qa|pre(?:prod|production|prd|live))$/],
  ["prod", /^(?:prod|production|prd)$/],
];

/** Splits at separators, digits and capitals, and keeps a prefix with its word, so that `pre-prod` is `preprod`. */
const wordsOf = (stack: string): string[] =>
  stack
    .replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "-")
    .toLowerCase()
    .replace(/(?<![a-z])(pre|no[nt]?)[._-]+(?=prod|prd|live)/g, "$1")
    // No ordinary word ends in "prod", so `kafkaprod` is two words.
    .replace(/(?<![a-z])(?!(?:pre|no[nt]?)prod)([a-z]+?)((?:pre|non)?prod)(?![a-z])/g, "$1-$2")
    .split(/[^a-z]+/);

/** Returns undefined if no word names an environment. Of several words the last counts, as in `dev-portal-prod`. */
export function environmentNamedBy(stack: string): Environment | undefined {
  const words = wordsOf(stack);
  const named = words.flatMap((word) => ENVIRONMENT_WORDS.filter(([, pattern]) => pattern.test(word)));
  // "live" is also an ordinary word, as in `staging-live-chat`, so any other word comes first.
  return named.at(-1)?.[0] ?? (words.includes("live") ? "prod" : undefined);
}
