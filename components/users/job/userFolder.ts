/** Reads the declared users and their passwords from mounted folders. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { activeUsernames, parseUserFile, type UserSpec } from "../../../kafka/access/userFile.ts";

/** Lists the files of a mounted volume, skipping Kubernetes' internal entries, which start with two dots. */
const listMountedFiles = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !name.startsWith(".."))
    .sort();

/**
 * Reads the declared users.
 * @param folder contains one file per user, named after the user
 * @throws Error that names the folder and the file, and the found and expected values
 */
export function readUserFolder(folder: string): UserSpec[] {
  return listMountedFiles(folder).map((name) => parseUserFile(name, readFileSync(join(folder, name), "utf8")));
}

/**
 * Reads the users' passwords.
 * @param folder contains one file per login name, whose whole content is the password
 * @throws Error that lists the present users without a password. It never includes file contents.
 */
export function readPasswordFolder(folder: string, users: readonly UserSpec[]): Map<string, string> {
  const passwords = new Map(listMountedFiles(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));
  const missing = activeUsernames(users).filter((login) => (passwords.get(login) ?? "") === "");
  if (missing.length > 0) throw new Error(`${folder}: no password for ${missing.join(", ")}, expected a file for each`);
  return passwords;
}
