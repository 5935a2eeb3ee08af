// Optimistic locking of records: when two people edit the same record, the second is refused instead of
// overwriting the first change.

interface VersionedRecord {
  /** Counts the changes that people made to the record; absent if there were none. */
  readonly version?: number;
}

const versionOf = (record: VersionedRecord | undefined): number =>
  record === undefined ? 0 : (record.version ?? 1);

/** Version that a record has after this change. */
export const nextVersion = (before: VersionedRecord | undefined): number => versionOf(before) + 1;

/** Says whether the author of a command saw another version than the current one. */
export const isStale = ({ version }: VersionedRecord, before: VersionedRecord | undefined): boolean =>
  version !== undefined && version !== versionOf(before);
