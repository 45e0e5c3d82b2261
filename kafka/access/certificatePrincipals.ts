/**
 * Names the principals that clients get from their certificates. Each has a prefix with a colon, which no username
 * contains, so a certificate can never become a user that has a password.
 */
import { type CredentialSettings, validPasswordGenerations } from "./logins.ts";

/** The value of `clientCa` for the CA that the platform runs itself. */
export const PLATFORM_CLIENT_CA = "platform";

/** Starts the principal of a certificate from the platform's CA, as in `cert:orders:1`. */
export const PLATFORM_CERTIFICATE_PREFIX = "cert:";
/** Starts the principal of a certificate from a company's CA, as in `dn:company:CN=billing,O=Example`. */
export const COMPANY_CERTIFICATE_PREFIX = "dn:";
export const CERTIFICATE_PRINCIPAL_PREFIXES: readonly string[] = [
  PLATFORM_CERTIFICATE_PREFIX,
  COMPANY_CERTIFICATE_PREFIX,
];

/** The settings of a user that decide which certificates act as that user. */
export interface CertificateUser {
  readonly certificate?: boolean | undefined;
  /** The subjects of a user's certificates, by the name of the company CA that issues them. */
  readonly certificateSubjects?: Readonly<Record<string, readonly string[]>> | undefined;
  readonly credential: CredentialSettings;
  readonly state: string;
}

/** @param login a principal without `User:` */
export const isCertificatePrincipal = (login: string): boolean =>
  CERTIFICATE_PRINCIPAL_PREFIXES.some((prefix) => login.startsWith(prefix));

/**
 * Every generation has a name of its own. Names that alternate, like those of passwords, would make a stolen
 * certificate valid again two generations later.
 */
export const certificateCommonName = (user: string, generation: number): string => `${user}:${generation}`;

/** Returns the user in a principal such as `cert:orders:1`, or undefined for any other kind of principal. */
export const platformCertificateUser = (login: string): string | undefined =>
  login.startsWith(PLATFORM_CERTIFICATE_PREFIX)
    ? login.slice(PLATFORM_CERTIFICATE_PREFIX.length, login.lastIndexOf(":"))
    : undefined;

/**
 * Returns the generations whose certificates act as the user, newest first. A locked user keeps them, because it may be
 * unlocked again.
 */
export const openCertificateGenerations = ({ certificate, credential, state }: CertificateUser): number[] =>
  certificate === true && state !== "absent" ? validPasswordGenerations(credential) : [];

/** Returns the subjects from company CAs that act as the user. */
export function listCertificateSubjects({
  certificateSubjects = {},
  state,
}: Pick<CertificateUser, "certificateSubjects" | "state">): { readonly ca: string; readonly subject: string }[] {
  if (state === "absent") return [];
  return Object.entries(certificateSubjects).flatMap(([ca, subjects]) =>
    [...new Set(subjects)].map((subject) => ({ ca, subject })),
  );
}

/** @param ca a value of `clientCa` */
export const hasCertificateFrom = (user: CertificateUser, ca: string): boolean =>
  ca === PLATFORM_CLIENT_CA
    ? openCertificateGenerations(user).length > 0
    : listCertificateSubjects(user).some((subject) => subject.ca === ca);

/** Returns the principals, without `User:`, that a user's clients get when they authenticate with certificates. */
export const certificatePrincipals = (name: string, user: CertificateUser): string[] => [
  ...openCertificateGenerations(user).map(
    (generation) => `${PLATFORM_CERTIFICATE_PREFIX}${certificateCommonName(name, generation)}`,
  ),
  ...listCertificateSubjects(user).map(({ ca, subject }) => `${COMPANY_CERTIFICATE_PREFIX}${ca}:${subject}`),
];

/** Maps each certificate principal of these users to the name of its user. */
export const usersByCertificatePrincipal = (users: Readonly<Record<string, CertificateUser>>): Map<string, string> =>
  new Map(
    Object.entries(users).flatMap(([name, user]) =>
      certificatePrincipals(name, user).map((principal) => [principal, name] as const),
    ),
  );
