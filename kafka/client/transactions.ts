/** Provides a producer whose transactions work with all brokers. */
import { type API, addPartitionsToTxnV3, type Callback, kGetApi, Producer } from "@platformatic/kafka";

/**
 * A producer that always sends version 3 of AddPartitionsToTxn, because later versions are only for use between brokers
 * (KIP-890). The library would pick the newest version. Brokers with a `transaction.version` below 2, as after
 * upgrading only the binaries, reject that as unsupported, and other brokers require permissions that no client has.
 */
export class TransactionalProducer<K = Buffer, V = Buffer, HK = Buffer, HV = Buffer> extends Producer<K, V, HK, HV> {
  override [kGetApi]<A extends unknown[], R>(name: string, callback: Callback<API<A, R>>): void {
    if (name === "AddPartitionsToTxn") callback(null, addPartitionsToTxnV3.api as unknown as API<A, R>);
    else super[kGetApi](name, callback);
  }
}
