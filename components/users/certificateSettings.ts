/** The settings schema for the certificates with which a user authenticates. */
import * as z from "zod";
import { companyCaNameSchema } from "../certificates/clientSettings.ts";

export const userCertificateSchema = z.boolean().optional().meta({
  description:
    "Whether to issue a client certificate to the user, for listeners with `clientCa: platform`. Default: false",
});

/** Matches control characters and halves of surrogate pairs, which are invisible in a stack file and in a review. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}]/u;

const subject = z
  .string()
  .max(1024)
  .refine((text) => text.includes("=") && !UNPRINTABLE.test(text), {
    error: 'expected the whole subject of a certificate on one line, such as "CN=billing,OU=Pay,O=Example"',
  });

export const certificateSubjectsSchema = z.record(companyCaNameSchema, z.array(subject)).optional().meta({
  description:
    "Subjects of the certificates that authenticate as this user, keyed by the name of their CA in `certificates.clients.companyCas`",
});
