/**
 * Reads the fields of a resource or a values file, and tracks which were read, so that no field is dropped silently.
 * A placeholder is reported when its field is read, so placeholders in skipped fields do no harm.
 */

import { isJsonObject } from "../../components/shared/settings/path.ts";
import { formatRedacted } from "../../kafka/values/redaction.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import { describePlaceholder, findPlaceholder } from "./placeholders.ts";

/** One line for each invalid field, collected across all resources. */
export type FieldProblems = Set<string>;

export class FieldReader {
  readonly #value: unknown;
  readonly #path: readonly string[];
  /** The paths that have been read. All readers of one resource share this set. */
  readonly #readPaths: Set<string>;
  readonly #location: string;
  readonly #problems: FieldProblems;
  readonly #isLiteral: boolean;

  /**
   * @param location the text that precedes a field's path in messages
   * @param isLiteral whether the value cannot be a template, so that nothing in it is a placeholder
   */
  constructor(
    value: unknown,
    location: string,
    problems: FieldProblems,
    isLiteral = false,
    path: readonly string[] = [],
    readPaths = new Set<string>(),
  ) {
    this.#value = value;
    this.#path = path;
    this.#readPaths = readPaths;
    this.#location = location;
    this.#problems = problems;
    this.#isLiteral = isLiteral;
  }

  get isPresent(): boolean {
    return this.#value !== undefined && this.#value !== null;
  }

