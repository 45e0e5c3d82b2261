/** The `ui` settings. */

import * as z from "zod";
import type { CaRotation } from "../certificates/caRotation.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { enabledServiceUrls } from "../shared/services.ts";
import { inImageRegistry } from "../shared/settings/imageRegistry.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  existingSecretNameSchema,
  imageSchema,
  namespaceNamesSchema,
  resourcesSchema,
  serviceNamesSchema,
} from "../shared/settings/values.ts";
import { defaultUiImage, UI_PRODUCTS } from "./config.ts";

const httpsUrl = z.string().regex(/^https:\/\/[^\s]+$/, { error: 'expected a URL such as "https://id.example.com"' });
const topicNames = (description: string) =>
  z
    .array(z.string().regex(/^(?:\*|[\w.-]+)$/, { error: 'expected the name of a topic, or "*"' }))
    .optional()
    .meta({ description });

const oidc = z.strictObject({
  issuer: httpsUrl.meta({ description: "OpenID Connect issuer, exactly as it appears in its tokens" }),
  clientId: z.string().min(1).meta({ description: "Client id of the UI at the issuer" }),
  secret: existingSecretNameSchema.meta({
    description: "Secret in the platform's namespace that has the client secret in its key clientSecret",
  }),
  url: httpsUrl.meta({
    description:
      "URL at which users open the UI, including the path. The redirect URI is this URL followed by /login/oauth2/code/oidc",
  }),
  scopes: z.array(z.string()).optional().meta({ description: "Scopes to request; default openid, profile, email" }),
  claim: z.string().optional().meta({ description: "Claim that lists a user's groups; default groups" }),
  groups: z
    .record(
      z.string(),
      z.strictObject({
        topics: topicNames('Topics by name; "*" for everything'),
        prefixes: topicNames("Prefixes of topic names"),
      }),
    )
    .refine((groups) => Object.keys(groups).length > 0, {
      error: "expected at least one group, because without groups everybody sees everything",
    })
    .meta({
      description:
        "The topics that each group can see. A group also sees their schemas, and consumer groups with matching names",
    }),
});

export const uiSettings = defineSettingsSection({
  key: "ui",
  description: "Web UI",
  schema: schemaWithEnabledFlag({
    product: z.enum(UI_PRODUCTS).meta({ description: "Which UI: kafbat's kafka-ui, or AKHQ" }),
    image: imageSchema.optional().meta({ description: "Image of the UI. Default: the product's default image" }),
    resources: resourcesSchema,
    login: existingSecretNameSchema.nullable().meta({
      description:
        "Secret in the platform's namespace with the username and password for the UI. If null, the UI has no login and is only reachable through a port-forward",
    }),
    oidc: oidc.optional().meta({
      description:
        "Authenticates users with OpenID Connect. Their groups determine what they can see; disabled by default",
    }),
    namespaces: namespaceNamesSchema.meta({
      description:
        "Namespaces whose pods may connect to the UI, such as the namespace of an Ingress controller. Requires a login",
    }),
    aliases: serviceNamesSchema.meta({ description: "Additional names of the Service kafka-ui" }),
    contextPath: z
      .string()
      .regex(/^(?:\/[a-zA-Z0-9._~-]+)*$/, { error: 'expected a path such as "/kafka-ui", without a slash at its end' })
      .meta({
        description: "Path under which the UI is served, if it shares a host with other applications; default none",
      }),
  }),
  defaults: {
    enabled: false,
    product: "kafbat",
    resources: { requests: { cpu: "100m", memory: "768Mi" }, limits: { memory: "768Mi" } }, // our choice
    login: null,
    namespaces: [],
    aliases: [],
    contextPath: "",
  },
  resolve: ({ oidc: oidcSettings, ...settings }, stack) => ({
    ...settings,
    image: settings.image ?? inImageRegistry(defaultUiImage(settings.product), stack),
    ...(oidcSettings && {
      oidc: {
        ...oidcSettings,
        scopes: oidcSettings.scopes ?? ["openid", "profile", "email"],
        claim: oidcSettings.claim ?? "groups",
      },
    }),
  }),
});

export type UiSettings = SectionSettings<typeof uiSettings>;

export type UiSettingsView = BaseSettings &
  Parameters<typeof enabledServiceUrls>[0] & {
    readonly certificates: { readonly authority: CaRotation };
    readonly ui: UiSettings;
  };
