/** The settings for the certificates with which clients authenticate, and for the CAs that issue them. */
import * as z from "zod";
import { PLATFORM_CLIENT_CA } from "../../kafka/access/certificatePrincipals.ts";
import { ADDITIONAL_LISTENER_NAME_PATTERN } from "../../kafka/additionalListeners.ts";
import type { DeepReadonly } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { countSchema, durationSchema } from "../shared/settings/values.ts";
import { CA_ROTATION_PHASES, type CaRotation } from "./caRotation.ts";

/** Applications must restart between a renewal and the expiry, so both times are longer than those of the nodes. */
const DEFAULT_DAYS = { duration: 365, renewBefore: 120 } as const;
const DAY_MS = 86_400_000;

/** The name becomes part of principals, mapping rules and file names, so it has only letters and digits. */
export const clientCaNameSchema = z.string().regex(ADDITIONAL_LISTENER_NAME_PATTERN, {
  error: 'expected the name of a CA: a lower-case letter followed by at most 8 letters or digits, such as "company"',
});

export const companyCaNameSchema = clientCaNameSchema.refine((name) => name !== PLATFORM_CLIENT_CA, {
  error: `expected the name of a company CA, such as "company", because ${PLATFORM_CLIENT_CA} is the platform's own CA`,
});

const authority = z.strictObject({
  generation: countSchema.optional().meta({
    description: "Version number of the clients' CA. Increase it to create a new CA. Default: 1",
  }),
  rotation: z.enum(CA_ROTATION_PHASES).optional().meta({
    description:
      "Current step of the rotation. The steps are the same as in `certificates.authority.rotation`. Default: `done`",
  }),
});

export const clientCertificatesSchema = z
  .strictObject({
    duration: durationSchema.optional().meta({
      description: `How long a user's certificate is valid. Default: ${DEFAULT_DAYS.duration}d`,
    }),
    renewBefore: durationSchema.optional().meta({
      description: `How long before its expiry a user's certificate is renewed. Default: ${DEFAULT_DAYS.renewBefore}d`,
    }),
    authority: markSharedByNodes(
      authority.optional().meta({
        description:
          "Rotates the CA that issues the users' certificates. Each step of a rotation needs a separate deployment",
      }),
    ),
    // A rule checks the text, because an error from the schema would print a private key that was pasted by mistake.
    companyCas: z.record(companyCaNameSchema, z.string()).optional().meta({
      description:
        "Certificates of your own CAs in PEM format, keyed by a name that you can use in a listener's `clientCa`",
    }),
  })
  .optional()
  .meta({
    description: "Configures the certificates with which clients authenticate on listeners that set `clientCa`",
  });

/** The `certificates` section, as far as it concerns clients. */
export interface ClientCertificatesSection {
  readonly clients?: DeepReadonly<z.output<typeof clientCertificatesSchema>>;
}

export interface ClientCertificateSettings {
  /** How long a user's certificate is valid, in milliseconds. */
  readonly duration: number;
  /** How long before its expiry it is renewed, in milliseconds. */
  readonly renewBefore: number;
  readonly authority: CaRotation;
  /** The PEM text of each company CA, by its name. */
  readonly companyCas: Readonly<Record<string, string>>;
}

/**
 * Returns `certificates.clients` with its defaults. They are not part of the settings, so that the stored settings of a
 * stack without client certificates do not change.
 */
export const clientCertificateSettings = ({ clients }: ClientCertificatesSection): ClientCertificateSettings => ({
  duration: clients?.duration ?? DEFAULT_DAYS.duration * DAY_MS,
  renewBefore: clients?.renewBefore ?? DEFAULT_DAYS.renewBefore * DAY_MS,
  authority: { generation: clients?.authority?.generation ?? 1, rotation: clients?.authority?.rotation ?? "done" },
  companyCas: clients?.companyCas ?? {},
});
