/**
 * Lists the events that pod tests may record. An event's name is the key of its row in test/reliability.md, so rename
 * both together. docs/reliability.md has one row for each group.
 */

export const EVENT_GROUPS = {
  rollingRestarts: {
    title: "Rolling restarts, including interrupted and failed deployments",
    events: [
      "A deployment restarts three brokers",
      "A deployment restarts three brokers that use ZooKeeper, SCRAM and TLS",
      "A deployment is interrupted during a rolling restart and run again",
      "A setting prevents a broker from starting, and the next deployment corrects it",
      "A deployment restarts three pools, and a broker of the second pool is slow to catch up",
      "A setting prevents the second pool from starting, and is reverted",
      "A deployment restarts three combined nodes, with the active controller last",
      "The first broker crashes, and a deployment fixes it",
      "The last broker cannot start, and a deployment fixes it",
      "A broker is Pending during a refused deployment and two others, and a fourth deployment fixes it",
      "A restart gives up beside a replica that does not catch up, and the next deployment continues it",
      "A JVM flag crashes the first broker, and the restart is rolled back",
      "`up` is killed, and the Job's pod is evicted during a rollback",
      "Nine brokers restart, one zone at a time",
      "`up` is killed during a rolling restart, and another change is deployed",
    ],
  },
  dnsCaches: {
    title: "Restarts while DNS answers are cached",
    events: [
      "Three brokers restart while DNS answers are cached for 5 s",
      "Three brokers restart while DNS answers are cached for 30 s",
      "A broker is asked to stop while DNS still returns the old address of another broker",
      "The settle Job runs while DNS still returns the old address of a broker",
    ],
  },
  brokerFailures: {
    title: "Brokers are killed, deleted, evicted or cut off, or a volume fills up",
    events: [
      "A broker's pod is killed, stays away and returns",
      "A broker's process is killed",
      "The broker that is the controller of a ZooKeeper cluster is killed",
      "The pods of two brokers are deleted at the same time",
      "Two brokers are evicted, the second as soon as the disruption budget allows",
      "A broker is evicted, and an eviction in another pool is refused",
      "A broker is cut off from the other Kafka nodes",
      "A broker's volume fills up in one pool",
    ],
  },
  scaling: {
    title: "Brokers are added, removed, or moved to new volumes or pools",
    events: [
      "The cluster grows from three brokers to five",
      "The cluster shrinks from five brokers to three",
      "A deployment is interrupted while it drains a broker, and run again",
      "`up` is killed during a drain, and the next deployment adds a broker",
      "The brokers move to smaller volumes",
      "The brokers move to another pool, and each of the two deployments is killed once",
    ],
  },
  gateway: {
    title: "Scaling and restarts, as seen by external clients behind a gateway",
    events: [
      "A Java client moves to a gateway, followed by scaling, a certificate renewal and a rolling restart",
      "A librdkafka client moves to a gateway, followed by scaling, a certificate renewal and a rolling restart",
    ],
  },
  coordination: {
    title: "Controllers or ZooKeeper members are killed, added or removed",
    events: [
      "The active controller is killed",
      "A controller loses its volume",
      "Two of three controllers lose their volumes, and are restored with the runbook",
      "The quorum grows from one controller to three",
      "The quorum grows from three controllers to five",
      "The quorum shrinks from five controllers to three",
      "A static quorum becomes dynamic",
      "A quorum that used to be static grows",
      "Dedicated controllers take over from combined nodes",
      "The ZooKeeper leader is killed",
      "ZooKeeper grows from three members to five",
    ],
  },
  securityModes: {
    title: "TLS or authentication is enabled or changed",
    events: [
      "SCRAM over TLS is added and used, while the client uses plaintext",
      "The move to SCRAM over TLS is reverted, repeated and completed, while the client uses SCRAM over TLS",
      "TLS is added to SCRAM and used, while the client uses SCRAM without TLS",
      "The listeners without TLS are closed, while the client uses TLS",
      "`migrate security` adds and uses SCRAM over TLS, while the client uses plaintext",
      "`migrate security` closes the plaintext listeners, while the client uses SCRAM over TLS",
    ],
  },
  rotations: {
    title: "Passwords, certificates or the CA are rotated",
    events: [
      "A user gets a second password, while the client uses the old password",
      "A user's old password is revoked, while the client uses the new password",
      "The platform's own passwords are rotated",
      "Kafka nodes reload renewed certificates without a restart",
      "The public certificate of the external listener is renewed",
      "A listener's certificate is replaced in an existing Secret",
      "Kafka nodes restart to load renewed certificates",
      "ZooKeeper members restart to load a renewed certificate",
      "A CA rotation adds trust in the new CA",
      "A CA rotation signs with the new CA and removes the old CA",
    ],
  },
  tokens: {
    title: "Token authentication is enabled or disabled, or tokens expire",
    events: [
      "Token authentication is enabled",
      "Tokens expire, the signing key changes and the brokers restart",
      "Token authentication is disabled",
    ],
  },
  upgrades: {
    title: "Kafka is upgraded or downgraded",
    events: [
      "Kafka is upgraded from 3.9 to 4.x",
      "Kafka is upgraded from 3.9 to 4.x (SCRAM over TLS)",
      "Kafka is downgraded from 4.x to 3.9 and upgraded again",
      "Kafka is downgraded from 4.x to 3.9 and upgraded again (SCRAM over TLS)",
      "The metadata version is raised after the upgrade",
      "The metadata version is raised after the upgrade (SCRAM over TLS)",
    ],
  },
  kraftMigration: {
    title: "A cluster migrates from ZooKeeper to KRaft, or is rolled back",
    events: [
      "A cluster migrates from ZooKeeper to KRaft",
      "A cluster migrates from ZooKeeper to KRaft (SCRAM over TLS)",
      "The migration to KRaft is rolled back",
      "The migration to KRaft is rolled back (SCRAM over TLS)",
      "The migration to KRaft is interrupted after the metadata is copied, and resumed",
      "The migration to KRaft is interrupted after the metadata is copied, and resumed (SCRAM over TLS)",
    ],
  },
  switchover: {
    title: "Applications move from another Kafka cluster, and back",
    events: ["Applications switch over from another Kafka cluster", "Applications fail back to their original cluster"],
  },
  hosts: {
    title: "Hosts are killed, cut off, drained or replaced",
    events: [
      "The active controller's host dies and returns",
      "The second of three hosts dies and returns",
      "The third of three hosts dies and returns",
      "The active controller's host loses its network while its pods keep running",
      "A host is cut off from the other hosts, but not from clients",
      "A host is lost with its disk, and is replaced with the runbook",
      "Two hosts are drained at the same time",
      "A host dies while a rolling restart has stopped the broker of another host",
    ],
  },
  zonePools: {
    title: "The host of a zone dies, with one broker pool per zone",
    events: ["The host of one zone's pool dies and returns"],
  },
  downtime: {
    title: "All brokers stop, or the only broker stops",
    events: [
      "All brokers stop at the same time and return",
      "The only broker's process is killed",
      "The only broker's pod is killed",
      "The cluster grows from one broker to three, and the replication factor from 1 to 3",
      "The cluster grows from one combined node to three",
    ],
  },
} as const;

/** The recovery runs without load, so it belongs to no group. Its "gap" is the duration of the command. */
export const RECOVERY_EVENT = "A whole cluster and its state are lost, and recovered with `backup recover`";

export type EventName = (typeof EVENT_GROUPS)[keyof typeof EVENT_GROUPS]["events"][number] | typeof RECOVERY_EVENT;

export const EVENTS_UNDER_LOAD: readonly string[] = Object.values(EVENT_GROUPS).flatMap(({ events }) => events);

export const isKnownEvent = (name: string): boolean => name === RECOVERY_EVENT || EVENTS_UNDER_LOAD.includes(name);
