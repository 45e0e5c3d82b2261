/** Passwords of teams' users: each follows from one key of the platform, so that a lost Secret comes back as it was. */
import { createHmac } from "node:crypto";

/** Secret with that key. @param prefix name of the brokers' StatefulSet */
export const teamKeySecret = (prefix: string): string => `${prefix}-team-key`;
export const KEY_FILE = "key";

/** @param login name to log in with, such as `shop.checkout` */
export const teamPassword = (key: string, login: string, generation: number): string =>
  createHmac("sha256", key).update(`${login}\n${generation}`).digest("hex");
