import { serviceUrl } from "../shared/services.ts";
import type { UiSettingsView } from "./settings.ts";

/** The full name of the Kafka user is `kafka-platform-ui`. */
export const UI_USER = "platform-ui";

/** Returns the UI's URL, for pods that the network policy admits. */
export const uiUrl = ({ namespace, ui }: UiSettingsView): string => `${serviceUrl("ui", namespace)}${ui.contextPath}`;