  /** Whether the field is absent, or is an empty string, list or mapping, which is how Helm charts write "not set". */
  get isEmpty(): boolean {
    if (!this.isPresent || this.#value === "") return true;
    return typeof this.#value === "object" && Object.keys(this.#value as object).length === 0;
  }

  /** The parsed value. Using it does not mark the field as read. */
  get value(): unknown {
    return this.#value;
  }

  get path(): string {
    return this.#path.join(".");
  }

  /** Returns a reader for a field of any type, at a path such as `pod.metadata`. */
  field(path: string): FieldReader {
    return path.split(".").reduce<FieldReader>((parent, key) => parent.#child(key), this);
  }

  /** Whether the value is a list. Older Strimzi versions use a mapping for some fields that are now lists. */
  get isList(): boolean {
    return Array.isArray(this.#value);
  }

  get keys(): string[] {
    return isJsonObject(this.#value) ? Object.keys(this.#value).filter((key) => this.#child(key).isPresent) : [];
  }

  /** Returns a reader for a nested mapping, which is empty if the key is absent. */
  at(key: string): FieldReader {
    const child = this.#child(key);
    if (!child.isEmpty && typeof child.#value !== "object") child.#reportScalar("a mapping");
    return child;
  }

  /** Returns a reader for each entry of a nested list. */
  list(key: string): FieldReader[] {
    const child = this.#child(key);
    if (child.isEmpty && !child.isList) return [];
    if (Array.isArray(child.#value)) return child.#value.map((_, index) => child.#child(String(index)));
    child.reportInvalid("a list");
    return [];
  }

  text(key: string): string | undefined {
    return this.#child(key).#scalar();
  }

  /** Returns a string field without marking it as read. */
  peek(key: string): string | undefined {
    const text = this.peekRaw(key);
    return text !== undefined && this.#child(key).reportPlaceholder(text) ? undefined : text;
  }

  /** Like {@link peek}, but for text that may contain placeholders, such as a whole configuration file. */
  peekRaw(key: string): string | undefined {
    const value = this.#child(key).#value;
    return typeof value === "string" ? value : undefined;
  }

  /** Like {@link text}, but for text that may contain placeholders. */
  rawText(key: string): string | undefined {
    return this.#child(key).#rawScalar();
  }

  /** Returns the entries of a nested list as strings. */
  texts(key: string): string[] {
    return this.list(key).flatMap((entry) => entry.#scalar() ?? []);
  }

  /** Returns a non-negative integer, or -1, which Strimzi uses to mean the broker's default. */
  count(key: string): number | undefined {
    const text = this.text(key);
    if (text === undefined) return undefined;
    if (/^(?:\d{1,15}|-1)$/.test(text)) return Number(text);
    this.#child(key).reportInvalid("a whole number");
    return undefined;
  }

  /** Returns a non-negative number, which may have a fraction. */
  number(key: string): number | undefined {
    const text = this.text(key);
    if (text === undefined) return undefined;
    if (DECIMAL_NUMBER.test(text) && Number.isFinite(Number(text))) return Number(text);
    this.#child(key).reportInvalid("a number");
    return undefined;
  }

  flag(key: string): boolean | undefined {
    const text = this.text(key);
    if (text === undefined || text === "") return undefined;
    if (/^(?:true|false)$/i.test(text)) return text.toLowerCase() === "true";
    this.#child(key).reportInvalid("true or false");
    return undefined;
  }

  /** Returns a Kubernetes quantity as a stack file writes it, which is without an exponent or a leading dot. */
  quantity(key: string): string | undefined {
    const text = this.text(key);
    return text !== undefined && DECIMAL_NUMBER.test(text) ? String(Number(text)) : text?.replace(/^\./, "0.");
  }

  /** Parses a size such as 100Gi into bytes. A tiny size has lost its unit, for example in a file that was cut off. */
  bytes(key: string): number | undefined {
    const text = this.quantity(key);
    if (text === undefined) return undefined;
    const bytes = parseQuantityBytes(text) ?? 0;
    if (bytes >= MIN_SIZE_BYTES) return bytes;
    this.#child(key).reportInvalid("a size such as 100Gi");
    return undefined;
  }

  /** Returns a nested mapping as Kafka properties, with string values. */
  properties(key: string): Record<string, string> {
    const all = this.rawProperties(key);
    const child = this.#child(key);
    for (const [name, value] of Object.entries(all)) child.#child(name).reportPlaceholder(name, value);
    return all;
  }

  /** Like {@link properties}, but for values that may contain placeholders. */
  rawProperties(key: string): Record<string, string> {
    const child = this.at(key);
    if (child.keys.length === 0) child.markAsRead();
    return Object.fromEntries(child.keys.map((name) => [name, child.rawTexts(name).join(",")]));
  }

  /** Returns a single value or the entries of a list, which may contain placeholders. */
  rawTexts(key: string): string[] {
    const child = this.#child(key);
    return (child.isList ? this.list(key) : [child]).flatMap((entry) => entry.#rawScalar() ?? []);
  }

  /** Returns the paths that have not been read, in file order. */
  unreadPaths(): string[][] {
    if (!this.isPresent || this.#wasRead()) return [];
    const entries = typeof this.#value === "object" ? Object.keys(this.#value as object) : [];
    return entries.length === 0 ? [[...this.#path]] : entries.flatMap((key) => this.#child(key).unreadPaths());
  }

  /** Returns the scalars and lists that have not been read, in file order. */
  unreadLeaves(): FieldReader[] {
    if (this.#wasRead()) return [];
    return isJsonObject(this.#value) ? this.keys.flatMap((key) => this.#child(key).unreadLeaves()) : [this];
  }

  /** Marks this field and everything in it as read. */
  markAsRead(): void {
    this.#readPaths.add(JSON.stringify(this.#path));
  }

  #wasRead(): boolean {
    return this.#readPaths.has(JSON.stringify(this.#path));
  }

  #child(key: string): FieldReader {
    const value: unknown =
      typeof this.#value === "object" && this.#value !== null && Object.hasOwn(this.#value, key)
        ? (this.#value as Record<string, unknown>)[key]
        : undefined;
    return new FieldReader(
      value,
      this.#location,
      this.#problems,
      this.#isLiteral,
      [...this.#path, key],
      this.#readPaths,
    );
  }

  #scalar(): string | undefined {
    const text = this.#rawScalar();
    return text !== undefined && this.reportPlaceholder(text) ? undefined : text;
  }

  #rawScalar(): string | undefined {
    this.markAsRead();
    if (!this.isPresent) return undefined;
    if (["string", "number", "bigint", "boolean"].includes(typeof this.#value)) return String(this.#value);
    this.reportInvalid("one value");
    return undefined;
  }

  /** Text is not shown, because it may be a login that belongs inside the mapping. */
  #reportScalar(expected: string): void {
    if (typeof this.#value !== "string") this.reportInvalid(expected);
    else if (!this.reportPlaceholder(this.#value)) this.reportInvalid(expected, "a single value");
  }

  reportInvalid(
    expected: string,
    found: string = formatRedacted(this.#value, this.#path.at(-1)),
    remedy = "correct it",
  ): void {
    this.markAsRead();
    this.#problems.add(`${this.#location}${this.path}: found ${found}, expected ${expected}: ${remedy}`);
  }

  /** Reports the first placeholder in texts that belong to this field, and returns whether there is one. */
  reportPlaceholder(...texts: readonly string[]): boolean {
    const placeholder = texts.map(findPlaceholder).find((found) => found !== undefined);
    if (placeholder === undefined || this.#isLiteral) return false;
    this.#problems.add(`${this.#location}${this.path}: ${describePlaceholder(placeholder)}`);
    return true;
  }
}

const DECIMAL_NUMBER = /^(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
const MIN_SIZE_BYTES = 1_000_000;
const MAX_REPORTED_PROBLEMS = 50;

export function assertNoFieldProblems(problems: FieldProblems): void {
  if (problems.size > 0) throw new Error([...problems].slice(0, MAX_REPORTED_PROBLEMS).join("\n"));
}
