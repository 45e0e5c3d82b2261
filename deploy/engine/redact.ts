/** Removes secrets from other programs' output before it reaches a terminal, a log or a caller. */
import { redactSecretsInText } from "../../kafka/values/redaction.ts";

const ANSI = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, "g");
const COLOUR_TAG = /<\{%[^%]*%\}>/g;
/** Matches the names of variables that hold secrets. */
const SECRET_NAME = /^(?!PULUMI_FALLBACK).*(PASSPHRASE|PASSWORD|TOKEN|SECRET|PRIVATE_KEY|ACCESS_KEY)/;
/** Matches the names of variables that only say where a secret is, or whose it is, such as `PULL_SECRET_NAME`. */
const REFERENCE_NAME = /_(?:FILE|PATH|DIR|NAME|NAMESPACE|USER|USERNAME|PROVIDER|TYPE|TTL|ENABLED)$/;
/** A one-letter passphrase would blank out half of the message and protect nothing. */
const SHORTEST_SECRET = 4;
/** Such a value may be a part of an ordinary word or name, and replacing it there would reveal it. */
const SHORT_WORD = /^[a-z][a-z.-]{0,10}$/i;

const PLACEHOLDER = "[secret]";

/** Removes terminal colour codes and the engine's colour tags. */
export function stripColours(text: string): string {
  return text.replace(ANSI, "").replace(COLOUR_TAG, "");
}

/**
 * Removes colour codes, the values of environment variables that look secret, and anything that looks like a
 * credential.
 *
 * @param env - the environment of the program that wrote the text
 */
export function redactEngineOutput(text: string, env: Readonly<Record<string, string | undefined>>): string {
  const secrets = Object.entries(env).flatMap(([name, value = ""]) =>
    value.length >= SHORTEST_SECRET && SECRET_NAME.test(name) && !REFERENCE_NAME.test(name) ? value : [],
  );
  // The longest value comes first, because it may contain a shorter one.
  const ordered = secrets.sort((a, b) => b.length - a.length);
  return redactSecretsInText(ordered.reduce(redactValue, stripColours(text)), PLACEHOLDER);
}

function redactValue(text: string, value: string): string {
  if (!SHORT_WORD.test(value)) return text.replaceAll(value, PLACEHOLDER);
  const escaped = value.replaceAll(".", String.raw`\.`);
  return text.replace(new RegExp(String.raw`(?<!\w|\w[.-])${escaped}(?!\w|[.-]\w)`, "g"), PLACEHOLDER);
}
