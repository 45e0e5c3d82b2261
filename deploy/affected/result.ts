/** Describes who is affected by a plan. It is plain, JSON-serialisable data, and is never part of the fingerprint. */

/** Whom to ask about a client. */
export interface ClientOwner {
  /** The client's team, or null if the client belongs to no team. */
  readonly team: string | null;
  /** The team's contact, or the default contact. Null if the stack file has neither. */
  readonly contact: string | null;
}

export interface AffectedClient extends ClientOwner {
  /** A `client` is a pod as `namespace/pod`, or an IP address. */
  readonly kind: "group" | "user" | "client";
  /** Clients choose their own group names and client ids, so escape this and `effect` before you put them in a page. */
  readonly name: string;
  /** How the change affects the client, for example `2 active members, 120 unread records`. */
  readonly effect: string;
  /** For a group, the number of unread records that are deleted. */
  readonly records?: number;
  /** For a group, the number of members that read the topic now. Below a user, it counts all members. */
  readonly members?: number;
}

export interface AffectedChange {
  readonly kind: "topic-deleted" | "topic-recreated" | "retention" | "access" | "listener" | "upgrade";
  /** The topic (`*` for `destroy`), the user, the listener's port, or the new Kafka version. */
  readonly subject: string;
  /** The change in words, for example `Topic orders is deleted`. */
  readonly title: string;
  readonly clients: readonly AffectedClient[];
  /** False if the lookup failed, fully or in part. An empty list of clients then does not mean that there are none. */
  readonly isComplete: boolean;
}

export interface Affected {
  /** Every change that can affect clients, including those for which no client was found. Never empty. */
  readonly changes: readonly AffectedChange[];
  /** What was examined and for how long, and what could not be seen. Each entry is a sentence or two. */
  readonly notes: readonly string[];
  /** When the lookup started, in ISO 8601. */
  readonly checkedAt: string;
  /** How long the lookup took. */
  readonly seconds: number;
}
