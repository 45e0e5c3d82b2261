/** Removes secrets from other programs' output before it reaches a terminal, a log or a caller. */
import { redactSecretsInText } from "../../kafka/values/redaction.ts";

const ANSI = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, "g");
const COLOUR_TAG = /<\{%[^%]*%\}>/g;
/** Matches the names of variables that hold secrets. Variables that hold file names or switches are excluded. */
const SECRET_NAME = /^(?!PULUMI_FALLBACK).*(PASSPHRASE|PASSWORD|TOKEN|SECRET|PRIVATE_KEY|ACCESS_KEY)(?!.*_FILE)/;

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
  let clean = stripColours(text);
  for (const [name, value] of Object.entries(env)) {
    // A one-letter passphrase would blank out half of the message and protect nothing.
    if (value && value.length >= 4 && SECRET_NAME.test(name)) {
      clean = clean.replaceAll(value, "[secret]");
    }
  }
  return redactSecretsInText(clean, "[secret]");
}
