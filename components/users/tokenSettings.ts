/** The settings schema for token authentication. */
import * as z from "zod";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";

/** URLs are not allowed, because Kubernetes API servers accept tokens with such audiences themselves. */
const audience = z.string().regex(/^[A-Za-z0-9](?:[A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$/, {
  error: 'expected a name such as "kafka.prod", without a scheme or path',
});

/**
 * An external issuer's audience may be a URI. Okta uses `api://default`, and Entra uses `api://<id of the
 * application>`.
 */
const externalAudience = z.string().regex(/^[A-Za-z0-9][\w.:/~?=%+-]{0,252}$/, {
  error: 'expected an audience such as "kafka" or "api://default"',
});

/** An HTTPS URL that can be written into a properties file as it is. */
const httpsUrl = z.string().regex(/^https:\/\/[\w.:/~?=%+-]+$/, {
  error: 'expected a URL such as "https://id.example.com/realms/shop"',
});

export const tokenAuthSchema = markSharedByNodes(
  z
    .strictObject({
      client: z
        .strictObject({
          issuer: z
            .literal("kubernetes")
            .meta({ description: "kubernetes: tokens of ServiceAccounts of this cluster" }),
          audience: audience
            .optional()
            .meta({ description: "Audience that tokens must have; default <names.bootstrap>.<namespace.name>" }),
        })
        .optional()
        .meta({ description: "Pods authenticate by the tokens of their ServiceAccounts, next to SCRAM; default no" }),
      external: z
        .strictObject({
          issuer: httpsUrl.meta({ description: "Issuer (iss) of the tokens, exactly as it is in them" }),
          keys: httpsUrl.meta({ description: "Its jwks_uri, where it publishes its keys" }),
          audience: externalAudience.meta({
            description: "Audience (aud) that tokens must have, such as kafka or api://default",
          }),
          claim: z
            .string()
            .regex(/^[A-Za-z][\w.-]*$/, { error: 'expected the name of a claim, such as "azp"' })
            .optional()
            .meta({ description: "Claim that names the client, such as azp; default sub" }),
          ca: z
            .string()
            .regex(/^-----BEGIN CERTIFICATE-----/, { error: "expected certificates in PEM" })
            .optional()
            .meta({ description: "CA certificates of the server of the keys, in PEM; default the public CAs" }),
        })
        .optional()
        .meta({
          description:
            "Clients outside the cluster authenticate by tokens of an OIDC issuer, next to SCRAM; default no",
        }),
    })
    .optional()
    .meta({ description: "Authentication by tokens (OAUTHBEARER), for Kafka 4.1 and newer; default none" }),
);

export const tokenSubjectsSchema = z
  .array(
    z.string().regex(/^[\w.:/|@+-]{1,200}$/, {
      error: 'expected the name of a client as its tokens have it, such as "f2c0b1de-1c8b-4f4e-9c1d-0123456789ab"',
    }),
  )
  .optional()
  .meta({
    description: "Clients of security.tokens.external that authenticate as this user, as their tokens name them",
  });

export const serviceAccountsSchema = z
  .array(
    z.string().regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?\/[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/, {
      error: 'expected namespace/account, such as "shop/orders"',
    }),
  )
  .optional()
  .meta({ description: "ServiceAccounts whose pods authenticate as this user by their tokens, as namespace/account" });
