/** Gives the pod of `dr status` and `dr compare` the passwords that it compares. The scheduled runs get none. */
import type { V1PodSpec } from "@kubernetes/client-node";
import {
  FAILOVER_PASSWORDS_DIR,
  FAILOVER_SECRET_NAME_FILE,
  FAILOVER_USERS_FILE,
  type FailoverUser,
  listComparedLogins,
} from "../../components/mirrorMaker/failoverUsers.ts";

const VOLUME = "passwords";

/** @param files the data of the ConfigMap that lists the standby's users */
export function withStandbyPasswords(pod: V1PodSpec, files: Readonly<Record<string, string>>): V1PodSpec {
  const secretName = files[FAILOVER_SECRET_NAME_FILE];
  const logins = listComparedLogins(JSON.parse(files[FAILOVER_USERS_FILE] ?? "[]") as FailoverUser[]);
  // A volume with an empty list of items would contain every key, including the admin's password.
  if (secretName === undefined || logins.length === 0) return pod;
  const items = logins.map((login) => ({ key: login, path: login }));
  const mount = { name: VOLUME, mountPath: FAILOVER_PASSWORDS_DIR, readOnly: true };
  const copy = structuredClone(pod);
  for (const container of copy.containers)
    Object.assign(container, { volumeMounts: [...(container.volumeMounts ?? []), mount] });
  const volume = { name: VOLUME, secret: { secretName, optional: true, items } };
  return Object.assign(copy, { volumes: [...(copy.volumes ?? []), volume] });
}
