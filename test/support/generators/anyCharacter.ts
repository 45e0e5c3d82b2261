/**
 * Generates any Unicode character. It replaces fast-check's unit `binary`, which builds a table of a million entries in
 * each process.
 */
import * as fc from "fast-check";

const SURROGATES = { first: 0xd800, count: 0x800 };
const LAST = 0x10ffff;

export const anyCharacter = fc.nat({ max: LAST - SURROGATES.count }).map(
  (index) => String.fromCodePoint(index < SURROGATES.first ? index : index + SURROGATES.count),
  (text) => {
    const [only = "", ...others] = String(text);
    if (only === "" || others.length > 0) throw new Error("no single character");
    const code = only.codePointAt(0) ?? 0;
    return code < SURROGATES.first ? code : code - SURROGATES.count;
  },
);
