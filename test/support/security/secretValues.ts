/** Extracts the sensitive values from Secrets, in the forms in which they could leak: plain text and base64. */
import { createPrivateKey } from "node:crypto";
import type { V1Secret } from "@kubernetes/client-node";
import { parseJaasOptions, parseJavaProperties } from "../../../kafka/access/parseJava.ts";

/** Maps each form of a value to the Secret and key that it comes from. */
export type SecretForms = ReadonlyMap<string, string>;

/** The minimum length of a form, because shorter strings would match by chance. */
const SHORTEST = 8;

const PRIVATE_KEY = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----\s+(\S+)[^-]+-----END \1-----/g;
/** Matches the agent's Secret, in which every key contains the password of one login. */
const ALL_PASSWORDS = /-user-passwords$/;
const PASSWORD = /password(-\d+)?$/;

/** Returns all forms of every sensitive value in a Secret. */
export function secretForms({ metadata, data = {} }: V1Secret): [form: string, of: string][] {
  const name = metadata?.name ?? "";
  return Object.entries(data).flatMap(([key, encoded]) => {
    const text = Buffer.from(encoded, "base64").toString();
    const whole = PASSWORD.test(key) || ALL_PASSWORDS.test(name) ? [text] : [];
    const forms = [...[...whole, ...passwordsIn(key, text)].flatMap(formsOf), ...privateKeysIn(text)];
    return forms.filter((form) => form.length >= SHORTEST).map((form) => [form, `${name} ${key}`] as const);
  }) as [string, string][];
}

/** Returns the passwords in a file's JAAS configurations. */
function passwordsIn(key: string, text: string): string[] {
  const lines = key.endsWith(".properties")
    ? [...parseJavaProperties(text)].filter(([name]) => name.endsWith("sasl.jaas.config")).map(([, line]) => line)
    : key.endsWith("sasl.jaas.config")
      ? [text]
      : [];
  return lines.flatMap((line) => parseJaasOptions(line)?.["password"] ?? []);
}

/** Returns the first line of each PEM private key, and its secret number, which also matches other key formats. */
function privateKeysIn(text: string): string[] {
  return [...text.matchAll(PRIVATE_KEY)].flatMap(([pem, , firstLine = ""]) => {
    const { d = "" } = createPrivateKey(pem).export({ format: "jwk" });
    return [...formsOf(firstLine), ...base64Forms(Buffer.from(d, "base64url"))];
  });
}

const formsOf = (text: string): string[] => [text, ...base64Forms(Buffer.from(text))];

/** Returns the three forms that a value can have inside a longer base64 text, one for each byte alignment. */
export function base64Forms(value: Buffer): string[] {
  return [0, 1, 2].map((before) => {
    const text = Buffer.concat([Buffer.alloc(before), value]).toString("base64");
    return text.slice(Math.ceil((before * 8) / 6), Math.floor(((before + value.length) * 8) / 6));
  });
}
