/**
 * Configures the audit log, which records every denied request and every allowed change to topics, users, ACLs, quotas
 * or groups. Other allowed requests are filtered out, because they would add a line for every client request.
 *
 * Both brokers and controllers need the audit log. Controllers see changes to topics, users and ACLs, but requests to
 * delete records or groups only reach a broker. Even a decision that is not logged costs CPU time, because Kafka builds
 * the line before a filter can drop it.
 */

import { COMPANY_CERTIFICATE_PREFIX } from "../../kafka/access/certificatePrincipals.ts";
import { AUDIT_LOGGER } from "../../kafka/logLevels.ts";

export const AUDIT_LOG = { logger: AUDIT_LOGGER, id: "audit" } as const;

/** The name prefixes of the operations that change something. For example, ALTER also matches ALTER_CONFIGS. */
const MUTATING_OPERATIONS = ["CREATE", "DELETE", "ALTER"] as const;
const DENIED = "Denied";
const allowedMessage = (operation: string) => `Allowed operation = ${operation}`;
/** The text of `allowedMessage`, capitalized as the ZooKeeper authorizer logs it. */
const zookeeperAllowedMessage = (operation: string) =>
  `Allowed Operation = ${operation.charAt(0)}${operation.slice(1).toLowerCase()}`;

const FILTERS = {
  log4j: () => {
    const decisions = [
      DENIED,
      ...MUTATING_OPERATIONS.map(allowedMessage),
      ...MUTATING_OPERATIONS.map(zookeeperAllowedMessage),
    ];
    // Log4j applies filters in the alphabetical order of their names, so the numbers are zero-padded.
    const key = (index: number) => `log4j.appender.${AUDIT_LOG.id}.filter.${String(index + 1).padStart(2, "0")}`;
    return [
      ...decisions.flatMap((decision, index) => [
        `${key(index)}=org.apache.log4j.varia.StringMatchFilter`,
        `${key(index)}.StringToMatch=is ${decision}`,
      ]),
      `${key(decisions.length)}=org.apache.log4j.varia.DenyAllFilter`,
    ];
  },
  log4j2: (subjectPrincipals: boolean) => {
    const key = `appender.${AUDIT_LOG.id}.filter.decision`;
    // The regex below only checks the words after the first "is" of a line, because also searching the rest of the line
    // would double the cost. `(?s)` lets `.*` match line breaks. Without it, a client could keep a request out of the
    // audit log by putting a line break in a resource name.
    const decisions = [DENIED, ...MUTATING_OPERATIONS.map(allowedMessage)].join("|");
    const upToFirstIs = "[^ ]*+(?: (?!is )[^ ]*+)*+";
    // A subject such as `CN=this is me` contains that word itself, so the whole line is searched for these principals.
    const principal = subjectPrincipals ? `(?:User:${COMPANY_CERTIFICATE_PREFIX}.*?|${upToFirstIs})` : upToFirstIs;
    return [
      `${key}.type=RegexFilter`,
      `${key}.regex=(?s)Principal = ${principal} is (?:${decisions}).*`,
      `${key}.onMatch=ACCEPT`,
      `${key}.onMismatch=DENY`,
    ];
  },
} as const;

/**
 * Returns the log4j properties that make the audit appender drop everything except denials and changes.
 * @param subjectPrincipals whether principals may contain the subjects of certificates
 */
export const auditFilterLines = (format: keyof typeof FILTERS, subjectPrincipals = false): string[] =>
  FILTERS[format](subjectPrincipals);

/**
 * Returns a layout pattern that escapes line breaks (log4j 2 only). Clients choose resource names, so an unescaped line
 * break would let them forge a log entry.
 */
export const auditLogPattern = (format: keyof typeof FILTERS, pattern: string): string =>
  format === "log4j2" ? pattern.replace("%m", "%enc{%m}{CRLF}") : pattern;
