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
            .meta({ description: "kubernetes: accept the tokens of this Kubernetes cluster's ServiceAccounts" }),
          audience: audience
            .optional()
            .meta({ description: "Audience that tokens must have; default <names.bootstrap>.<namespace.name>" }),
        })
        .optional()
        .meta({
          description:
            "Lets pods authenticate with their ServiceAccount tokens, in addition to SCRAM; disabled by default",
        }),
      external: z
        .strictObject({
          issuer: httpsUrl.meta({ description: "Issuer, exactly as it appears in the tokens' iss claim" }),
          keys: httpsUrl.meta({ description: "The issuer's jwks_uri, where it publishes its keys" }),
          audience: externalAudience.meta({
            description: "Audience (aud) that tokens must have, such as kafka or api://default",
          }),
          claim: z
            .string()
            .regex(/^[A-Za-z][\w.-]*$/, { error: 'expected the name of a claim, such as "azp"' })
            .optional()
            .meta({ description: "Claim that identifies the client, such as azp; default sub" }),
          ca: z
            .string()
            .regex(/^-----BEGIN CERTIFICATE-----/, { error: "expected certificates in PEM" })
            .optional()
            .meta({ description: "CA certificates of the server at `keys`, in PEM format. Default: the public CAs" }),
        })
        .optional()
        .meta({
          description:
            "Lets external clients authenticate with tokens from an OIDC issuer, in addition to SCRAM; disabled by default",
        }),
    })
    .optional()
    .meta({ description: "Token authentication (OAUTHBEARER), for Kafka 4.1 and newer; default none" }),
);

export const tokenSubjectsSchema = z
  .array(
    z.string().regex(/^[\w.:/|@+-]{1,200}$/, {
      error:
        'expected the name of a client as it appears in its tokens, such as "f2c0b1de-1c8b-4f4e-9c1d-0123456789ab"',
    }),
  )
  .optional()
  .meta({
    description:
      "Clients of security.tokens.external that authenticate as this user, with the names that appear in their tokens",
  });

export const serviceAccountsSchema = z
  .array(
    z.string().regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?\/[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/, {
      error: 'expected namespace/account, such as "shop/orders"',
    }),
  )
  .optional()
  .meta({
    description: "ServiceAccounts whose pods authenticate as this user with their tokens, as namespace/account",
  });
