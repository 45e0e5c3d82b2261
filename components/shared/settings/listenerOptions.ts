/** The settings for TLS and for connection limits, which the client listener, `externalAccess` and additional listeners share. */
import * as z from "zod";
import { SUPPORTED_CIPHER_SUITES, TLS_PROTOCOL_VERSIONS } from "../../../kafka/security/listenerOptions.ts";

/** Kafka stores the limits as Java integers. */
const MAX_LIMIT = 2 ** 31 - 1;

const listOf = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .min(1)
    .refine((items) => new Set(items).size === items.length, { error: "expected each name only once" });

export const tlsVersionsSchema = listOf(z.enum(TLS_PROTOCOL_VERSIONS));
export const cipherSuitesSchema = listOf(z.enum(SUPPORTED_CIPHER_SUITES));

const limit = z.int().min(1).max(MAX_LIMIT);

export const LISTENER_OPTION_KEYS = {
  tlsVersions: tlsVersionsSchema
    .optional()
    .meta({ description: "TLS versions that this listener accepts. Default: `security.tlsVersions`" }),
  cipherSuites: cipherSuitesSchema.optional().meta({
    description: "Cipher suites that this listener accepts, most preferred first. Default: `security.cipherSuites`",
  }),
  maxConnections: limit.optional().meta({
    description:
      "Number of connections that each broker serves on this listener at the same time. Further clients wait. Default: no limit",
  }),
  maxConnectionCreationRate: limit.optional().meta({
    description: "Number of new connections per second that each broker accepts on this listener. Default: no limit",
  }),
};
