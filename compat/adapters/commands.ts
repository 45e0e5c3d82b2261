/** Gives JSON agent commands their released method `order`, which is now called `withInput`. */
import {
  type AgentCommand,
  defineJsonCommand,
  type JsonAgentCommand,
} from "../../components/shared/runtime/agentCommand.ts";

interface HasWithInput {
  readonly withInput: unknown;
}

export type WithOrder<Command extends HasWithInput> = Command & { readonly order: Command["withInput"] };

export const withOrder = <Command extends HasWithInput>(command: Command): WithOrder<Command> => ({
  ...command,
  order: command.withInput,
});

export interface OrderedRole<Order, Flags = never> extends AgentCommand<Order, Flags> {
  readonly order: JsonAgentCommand<Order, Flags>["withInput"];
}

export const orderedRole = <Order, Flags = never>(command: AgentCommand<Order, Flags>): OrderedRole<Order, Flags> =>
  withOrder(defineJsonCommand(command));
