import { isIP } from "node:net";

/** 4 or 6 for an address, 0 for a name. Node's own look for the sixth version takes milliseconds at first, and most hosts are names. */
export const ipVersion = (host: string): number => (/^\d|:/.test(host) ? isIP(host) : 0);
