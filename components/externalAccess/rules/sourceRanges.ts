/** Checks source ranges, and works out what was meant by invalid ranges. */
import { isIP } from "node:net";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { ExternalListener } from "../externalListeners.ts";

/** The zone of an IPv6 address, as in `fe80::1%eth0`. Node.js accepts it, but an OpenShift router would drop the range. */
const IPV6_ZONE = /%[^/]*/;

/** Returns whether the text has the form `address/bits`, which NetworkPolicies, load balancers and routers require. */
export function isCidr(text: string): boolean {
  if (IPV6_ZONE.test(text)) return false;
  const [address = "", bits = "", rest] = text.split("/");
  const maxBits = { 4: 32, 6: 128 }[isIP(address)];
  return maxBits !== undefined && rest === undefined && /^\d{1,3}$/.test(bits) && Number(bits) <= maxBits;
}

/** Returns the setting for ranges of which some are not CIDR blocks, if it is clear. A single address becomes a block of one. */
export function sourceRangeRemedy(listener: ExternalListener, ranges: readonly string[]): string | undefined {
  const blocks = ranges
    .flatMap((range) => range.trim().split(/[\s,]+/))
    .map((range) => range.replace(IPV6_ZONE, ""))
    .map((range) => (isIP(range) === 0 ? range : `${range}/${isIP(range) === 4 ? 32 : 128}`));
  return blocks.every(isCidr)
    ? `set ${listenerSettingPath(listener, "sourceRanges")}=[${blocks.join(",")}]`
    : undefined;
}
