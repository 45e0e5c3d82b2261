/** The released shapes of the component `balance`. */

import { BALANCE_ALERTS } from "../../../components/balance/alerts.ts";
import { balance as row } from "../../../components/balance/index.ts";
import { hasBalanceSettings } from "../../../components/balance/settingsView.ts";
import { toLegacyComponent } from "./part.ts";

export const balance = { ...toLegacyComponent(row, hasBalanceSettings), alerts: BALANCE_ALERTS };
