/** KafkaPlatformLogins and KafkaUsers, for programs that use one alone. */

import type * as pulumi from "@pulumi/pulumi";
import { platformSecrets } from "../../kafka/access/secrets.ts";
import { component } from "../shared/component.ts";
import type * as described from "./objects.ts";
import { type KafkaUsersArgs, usersObjects } from "./objects.ts";
import { type PlatformLoginsArgs, platformLoginsObjects } from "./platformLoginsObjects.ts";

export * from "./platformLoginsObjects.ts";

export class KafkaPlatformLogins extends component("KafkaPlatformLogins", (args: PlatformLoginsArgs, name: string) => {
  const { objects, users } = platformLoginsObjects(args, name);
  return {
    place: args,
    objects,
    outputs: ({ text }) => ({
      /** Users that log in by SCRAM, with what opens for each, the newest first. */
      users: Object.fromEntries(
        Object.entries(users).map(([user, open]) => [
          user,
          open.map((login) => ({ ...login, password: text(login.password) })),
        ]),
      ),
    }),
    state: () => ({ secrets: platformSecrets(args.prefix) }),
  };
}) {}

export * from "./objects.ts";

/** A name to log in with, and its password. */
export interface LoginPassword extends described.LoginPassword {
  readonly password: pulumi.Output<string>;
}
export interface UserLogin extends described.UserLogin {
  readonly password?: LoginPassword | undefined;
}

export class KafkaUsers extends component("KafkaUsers", (args: KafkaUsersArgs, name: string) => {
  const { objects, sources, subject, logins } = usersObjects(args, name);
  return {
    place: args,
    objects,
    outputs: ({ text }) => ({
      sources,
      /** Changes with the users and with the generations of their passwords; plain. */
      subject,
      /** How each user that is present logs in, by the newest of its passwords. */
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
