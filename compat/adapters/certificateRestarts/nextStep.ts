/** The released function that chooses the next node to restart after a certificate renewal. */
import type { CertificateFindings, StaleCertificateNode } from "../../../components/rollout/job/renewals/nodes.ts";

export type CertificateRestartStep =
  | { readonly kind: "done" }
  | { readonly kind: "wait"; readonly why: string }
  | { readonly kind: "restart"; readonly node: StaleCertificateNode }
  /** Waiting cannot resolve this state. */
  | { readonly kind: "stuck"; readonly why: string };

/**
 * Chooses the next step. Nodes restart one at a time, and only while all other nodes are Ready. The chosen node does
 * not have to be Ready, because its old certificate may be the cause.
 * @param restarted the names of the nodes that this run has restarted
 */
export function nextCertificateRestartStep(
  { older, away, unknown }: CertificateFindings,
  now: number,
  restarted: ReadonlySet<string>,
): CertificateRestartStep {
  const due = older.filter((node) => node.due <= now);
  const again = due.find(({ name }) => restarted.has(name));
  if (again)
    return {
      kind: "stuck",
      why: `${again.name} was restarted but still appears older than its certificate; check that the clocks are synchronised`,
    };
  if (unknown.length > 0) return { kind: "wait", why: unknown.join("; ") };
  const isRestartPending = [...away.keys()].some((name) => restarted.has(name));
  if (due.length === 0 && !isRestartPending) return { kind: "done" };
  const node = due.find(({ name }) => [...away.keys()].every((other) => other === name));
  if (node) return { kind: "restart", node };
  return { kind: "wait", why: [...away].map(([name, why]) => `${name} ${why}`).join("; ") };
}
