/** Parses Kubernetes quantities, with the grammar of `resource.Quantity` in k8s.io/apimachinery. */

const QUANTITY = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+))(?:([KMGTPE])i|([numkMGTPE])|([eE][+-]?\d+))?$/;
const BINARY_PREFIXES = "KMGTPE";
const MULTIPLIERS: Readonly<Record<string, number>> = { k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18 };
/** A division is exact where a multiplication by 0.001 is not. */
const DIVISORS: Readonly<Record<string, number>> = { m: 1e3, u: 1e6, n: 1e9 };

/**
 * Converts a quantity such as `500Gi`, `250m` or `2e12` to bytes, cores or a count. Use it for the values of Kubernetes
 * objects, because other clients and the API server may write forms that a stack file does not allow.
 * @returns undefined if the text is not a quantity
 */
export function parseQuantity(text: string): number | undefined {
  const [, number, binary, decimal = "", exponent = ""] = QUANTITY.exec(text) ?? [];
  if (number === undefined) return undefined;
  if (binary !== undefined) return Number(number) * 1024 ** (BINARY_PREFIXES.indexOf(binary) + 1);
  return (Number(number + exponent) * (MULTIPLIERS[decimal] ?? 1)) / (DIVISORS[decimal] ?? 1);
}
