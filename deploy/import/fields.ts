/** The fields of a resource, of which none is lost: each is asked for, or `left` names it. */

import { show } from "../../kafka/values/plainSecrets.ts";
import { quantityBytes } from "../../kafka/values/units.ts";

/** What is wrong with fields, a line each, over all resources that are read. */
export type Problems = string[];

export class Fields {
  readonly #value: unknown;
  readonly #path: readonly string[];
  /** Paths that somebody asked for; one list for the whole resource. */
  readonly #taken: Set<string>;
  readonly #where: string;
  readonly #problems: Problems;

  /** @param where file and resource, as messages name them */
  constructor(
    value: unknown,
    where: string,
    problems: Problems,
    path: readonly string[] = [],
    taken = new Set<string>(),
  ) {
    this.#value = value;
    this.#path = path;
    this.#taken = taken;
    this.#where = where;
    this.#problems = problems;
  }

  get isThere(): boolean {
    return this.#value !== undefined && this.#value !== null;
  }

  /** Whether there is a list where older forms have a mapping. */
  get isList(): boolean {
    return Array.isArray(this.#value);
  }

  get keys(): string[] {
    return isMapping(this.#value) ? Object.keys(this.#value).filter((key) => this.#below(key).isThere) : [];
  }

  /** A mapping below; one without fields where there is none. */
  at(key: string): Fields {
    const below = this.#below(key);
    if (below.isThere && typeof below.#value !== "object") below.#wrong("a mapping");
    return below;
  }

  /** The entries of a list below. */
  list(key: string): Fields[] {
    const below = this.#below(key);
    if (!below.isThere) return [];
    if (Array.isArray(below.#value)) return below.#value.map((_, index) => below.#below(String(index)));
    below.#wrong("a list");
    return [];
  }

  text(key: string): string | undefined {
    return this.#below(key).#scalar();
  }

  /** The same, without counting it as asked for. */
  peek(key: string): string | undefined {
    const value = this.#below(key).#value;
    return typeof value === "string" ? value : undefined;
  }

  /** Texts of a list below. */
  texts(key: string): string[] {
    return this.list(key).flatMap((entry) => entry.#scalar() ?? []);
  }

  /** A number from 0 on; also -1, by which Strimzi says that brokers decide. */
  count(key: string): number | undefined {
    const text = this.text(key);
    if (text === undefined) return undefined;
    if (/^(?:\d+|-1)$/.test(text)) return Number(text);
    this.#below(key).#wrong("a whole number");
    return undefined;
  }

  /** Bytes of a size such as 100Gi. */
  bytes(key: string): number | undefined {
    const text = this.text(key);
    if (text === undefined) return undefined;
    const bytes = quantityBytes(text);
    if (bytes === undefined) this.#below(key).#wrong("a size such as 100Gi");
    return bytes;
  }

  /** Names and values as Kafka's properties have them. */
  properties(key: string): Record<string, string> {
    const below = this.at(key);
    return Object.fromEntries(
      below.keys.map((name) => {
        const one = below.#below(name);
        const value = one.isList ? below.texts(name).join(",") : one.#scalar();
        return [name, value ?? ""];
      }),
    );
  }

  /** Paths that nobody has asked for, in the order of the file. */
  left(): string[][] {
    if (!this.isThere || this.#isTaken()) return [];
    const entries = typeof this.#value === "object" ? Object.keys(this.#value as object) : [];
    return entries.length === 0 ? [[...this.#path]] : entries.flatMap((key) => this.#below(key).left());
  }

  /** Counts the field as asked for, whatever it holds. */
  take(): void {
    this.#taken.add(JSON.stringify(this.#path));
  }

  #isTaken(): boolean {
    return this.#taken.has(JSON.stringify(this.#path));
  }

  #below(key: string): Fields {
    const value: unknown =
      typeof this.#value === "object" && this.#value !== null && Object.hasOwn(this.#value, key)
        ? (this.#value as Record<string, unknown>)[key]
        : undefined;
    return new Fields(value, this.#where, this.#problems, [...this.#path, key], this.#taken);
  }

  #scalar(): string | undefined {
    this.take();
    if (!this.isThere) return undefined;
    if (["string", "number", "bigint", "boolean"].includes(typeof this.#value)) return String(this.#value);
    this.#wrong("one value");
    return undefined;
  }

  #wrong(expected: string): void {
    this.take();
    const found = show(this.#value, this.#path.at(-1));
    const isPlaceholder = /\$\{|<[^>]+>/.test(found);
    const remedy = isPlaceholder ? "fill it in, or import what the template makes of it" : "correct it";
    const line = `${this.#where}: spec.${this.#path.join(".")}: found ${found}, expected ${expected}: ${remedy}`;
    if (!this.#problems.includes(line)) this.#problems.push(line);
  }
}

const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
