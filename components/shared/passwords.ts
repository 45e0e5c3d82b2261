/**
 * Generates passwords. Each is generated once and stored as a secret in the state, and only a new name produces a new
 * password.
 */
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { restoredOrGeneratedValue } from "./generatedValues.ts";

/**
 * The length of a generated password, which gives 190 bits of entropy. Passwords contain only letters and digits, so
 * that they need no escaping in any file format or shell.
 */
const PASSWORD_LENGTH = 32;

/**
 * Registers a random password and returns its value.
 * @param prefix applies only to the resource name, because a previous password is looked up by `name`
 */
export function generatePassword(name: string, parent: pulumi.Resource, prefix = ""): pulumi.Output<string> {
  const { result } = new random.RandomPassword(prefix + name, { length: PASSWORD_LENGTH, special: false }, { parent });
  return pulumi.secret(restoredOrGeneratedValue(name, result, parent));
}
