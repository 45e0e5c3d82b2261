/**
 * Values that are drawn once: the cluster id, and passwords. The state has them, and a copy beside the volumes, for these know the
 * cluster by its id and the users by hashes of their passwords. A stack that was taken down so begins again with those of before.
 */
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";

/** Resource name → value. */
export type DrawnValues = Readonly<Record<string, string>>;

const ANY = "random:index/randomId:RandomId";

/** The random provider of a stack that remembers. What was drawn before wins over what the state would draw now. */
export class RememberingRandom extends random.Provider {
  /** What is in use. */
  public readonly used = new Map<string, pulumi.Output<string>>();
  private readonly former: DrawnValues;

  constructor(name: string, former: DrawnValues = {}, opts?: pulumi.ResourceOptions) {
    super(name, undefined, opts);
    this.former = former;
  }

  public use(name: string, drawn: pulumi.Output<string>): pulumi.Output<string> {
    const value = this.former[name];
    const used = value === undefined ? drawn : pulumi.output(value);
    this.used.set(name, used);
    return used;
  }
}

/** The value to use for a random resource: `drawn`, or the one of before. */
export function inUse(name: string, drawn: pulumi.Output<string>, parent: pulumi.Resource): pulumi.Output<string> {
  const provider = parent.getProvider(ANY);
  return provider instanceof RememberingRandom ? provider.use(name, drawn) : drawn;
}
