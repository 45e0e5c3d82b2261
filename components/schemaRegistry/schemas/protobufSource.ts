/** Prepares the text of a Protobuf schema for the library's parser, which rejects some valid syntax. */

const STRING = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/.source;
const COMMENT_OR_STRING = new RegExp(String.raw`${STRING}|//[^\n]*|/\*[\s\S]*?\*/`, "g");
const TOKEN = new RegExp(String.raw`${STRING}|[\w.]+|\s+|.`, "gs");

const WORD_OR_STRING = new RegExp(String.raw`${STRING}|\w+`, "g");

/** Replaces each name, keyword and number outside of strings. */
export const replaceWords = (code: string, replace: (word: string) => string): string =>
  code.replaceAll(WORD_OR_STRING, (token) => (/^\w/.test(token) ? replace(token) : token));

const blank = (text: string): string => text.replaceAll(/./g, " ");

/** Replaces comments with spaces, so that a search finds only code, at its original position. */
export const blankComments = (text: string): string =>
  text.replaceAll(COMMENT_OR_STRING, (token) => (token.startsWith("/") ? blank(token) : token));

/** Splits code after each `;`, `{` and `}`. An option's value in braces becomes 0, because nothing here reads it. */
function* statements(code: string): Generator<string> {
  let [statement, previous, valueDepth] = ["", "", 0];
  for (const [token] of code.matchAll(TOKEN)) {
    if (valueDepth > 0 || (previous === "=" && token === "{")) {
      statement += valueDepth === 0 ? "0" : blank(token);
      valueDepth += Number(token === "{") - Number(token === "}");
    } else {
      statement += token;
      if (token === ";" || token === "{" || token === "}") {
        yield statement;
        statement = "";
      }
    }
    if (token.trim() !== "") previous = token;
  }
  yield statement;
}

/** Returns whether code ends inside a statement or a block. */
export function isTruncated(code: string): boolean {
  const all = [...statements(code)];
  const count = (end: string): number => all.filter((statement) => statement.endsWith(end)).length;
  return all.at(-1)?.trim() !== "" || count("{") > count("}");
}

const ALLOW_ALIAS = /^\s*option\s+allow_alias\s*=\s*true\s*;$/;
const HEADER = /^\s*(?:package\s+[\w.]+|import\s*(?:public|weak)?\s*["'][^"']*["'])\s*;$/;
/** Matches an empty statement, and the reservation of negative enum values. */
const UNNEEDED = /^\s*(?:reserved\s[^"']*-[^"']*)?;$/;

/** Returns code without comments in a form that the library accepts. All definitions keep their lines. */
export function simplifyProtobuf(code: string): string {
  const header: string[] = [];
  const body: string[] = [];
  let depth = 0;
  let enumStart: number | undefined;
  for (const statement of statements(code)) {
    if (body.length === 0 && !statement.endsWith("{")) {
      header.push(UNNEEDED.test(statement) ? blank(statement) : statement);
      continue;
    }
    const isLateHeader = depth === 0 && HEADER.test(statement);
    if (isLateHeader) header.push(statement.replaceAll(/\s+/g, " "));
    // The library only allows the aliases that follow the option.
    if (enumStart !== undefined && ALLOW_ALIAS.test(statement))
      body[enumStart] = `${body[enumStart] ?? ""}option allow_alias = true;`;
    if (/[{}]$/.test(statement)) enumStart = /^\s*enum\s/.test(statement) ? body.length : undefined;
    body.push(isLateHeader || UNNEEDED.test(statement) ? blank(statement) : statement);
    depth += Number(statement.endsWith("{")) - Number(statement.endsWith("}"));
  }
  return [...header, ...body].join("");
}
