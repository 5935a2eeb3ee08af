// The kinds and states of a terminal's devices. `devices/` has its own types for them, as it imports no daemon code.

export const paymentKinds = ["cash", "card-terminal", "vending", "dispenser"] as const;
export const deviceKinds = ["reader", "keypad", "display", ...paymentKinds] as const;

export const deviceStates = ["ready", "absent", "failed"] as const;
