/**
 * Requests of teams from their own namespaces: names of the objects, and what an `up` tells the program that answers them, as one JSON
 * file.
 */
import type { Acl } from "../../../kafka/access/acl.ts";
import type { InheritedByTopics } from "../../../kafka/topicSettings.ts";
import type { Team } from "./owner.ts";
import type { SharedTopic } from "./rule.ts";

/** Label of a request; its value is the platform's namespace, as a Kubernetes cluster may have several platforms. */
export const REQUEST_LABEL = "kafka-platform/request";
/** Value of the label `app` of the program's pod. */
export const REQUESTS_APP = "kafka-requests";

/** Objects by the name of the brokers' StatefulSet. */
export const requestsName = (prefix: string): string => `${prefix}-requests`;
/** ConfigMap in each namespace of a team that says what came of its requests. */
export const answerName = (prefix: string): string => `${prefix}-answer`;

export const RULES_FILE = "platform.json";
/** Folders where the program finds both. */
export const SERVING_PATHS = { rules: "/etc/kafka-platform/rules", key: "/etc/kafka-platform/team-key" } as const;

/** A user whose team has a file, and its rights on topics whose team asks in its namespaces. */
export interface Loan {
  readonly user: string;
  readonly team: string;
  readonly logins: readonly string[];
  readonly acls: readonly Acl[];
}

export interface ServedPlatform {
  /** Namespace of the platform. */
  readonly namespace: string;
  /** Name of the brokers' StatefulSet, with which names of objects begin. */
  readonly prefix: string;
  readonly teams: readonly Team[];
  /** Teams that ask from their namespaces; the others have files. */
  readonly asking: readonly string[];
  /** Whom teams ask about the platform. */
  readonly contact: string | null;
  /** Milliseconds between the moment when nobody asks for a user, or somebody for the end of a topic, and that end. */
  readonly grace: number;
  /** Topics and users that the platform's owner declares. */
  readonly topics: readonly string[];
  readonly users: readonly string[];
  /** Whether brokers accept tokens of ServiceAccounts. Default false. */
  readonly acceptsTokens?: true;
  /** Topics of the teams that have files. */
  readonly shared: Readonly<Record<string, SharedTopic>>;
  /** What users of teams with files want of the topics of teams that ask. */
  readonly loans: readonly Loan[];
  /** What topics have that state nothing. */
  readonly defaults: InheritedByTopics & { readonly retentionBytes: string };
}
