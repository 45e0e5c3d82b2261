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
          issuer: z.literal("kubernetes").meta({
            description: "Must be `kubernetes`, which accepts the ServiceAccount tokens of this Kubernetes cluster",
          }),
          audience: audience
            .optional()
            .meta({ description: "Audience that a token must have. Default: `<names.bootstrap>.<namespace.name>`" }),
        })
        .optional()
        .meta({
          description: "Lets pods authenticate with their ServiceAccount tokens, in addition to SCRAM",
        }),
      external: z
        .strictObject({
          issuer: httpsUrl.meta({
            description: "URL of the issuer, exactly as it appears in the `iss` claim of its tokens",
          }),
          keys: httpsUrl.meta({ description: "URL at which the issuer publishes its signing keys (`jwks_uri`)" }),
          audience: externalAudience.meta({
            description: "Audience (`aud`) that a token must have, for example `kafka` or `api://default`",
          }),
          claim: z
            .string()
            .regex(/^[A-Za-z][\w.-]*$/, { error: 'expected the name of a claim, such as "azp"' })
            .optional()
            .meta({ description: "Claim in the token that identifies the client, for example `azp`. Default: `sub`" }),
          ca: z
            .string()
            .regex(/^-----BEGIN CERTIFICATE-----/, { error: "expected certificates in PEM" })
            .optional()
            .meta({
              description:
                "CA certificates, in PEM format, that the brokers trust when they download the signing keys. Default: the public CAs",
            }),
        })
        .optional()
        .meta({
          description:
            "Lets external clients authenticate with tokens from an OpenID Connect issuer, in addition to SCRAM",
        }),
    })
    .optional()
    .meta({ description: "Lets clients authenticate with tokens (OAUTHBEARER). It requires Kafka 4.1 or later" }),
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
      "External clients that authenticate as this user with tokens. List the values of the claim that `security.tokens.external.claim` selects, which is `sub` by default",
  });

export const serviceAccountsSchema = z
  .array(
    z.string().regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?\/[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/, {
      error: 'expected namespace/account, such as "shop/orders"',
    }),
  )
  .optional()
  .meta({
    description:
      "ServiceAccounts whose pods authenticate as this user with their tokens, each written as `namespace/name`",
  });
