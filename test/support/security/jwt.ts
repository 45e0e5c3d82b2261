/** Creates JWTs and key sets, as a token issuer does. */
import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";

export interface SigningKey {
  readonly id: string;
  readonly secret: KeyObject;
  /** The public key, as it appears in a key set. */
  readonly jwk: Readonly<Record<string, unknown>>;
}

export function signingKey(id: string): SigningKey {
  const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return { id, secret: privateKey, jwk: { ...publicKey.export({ format: "jwk" }), kid: id, use: "sig", alg: "RS256" } };
}

export const jwtKeySet = (...keys: readonly SigningKey[]): string =>
  JSON.stringify({ keys: keys.map(({ jwk }) => jwk) });

/** @param seconds how long the token is valid from now */
export function signJwt(key: SigningKey, claims: Readonly<Record<string, unknown>>, seconds = 600): string {
  const now = Math.floor(Date.now() / 1000);
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const text = `${part({ alg: "RS256", kid: key.id })}.${part({ iat: now, exp: now + seconds, ...claims })}`;
  return `${text}.${sign("sha256", Buffer.from(text), key.secret).toString("base64url")}`;
}

/** Returns a token's issuer, audience and subject. */
export function jwtIdentity(text: string): Record<string, unknown> {
  const { iss, aud, sub } = jwtClaims(text);
  return { iss, aud, sub };
}

export const jwtClaims = (text: string): Record<string, unknown> =>
  JSON.parse(Buffer.from(text.split(".")[1] ?? "", "base64url").toString()) as Record<string, unknown>;
