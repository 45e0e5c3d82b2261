/** Compares Protobuf schemas without a parser, which the agent does not include. */

/** Returns whether a schema is a descriptor in base64, which is how some clients register it. Apicurio keeps it that way. */
export const isBinaryProtobufSchema = (schema: string): boolean => /^[A-Za-z0-9+/]+={0,2}$/.test(schema);

const COMMENT_OR_STRING = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/.*|\/\*[\s\S]*?\*\//g;

/**
 * Lists what readers depend on, which is the package, and each field and enum value with its scope, type and number. The
 * list is sorted and omits options, because Confluent's registry reorders and reformats a schema.
 */
export function listProtobufDeclarations(schema: string): string[] {
  const code = withoutBrackets(schema.replaceAll(COMMENT_OR_STRING, " ")).replaceAll(/\s+/g, " ");
  const declarations: string[] = [];
  const scopes: string[] = [];
  for (const [, text = "", end] of code.matchAll(/([^;{}]*)([;{}]|$)/g)) {
    const statement = text.trim();
    if (end === "{") scopes.push(statement);
    else if (end === "}") scopes.pop();
    else if (statement.startsWith("package ")) declarations.push(statement);
    else if (!/^(?:option|reserved|extensions)\b/.test(statement)) {
      const [, field, number] = /^([^=]*)= ?(-?(?:0x[\da-f]+|\d+))/i.exec(statement) ?? [];
      // Only the last part of a type's name counts, because a registry may qualify the name.
      const words = field?.match(/[\w.]+/g)?.map((word) => word.slice(word.lastIndexOf(".") + 1));
      if (words) declarations.push([...scopes, ...words, Number(number)].join(" "));
    }
  }
  return declarations.sort();
}

/** Removes the options of fields, which can contain braces and further brackets. */
function withoutBrackets(code: string): string {
  let depth = 0;
  return code.replaceAll(/[[\]]|[^[\]]+/g, (token) => {
    if (token === "[") depth += 1;
    else if (token === "]") depth -= 1;
    else if (depth === 0) return token;
    return " ";
  });
}
