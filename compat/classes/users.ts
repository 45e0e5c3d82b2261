/**
 * The KafkaPlatformLogins and KafkaUsers component resources, for Pulumi programs that use them without the rest of the
 * platform.
 */

import type * as pulumi from "@pulumi/pulumi";
import {
  type KafkaUsersArgs,
  kafkaUsersObjects,
  type LoginPasswordSpec,
  type UserLoginSpec,
} from "../../components/users/objects.ts";
import { type PlatformLoginsArgs, platformLoginsObjects } from "../../components/users/platformLoginsObjects.ts";
import { platformSecretNames } from "../../kafka/access/secrets.ts";
import { defineComponentClass } from "./base.ts";

export * from "../../components/users/platformLoginsObjects.ts";

export class KafkaPlatformLogins extends defineComponentClass(
  "KafkaPlatformLogins",
  (args: PlatformLoginsArgs, name: string) => {
    const { objects, users } = platformLoginsObjects(args, name);
    return {
      location: args,
      objects,
      outputs: ({ text }) => ({
        /** The SCRAM users, each with its valid logins, newest first. */
        users: Object.fromEntries(
          Object.entries(users).map(([user, logins]) => [
            user,
            logins.map((login) => ({ ...login, password: text(login.password) })),
          ]),
        ),
      }),
      state: () => ({ secrets: platformSecretNames(args.prefix) }),
    };
  },
) {}

export * from "../../components/users/objects.ts";

/** A login name and its password. */
export interface LoginPassword extends LoginPasswordSpec {
  readonly password: pulumi.Output<string>;
}
export interface UserLogin extends UserLoginSpec {
  readonly password?: LoginPassword | undefined;
}

export class KafkaUsers extends defineComponentClass("KafkaUsers", (args: KafkaUsersArgs, name: string) => {
  const { objects, sources, subject, logins } = kafkaUsersObjects(args, name);
  return {
    location: args,
    objects,
    outputs: ({ text }) => ({
      sources,
      /** A plain value that changes whenever the users or the generations of their passwords change. */
      subject,
      /** The login of each present user, with its newest password. */
      logins: logins.map(
        ({ password, ...login }): UserLogin => ({
          ...login,
          password: password && { ...password, password: text(password.password) },
        }),
      ),
    }),
    state: () => ({ sources }),
  };
}) {}
