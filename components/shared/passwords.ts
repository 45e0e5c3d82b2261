/** Passwords that nobody chose: drawn once, kept in the state as secrets, and drawn anew only under a new name. */
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { inUse } from "./drawn.ts";

/** 32 letters and digits are 190 bits; no other characters, so that no file format and no shell has to escape one. */
const LENGTH = 32;

/** @param prefix of the resource's name alone: the password is remembered by `name` */
export function password(name: string, parent: pulumi.Resource, prefix = ""): pulumi.Output<string> {
  const { result } = new random.RandomPassword(prefix + name, { length: LENGTH, special: false }, { parent });
  return pulumi.secret(inUse(name, result, parent));
}
