/** Takes secrets out of text that other programs wrote, before it reaches a terminal, a log or a caller. */
import { withoutSecretsIn } from "../../kafka/values/plainSecrets.ts";

// eslint's no-control-regex does not apply to a RegExp made from text.
const ANSI = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, "g");
const COLOUR_TAG = /<\{%[^%]*%\}>/g;
/** Names of files and switches are no secrets. */
const SECRET_NAME = /^(?!PULUMI_FALLBACK).*(PASSPHRASE|PASSWORD|TOKEN|SECRET|PRIVATE_KEY|ACCESS_KEY)(?!.*_FILE)/;

/** Text without terminal colours and the engine's colour tags. */
export function plain(text: string): string {
  return text.replace(ANSI, "").replace(COLOUR_TAG, "");
}

/**
 * Text without colours, without the values of secret-looking environment variables and without what looks like a
 * credential.
 *
 * @param env - environment of the program that wrote the text
 */
export function redact(text: string, env: Readonly<Record<string, string | undefined>>): string {
  let clean = plain(text);
  for (const [name, value] of Object.entries(env)) {
    // A one-letter passphrase would blank out half of the message and protect nothing.
    if (value && value.length >= 4 && SECRET_NAME.test(name)) {
      clean = clean.replaceAll(value, "[secret]");
    }
  }
  return withoutSecretsIn(clean, "[secret]");
}
