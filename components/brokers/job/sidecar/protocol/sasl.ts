/**
 * Authenticates the sidecar to its server with SCRAM-SHA-512 (RFC 5802) or PLAIN, using Kafka's SASL requests (KIP-43,
 * KIP-152).
 */
import { promisify } from "node:util";
import type { KafkaConnection } from "./kafkaConnection.ts";
import type { SidecarCredentials } from "./requests.ts";
import { encodeLegacyRequestFrame, encodeRequestFrame, throwOnErrorCode } from "./requests.ts";
import { encodeCompactBytes, KafkaResponseReader, NO_TAGGED_FIELDS } from "./wire.ts";

const HANDSHAKE = 17;
const AUTHENTICATE = 36;
const HASH = "sha512";
const HASH_BYTES = 64;
/** With fewer iterations, a rogue server could crack the password cheaply. */
const MIN_ITERATIONS = 4_096;

/** @throws Error with the server's message if authentication fails */
export async function authenticateSasl(connection: KafkaConnection, login: SidecarCredentials): Promise<void> {
  const mechanism = Buffer.from(login.mechanism);
  const length = Buffer.alloc(2);
  length.writeInt16BE(mechanism.length);
  const handshake = new KafkaResponseReader(
    await connection.exchange(encodeLegacyRequestFrame(HANDSHAKE, 1, Buffer.concat([length, mechanism]))),
  );
  handshake.skip(8);
  throwOnErrorCode("SaslHandshake", handshake.int16());
  const send = (message: Buffer) => authenticate(connection, message);
  if (login.mechanism === "PLAIN") await send(Buffer.from(`\0${login.username}\0${login.password}`));
  else await scram(send, login);
}

async function authenticate(connection: KafkaConnection, message: Buffer): Promise<string> {
  const body = Buffer.concat([encodeCompactBytes(message), NO_TAGGED_FIELDS]);
  const answer = new KafkaResponseReader(
    await connection.exchange(encodeRequestFrame({ key: AUTHENTICATE, version: 2, body })),
  );
  answer.skip(8);
  answer.tags();
  throwOnErrorCode("SaslAuthenticate", answer.int16(), answer.text());
  return answer.text();
}

async function scram(
  send: (message: Buffer) => Promise<string>,
  { username, password }: SidecarCredentials,
): Promise<void> {
  // Import this lazily, because every module that the sidecar loads costs memory in every Kafka pod.
  const { createHash, createHmac, pbkdf2, randomBytes, timingSafeEqual } = await import("node:crypto");
  const hmac = (key: Buffer, text: string): Buffer => createHmac(HASH, key).update(text).digest();
  const name = username.normalize("NFKC").replaceAll("=", "=3D").replaceAll(",", "=2C");
  const nonce = randomBytes(24).toString("base64");
  const first = `n=${name},r=${nonce}`;
  const challenge = await send(Buffer.from(`n,,${first}`));
  const { r: combinedNonce = "", s: salt = "", i: rounds = "" } = parseScramFields(challenge);
  const iterations = Number(rounds);
  if (!combinedNonce.startsWith(nonce) || !(iterations >= MIN_ITERATIONS)) {
    throw new Error("SaslAuthenticate: the challenge belongs to another login, or has too few iterations");
  }
  const normal = password.normalize("NFKC");
  const salted = await promisify(pbkdf2)(normal, Buffer.from(salt, "base64"), iterations, HASH_BYTES, HASH);
  const clientKey = hmac(salted, "Client Key");
  const final = `c=${Buffer.from("n,,").toString("base64")},r=${combinedNonce}`;
  const transcript = `${first},${challenge},${final}`;
  const signature = hmac(createHash(HASH).update(clientKey).digest(), transcript);
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0))).toString("base64");
  const { v: verifier = "" } = parseScramFields(await send(Buffer.from(`${final},p=${proof}`)));
  const expected = hmac(hmac(salted, "Server Key"), transcript);
  const found = Buffer.from(verifier, "base64");
  if (found.length !== expected.length || !timingSafeEqual(found, expected)) {
    throw new Error("SaslAuthenticate: the server could not prove that it knows the password");
  }
}

/** Parses `r=…,s=…,i=…`. Values may contain `=`. */
function parseScramFields(text: string): Record<string, string> {
  return Object.fromEntries(text.split(",").map((part) => [part.slice(0, 1), part.slice(2)]));
}
