/** Gives the pod of `dr status` and `dr compare` the passwords that it compares. The scheduled runs get none. */
import type { V1PodSpec, V1Volume, V1VolumeMount } from "@kubernetes/client-node";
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
  const volume: V1Volume = { name: VOLUME, secret: { secretName, optional: true, items } };
  const mount: V1VolumeMount = { name: VOLUME, mountPath: FAILOVER_PASSWORDS_DIR, readOnly: true };
  return {
    ...pod,
    volumes: [...(pod.volumes ?? []), volume],
    containers: pod.containers.map((container) => ({
      ...container,
      volumeMounts: [...(container.volumeMounts ?? []), mount],
    })),
  };
}
