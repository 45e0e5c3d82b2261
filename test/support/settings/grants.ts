/** A grant that reaches nothing: what tests lay theirs over. */
import { EMPTY_ROLE_GRANT, type RoleGrant } from "../../../kafka/access/roles.ts";

export const NO_GRANT: RoleGrant = { role: "producer", ...EMPTY_ROLE_GRANT };
