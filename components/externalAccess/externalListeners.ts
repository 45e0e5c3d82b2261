/**
 * Presents `externalAccess` and the additional listeners behind load balancers in one form, so that they share their
 * objects, rules and checks.
 */
import { type AdditionalListenersSection, listAdditionalListeners } from "../../kafka/additionalListeners.ts";
import type { DeepReadonly, SectionSettings } from "../shared/settings/section.ts";
import type { AdditionalListener } from "./additionalListenerSettings.ts";
import { externalAccessSettings } from "./settings.ts";

type ExternalAccessSection = SectionSettings<typeof externalAccessSettings>;

/** The section's defaults are written as in a stack file, so parsing them turns durations into milliseconds. */
const PARSED_DEFAULTS = externalAccessSettings.schema.parse(externalAccessSettings.defaults);

/** A listener for external clients, with every key of `externalAccess`. */
export interface ExternalListener extends ExternalAccessSection {
  /** The key in `listeners.additional`, or undefined for `externalAccess`. */
  readonly name?: string | undefined;
}

/** The subset of {@link Settings} that declares external listeners. */
export interface ExternalListenersSettingsView<Access = ExternalAccessSection> {
  readonly externalAccess: Access;
  readonly listeners: AdditionalListenersSection<DeepReadonly<AdditionalListener>>;
}

/**
 * Returns `externalAccess` if it is enabled, followed by the additional listeners of type `loadBalancer`. It is generic,
 * because the arguments of the brokers contain only some keys of `externalAccess`.
 */
export function listExternalListeners<Access extends { readonly enabled: boolean }>({
  externalAccess,
  listeners,
}: ExternalListenersSettingsView<Access>): ((Access & Pick<ExternalListener, "name">) | ExternalListener)[] {
  const additional = listAdditionalListeners(listeners)
    .filter(({ type }) => type === "loadBalancer")
    // Parsed settings have no keys whose value is undefined, so each default survives unless the listener replaces it.
    .map(
      (listener) =>
        ({
          ...PARSED_DEFAULTS,
          ...listener,
          enabled: true,
          addresses: { ...PARSED_DEFAULTS.addresses, ...listener.addresses },
        }) as ExternalListener,
    );
  return externalAccess.enabled ? [externalAccess, ...additional] : additional;
}
