/** The web UI. */
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const OIDC = {
  issuer: "https://id.test",
  clientId: "ui",
  secret: "ui",
  url: "https://ui.test",
  groups: { platform: { topics: ["*"] } },
};

const RULES: CasesByRule = {
  "ui-open-without-login": [
    {
      what: "a UI that other namespaces can reach without a login",
      rows: "R-UI-01",
      bad: { ui: { enabled: true, namespaces: ["ingress-nginx"] } },
      good: { ui: { enabled: true, namespaces: ["ingress-nginx"], login: "kafka-ui-people" } },
      at: "ui.login",
      says: "ui.namespaces=[]",
    },
  ],
  "ui-oidc-elsewhere": [
    {
      what: "OpenID Connect with AKHQ",
      bad: { ui: { enabled: true, product: "akhq", oidc: OIDC } },
      good: { ui: { enabled: true, oidc: OIDC } },
      at: "ui.oidc",
      says: "ui.product=kafbat",
    },
    {
      what: "two ways to log in",
      bad: { ui: { enabled: true, login: "people", oidc: OIDC } },
      good: { ui: { enabled: true, namespaces: ["ingress-nginx"], oidc: OIDC } },
      at: "ui.oidc",
      says: "ui.login=null",
    },
  ],
};

export const cases: ComponentCases = { rules: RULES };
