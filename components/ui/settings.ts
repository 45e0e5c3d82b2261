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
  issuer: httpsUrl.meta({
    description: "URL of the OpenID Connect issuer, exactly as it appears in the issuer's tokens",
  }),
  clientId: z.string().min(1).meta({ description: "Client id under which the UI is registered with the issuer" }),
  secret: existingSecretNameSchema.meta({
    description:
      "Name of a Secret in the platform's namespace that contains the client secret under the key `clientSecret`",
  }),
  url: httpsUrl.meta({
    description:
      "URL at which users open the UI, including its path. The redirect URI is this URL followed by `/login/oauth2/code/oidc`",
  }),
  scopes: z
    .array(z.string())
    .optional()
    .meta({ description: "Scopes that the UI requests from the issuer. Default: `openid`, `profile` and `email`" }),
  claim: z
    .string()
    .optional()
    .meta({ description: "Claim in the token that lists a user's groups. Default: `groups`" }),
  groups: z
    .record(
      z.string(),
      z.strictObject({
        topics: topicNames("Names of the topics that the group can see. `*` stands for all topics"),
        prefixes: topicNames("The group can also see all topics whose names start with one of these prefixes"),
      }),
    )
    .refine((groups) => Object.keys(groups).length > 0, {
      error: "expected at least one group, because without groups everybody sees everything",
    })
    .meta({
      description:
        "Topics that the members of each group can see, keyed by group. Members also see these topics' schemas, and consumer groups with matching names",
    }),
});

export const uiSettings = defineSettingsSection({
  key: "ui",
  description: "Web UI",
  schema: schemaWithEnabledFlag({
    enabled: z
      .boolean()
      .meta({ description: "Whether to deploy a web UI for browsing topics, records and consumer groups" }),
    product: z
      .enum(UI_PRODUCTS)
      .meta({ description: "Which web UI to run. `kafbat` is kafbat's kafka-ui, and `akhq` is AKHQ" }),
    image: imageSchema
      .optional()
      .meta({ description: "Container image of the UI. If you omit it, the default image for `product` is used" }),
    resources: resourcesSchema.meta({ description: "CPU and memory of the UI's pod" }),
    login: existingSecretNameSchema.nullable().meta({
      description:
        "Name of a Secret in the platform's namespace with the UI's username and password. Without a login, the UI is reachable only through a port-forward",
    }),
    oidc: oidc.optional().meta({
      description: "Lets users log in with OpenID Connect. Their groups determine which topics they can see",
    }),
    namespaces: namespaceNamesSchema.meta({
      description:
        "Namespaces whose pods may connect to the UI, for example the namespace of an Ingress controller. You must also set `login` or `oidc`",
    }),
    aliases: serviceNamesSchema.meta({ description: "Additional Service names under which `kafka-ui` is reachable" }),
    contextPath: z
      .string()
      .regex(/^(?:\/[a-zA-Z0-9._~-]+)*$/, { error: 'expected a path such as "/kafka-ui", without a slash at its end' })
      .meta({
        description:
          "Path under which the UI is served if it shares a host name with other applications, for example `/kafka-ui`",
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
