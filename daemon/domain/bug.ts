// Assertions for programming errors, which are never explained to users. Refusals are in
// `daemon/domain/refusal.ts`, faults in `daemon/runtime/faults.ts`.

/**
 * A programming error. It is caught only at the top level, which logs it and fails the command that hit it.
 */
export class Bug extends Error {
  override readonly name = "Bug";
}

/** Throws a Bug with this message unless the condition holds. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Bug(message);
}

/** For the default branch of an exhaustive switch, so that an unhandled case fails to compile. */
export function unreachable(value: never): never {
  throw new Bug(`unreachable: ${JSON.stringify(value)}`);
}
