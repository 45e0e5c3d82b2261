import { isIP } from "node:net";

/**
 * Returns 4 or 6 for an IP address, and 0 for a host name. It skips Node's check for obvious names, because the first
 * IPv6 check takes milliseconds.
 */
export const ipVersion = (host: string): number => (/^\d|:/.test(host) ? isIP(host) : 0);
