// The version field that commands carry for optimistic locking.

/**
 * The version of the record that the command's author saw; 0 for a new record. The command is refused if the
 * version has changed since, and is not checked if `version` is absent.
 */
export interface SeenVersion {
  readonly version?: number;
}
