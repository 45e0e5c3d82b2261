/** Finds the revoked generations of users and of the clients' CA that a deployment would make valid again. */
import { userSettingPath } from "../../../components/rule.ts";
import type { Settings, UserSettings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { openCertificateGenerations } from "../../../kafka/access/certificatePrincipals.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import type { GenerationUse, UsedIdentities } from "./format.ts";
import { isRevokedGeneration, trustedClientCaGenerations, userGenerationUse } from "./record.ts";

interface CertificateUser {
  readonly name: string;
  readonly user: UserSettings;
  readonly use: GenerationUse;
  /** The newest revoked generation that the settings ask for. */
  readonly revoked: number | undefined;
}

const listCertificateUsers = (used: UsedIdentities, next: Settings): CertificateUser[] =>
  Object.entries(next.users.items).flatMap(([name, user]) => {
    const [use, open] = [userGenerationUse(used, name), openCertificateGenerations(user)];
    const revoked = open.find((generation) => isRevokedGeneration(use, generation));
    return open.length === 0 ? [] : [{ name, user, use, revoked }];
  });

function appliedUser(previous: Partial<AppliedSettings> | undefined, name: string): UserSettings | undefined {
  const items = previous?.users?.items ?? {};
  return Object.hasOwn(items, name) ? items[name] : undefined;
}

const generationPath = (name: string): string => userSettingPath(name, "credential", "generation");
const keepPreviousPath = (name: string): string => userSettingPath(name, "credential", "keepPrevious");

/** Checks the users that have no valid certificate now. */
export function returningUserFindings(used: UsedIdentities, next: Settings, previous?: AppliedSettings): RuleFinding[] {
  return listCertificateUsers(used, next).flatMap(({ name, user, use: { highest, valid }, revoked }) => {
    if (valid.length > 0 || revoked === undefined) return [];
    const [generation, keepPrevious] = [generationPath(name), keepPreviousPath(name)];
    // The generation also selects the password, which must not change at once while applications use it.
    const isInUse = appliedUser(previous, name)?.state === "present" && user.state === "present";
    return [
      {
        message: `User ${name} would get a certificate of generation ${revoked} again, which would make its revoked certificates valid.`,
        path: generation,
        found: `${user.credential.generation}${user.credential.keepPrevious ? ", with keepPrevious" : ""}`,
        expected: `only generations above ${highest}`,
        remedy: isInUse
          ? `remove ${userSettingPath(name, "certificate")} for now, rotate the user until ${generation} is above ${highest} and keepPrevious is false, and then add the certificate`
          : `${user.credential.keepPrevious ? `remove ${keepPrevious}, and ` : ""}set ${generation}=${highest + 1}`,
      },
    ];
  });
}

/** Checks the users that have a valid certificate now. */
export const reusedGenerationFindings = (
  used: UsedIdentities,
  next: Settings,
  previous?: AppliedSettings,
): RuleFinding[] =>
  listCertificateUsers(used, next).flatMap(({ name, user, use: { highest, valid }, revoked }) => {
    const [[newest], { generation }] = [valid, user.credential];
    if (newest === undefined) return [];
    // After a failed deployment, the applications may still use an older generation, which must not be cut off unnoticed.
    const inUse = appliedUser(previous, name);
    const isAhead = inUse?.state === "present" && inUse.credential.generation < newest;
    const restore = `set ${generationPath(name)}=${newest}`;
    const finish =
      isAhead && valid.includes(inUse.credential.generation)
        ? `${restore} and ${keepPreviousPath(name)}=true, and finish the rotation`
        : `${restore}, ${keepPreviousPath(name)}=false and ${userSettingPath(name, "state")}=locked, deploy, and then unlock the user`;
    // The next rotation would have to use the generation that a step back revokes.
    if (generation < newest)
      return [
        {
          message: `The generation of user ${name} cannot be lowered, because certificates that were revoked could become valid again.`,
          path: generationPath(name),
          found: `${generation} (previously ${newest})`,
          expected: `${newest} or higher`,
          remedy: isAhead ? finish : restore,
        },
      ];
    if (revoked === undefined) return [];
    const message = `The revoked certificates of generation ${revoked} of user ${name} would be valid again.`;
    return [
      revoked === generation
        ? {
            message,
            path: generationPath(name),
            found: String(generation),
            expected: `${newest}, or a generation above ${highest}`,
            remedy: `lock the user, and set ${generationPath(name)}=${highest + 1} without keepPrevious`,
          }
        : {
            message,
            path: keepPreviousPath(name),
            found: `true, with generation ${generation}`,
            expected: "false, or a higher generation",
            remedy: isAhead
              ? finish
              : `set ${keepPreviousPath(name)}=false, or raise the generation to replace the certificate`,
          },
    ];
  });

/** While the CA stays in use, the rule `authority-rotated-at-once` allows only the steps of a rotation. */
export function returningCaFindings(
  { clientCa }: UsedIdentities,
  next: Settings,
  previous?: AppliedSettings,
): RuleFinding[] {
  if (previous && trustedClientCaGenerations(previous).length > 0) return [];
  const revoked = trustedClientCaGenerations(next).find((generation) => isRevokedGeneration(clientCa, generation));
  if (revoked === undefined) return [];
  const path = "certificates.clients.authority";
  const usable = clientCa.valid.at(-1) ?? clientCa.highest + 1;
  return [
    {
      message: `Brokers would trust generation ${revoked} of the clients' CA again, and accept its old certificates.`,
      path: `${path}.generation`,
      found: `a CA of generation ${revoked}, which was withdrawn`,
      expected: [...clientCa.valid, `a generation above ${clientCa.highest}`].join(" or "),
      remedy: `set ${path}.generation=${usable} and ${path}.rotation=done`,
    },
  ];
}
