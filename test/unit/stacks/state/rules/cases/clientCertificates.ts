/** Rejected changes to client certificates, each with the nearest change that passes. */
import { CA_CERTIFICATE } from "../../../../../support/security/caCertificate.ts";
import { createTestCa } from "../../../../../support/security/certificates.ts";
import {
  COMPANY_CA_LISTENER,
  PLATFORM_CA_LISTENER,
  stackWithClientCas as stack,
  type UserEntry,
  withCompanyCa,
  withSubjects,
} from "../../../../../support/settings/clientCaStacks.ts";
import type { ChangeCases } from "./case.ts";

const GENERATION = "users.items.orders.credential.generation";
const orders = (generation: number, keepPrevious = false, rest: UserEntry = {}) =>
  stack({ orders: { certificate: true, credential: { generation, keepPrevious }, ...rest } });
const ABSENT = { state: "absent" } as const;
const billing = withSubjects("CN=billing");
const NEW_CA = createTestCa("new").cert;
const onlyPlatform = { listeners: { additional: { certs: PLATFORM_CA_LISTENER } } };
const onlyCompany = { listeners: { additional: { partners: COMPANY_CA_LISTENER } } };

export const CLIENT_CERTIFICATES: ChangeCases = {
  "certificate-generation-reused": [
    {
      what: "a lower generation",
      from: orders(3, true),
      bad: orders(2),
      good: orders(3),
      at: GENERATION,
      says: `set ${GENERATION}=3`,
    },
    {
      what: "keepPrevious for a generation that is revoked",
      from: orders(2),
      bad: orders(2, true),
      good: orders(3, true),
      at: "users.items.orders.credential.keepPrevious",
      says: "generation 1 of user orders",
    },
  ],
  "certificate-user-returned": [
    {
      what: "a removed user that returns with the same generation",
      from: orders(2, false, ABSENT),
      bad: orders(2),
      good: orders(3),
      at: GENERATION,
      says: `set ${GENERATION}=3`,
    },
    {
      what: "a removed user whose old generation returns through keepPrevious",
      from: orders(2, false, ABSENT),
      bad: orders(3, true),
      good: orders(4, true),
      at: GENERATION,
      says: "remove users.items.orders.credential.keepPrevious",
    },
    {
      what: "a certificate of generation 1 for a removed user whose entry had no generation",
      from: stack({ orders: ABSENT }),
      bad: orders(1, false, { state: "locked" }),
      good: stack({ orders: {} }),
      at: GENERATION,
      says: `set ${GENERATION}=2`,
    },
  ],
  "certificate-not-revoked": [
    {
      what: "a new generation with the same subject",
      from: stack({ billing }),
      bad: stack({ billing: { ...billing, credential: { generation: 2, keepPrevious: true } } }),
      good: stack({ billing: withSubjects("CN=billing-2") }),
      at: "users.items.billing.certificateSubjects.company",
      says: "does not revoke",
    },
  ],
  "client-ca-in-use": [
    {
      what: "the removal of the platform CA's last listener together with its users",
      from: orders(1),
      bad: stack({ orders: { certificate: true, ...ABSENT } }, onlyCompany),
      good: stack(
        { orders: { certificate: true } },
        { listeners: { additional: { moved: PLATFORM_CA_LISTENER, partners: COMPANY_CA_LISTENER } } },
      ),
      at: "listeners.additional.certs.clientCa",
      says: "stay in Kafka: orders",
    },
    {
      what: "the removal of a company CA's last listener together with its users' subjects",
      from: stack({ billing }),
      bad: stack({ billing: {} }, onlyPlatform),
      good: stack({ billing }, onlyCompany),
      at: "listeners.additional.partners.clientCa",
      says: "certificateSubjects.company",
    },
  ],
  "company-ca-replaced": [
    {
      what: "the replacement of a CA without a period in which both are trusted",
      from: withCompanyCa(CA_CERTIFICATE),
      bad: withCompanyCa(NEW_CA),
      good: withCompanyCa(NEW_CA + CA_CERTIFICATE),
      at: "certificates.clients.companyCas.company",
      says: "list both certificates",
    },
  ],
};
