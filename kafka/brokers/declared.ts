/** How the input of a Job describes the brokers that the stack file declares. */

export interface DeclaredBroker {
  readonly id: number;
  readonly pod: string;
  /** The `host:port` of the broker's client listener. */
  readonly address: string;
  /** The name of the data claim. */
  readonly claim: string;
  /** The declared size of the data volume. */
  readonly bytes: number;
}

export interface DeclaredBrokers {
  /** The number of brokers in all pools. */
  readonly replicas: number;
  /** The brokers, sorted by id. Only stacks with pools have this list. The ids of other stacks start at 0. */
  readonly brokers?: readonly Pick<DeclaredBroker, "id">[] | undefined;
}

/** Returns the ids of the declared brokers in ascending order. A broker with any other id is being removed. */
export const declaredBrokerIds = ({ replicas, brokers }: DeclaredBrokers): number[] =>
  brokers?.map(({ id }) => id) ?? Array.from({ length: replicas }, (_, id) => id);
