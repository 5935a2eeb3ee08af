// Identifies who performed an action.

/** A user, an operator using the command line or the API, or a box itself. */
export interface Actor {
  readonly kind: "user" | "operator" | "box";
  readonly name: string;
}

/** Whether `by` may undo an action of `author`. Operators may undo any action, others only their own. */
export const mayUndo = (author: Actor, by: Actor): boolean =>
  by.kind === "operator" || (author.kind === by.kind && author.name === by.name);
