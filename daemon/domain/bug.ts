// Bugs: our own mistakes are asserted, never explained to users. Refusals are in `daemon/domain/refusal.ts`, faults in
// `daemon/runtime/faults.ts`.

/** A mistake in this code. Nothing handles it but the process boundary, which logs it and refuses the one command that met it. */
export class Bug extends Error {
  override readonly name = "Bug";
}

/** Throws a Bug with this message unless the condition holds. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Bug(message);
}

/** The default branch of an exhaustive switch: an unhandled member does not compile. */
export function unreachable(value: never): never {
  throw new Bug(`unreachable: ${JSON.stringify(value)}`);
}
