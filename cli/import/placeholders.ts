/** Recognises what a template engine or a pipeline would have replaced before the files were applied. */
import { isJsonObject } from "../../components/shared/settings/path.ts";

/**
 * Kafka resolves `${provider:path}` itself. A shell's default, as in `${name:-1}`, only looks similar. Every repetition
 * is bounded, so that a long text is scanned once.
 */
const DOLLAR_BRACES = String.raw`\$\{(?![a-z][\w-]{0,60}:[^-=?+])[^{}\n]{1,200}\}`;
const HELM_OR_JINJA = String.raw`\{\{[^\n]{0,200}?\}\}|\{\{|\{%[^\n]{0,200}?%\}`;

/** These forms have no other meaning, even in an annotation or in the value of a variable. */
const CERTAIN_FORMS = [
  HELM_OR_JINJA,
  DOLLAR_BRACES,
  String.raw`#\{[^{}\n]{1,200}\}#?`,
  String.raw`^#@ [^\n]{1,200}`,
  String.raw`<%[^\n]{1,200}?%>`,
  // A name such as db__schema__table is not a placeholder.
  String.raw`(?<![A-Za-z\d_])__[A-Za-z][\w.]{0,100}?__(?![A-Za-z\d])`,
  String.raw`^(?:\$[A-Za-z_]\w*|%[A-Z_][A-Z\d_]*%|(?:CHANGE|REPLACE)[_-]?ME)$`,
];
/** Free text may contain these forms for other reasons, such as markup or a shell command. */
const LIKELY_FORMS = [
  String.raw`\$\([A-Za-z_][\w.-]{0,100}\)`,
  String.raw`\$[A-Z_][A-Z\d_]{1,100}\b`,
  // A regular expression may have a named group.
  String.raw`(?<!\(\?|\\k)<[A-Za-z_][^<>\n]{0,200}>`,
  String.raw`\(\([A-Za-z_][\w./:-]{0,100}\)\)`,
  String.raw`%\{[^{}\n]{1,200}\}`,
  String.raw`@@?[A-Z_][A-Z\d_]{1,100}@@?`,
];

const ANY_PLACEHOLDER = new RegExp([...CERTAIN_FORMS, ...LIKELY_FORMS].join("|"));
const CERTAIN_PLACEHOLDER = new RegExp([...CERTAIN_FORMS, "^<[A-Za-z_][^<>\\n]{0,200}>$"].join("|"));

/** Returns the first placeholder in a name, a number or another value with a fixed syntax. */
export const findPlaceholder = (text: string): string | undefined => ANY_PLACEHOLDER.exec(text)?.[0];

/** A shell in the container expands these fields, and Vault's and Elastic's agents render these annotations. */
const EVALUATED_IN_POD = /^(?:command|args|vault\.hashicorp\.com\/.*|co\.elastic\..*)$/;
/** Kubernetes expands `$(NAME)` in variables and sub-paths. */
const FREE_TEXT = /^(?:env|annotations|subPathExpr)$/;

/** Returns the first placeholder in a part of a pod's spec, or in another setting at the path. */
export function findPlaceholderInSetting(path: readonly string[], value: unknown): string | undefined {
  const search = (item: unknown, key: string, inFreeText: boolean): string | undefined => {
    if (EVALUATED_IN_POD.test(key)) return undefined;
    const isFreeText = inFreeText || FREE_TEXT.test(key);
    const inText = (text: string) => (isFreeText ? CERTAIN_PLACEHOLDER : ANY_PLACEHOLDER).exec(text)?.[0];
    const children = isJsonObject(item) || Array.isArray(item) ? Object.entries(item) : [];
    let found = findPlaceholder(key) ?? (typeof item === "string" ? inText(item) : undefined);
    for (const [name, child] of children) found ??= search(child, name, isFreeText);
    return found;
  };
  return search(
    path.reduceRight((child, key) => ({ [key]: child }), value),
    "",
    false,
  );
}

/** Continues a message that starts with the place of the placeholder. */
export const describePlaceholder = (placeholder: string): string =>
  `found the placeholder ${placeholder}, expected its value, because the file is a template: fill it in, or import the rendered files`;
