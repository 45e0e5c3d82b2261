/** Reads the Java regular expressions and lists in connector configs. */

/** A topic, or all topics whose names start with `name`. */
export interface TopicMatch {
  readonly name: string;
  readonly isPrefix: boolean;
}

/** Splits a list as Kafka's `ConfigDef` does. */
export const splitList = (list = ""): string[] =>
  list
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");

/** Matches the escapes, flags and possessive quantifiers that JavaScript would read differently. */
const JAVA_ONLY_SYNTAX = /\\[QpPAzZhRG]|\(\?[a-z>-]|[*+?}]\+|&&/;

/** Returns whether a pattern matches a whole name, or undefined if only Java can tell. */
export function matchesWholeName(pattern: string, name: string): boolean | undefined {
  if (JAVA_ONLY_SYNTAX.test(pattern)) return undefined;
  try {
    return new RegExp(`^(?:${pattern})$`).test(name);
  } catch {
    return undefined;
  }
}

/** Does what `Matcher.replaceFirst` does, for a pattern that {@link matchesWholeName} understands. */
export function replaceFirst(name: string, pattern: string, replacement: string): string {
  const match = new RegExp(pattern).exec(name);
  if (match === null) return name;
  const inserted = replacement.replaceAll(
    /\\(.)|\$(\d)|\$\{(\w+)\}/g,
    (_, escaped?: string, index?: string, group?: string) =>
      escaped ?? (group === undefined ? match[Number(index)] : match.groups?.[group]) ?? "",
  );
  return name.slice(0, match.index) + inserted + name.slice(match.index + match[0].length);
}

/** A dot without a backslash matches any character, but people write it for a dot. Oracle's schemas can contain `#`. */
const LITERAL = String.raw`(?:[\w.#-]|\\[._-]|\[\.\])`;
const LITERAL_START = new RegExp(`^(?:${LITERAL}(?![*?{])(?!(?<=[^\\\\]\\.|^\\.)\\+))*`);
const FIRST_GROUP = new RegExp(String.raw`^(${LITERAL}*)\((?:\?:)?(?!\?)([^()]*)\)(?![*+?{])(.*)$`);
/** Groups multiply the alternatives, so only the first few are expanded. */
const MAX_EXPANDED_GROUPS = 2;

/** Returns the names that a pattern spells out, and the literal start of its other alternatives, which may be empty. */
export function listPatternMatches(pattern: string, groups = MAX_EXPANDED_GROUPS): TopicMatch[] {
  return splitAlternatives(pattern.trim()).flatMap((written) => {
    const alternative = written.replace(/^\^/, "").replace(/\$$/, "");
    const [, before, inside, after] = (groups > 0 && FIRST_GROUP.exec(alternative)) || [];
    if (inside !== undefined)
      return splitAlternatives(inside).flatMap((part) => listPatternMatches(`${before}${part}${after}`, groups - 1));
    const [literal = ""] = LITERAL_START.exec(alternative) ?? [];
    return [{ name: literal.replaceAll(/[\\[\]]/g, ""), isPrefix: literal !== alternative }];
  });
}

function splitAlternatives(pattern: string): string[] {
  const alternatives = [""];
  let depth = 0;
  for (const [token] of pattern.matchAll(/\\.|\[[^[\]]*\]|./gs)) {
    depth += token === "(" ? 1 : token === ")" ? -1 : 0;
    if (token === "|" && depth === 0) alternatives.push("");
    else alternatives.push(`${alternatives.pop() ?? ""}${token}`);
  }
  return alternatives;
}
