// Versions of records: the second of two people who change one thing is told, instead of undoing the first change.

interface VersionedRecord {
  /** Number of changes by people; absent in records without any. */
  readonly version?: number;
}

const versionOf = (record: VersionedRecord | undefined): number =>
  record === undefined ? 0 : (record.version ?? 1);

/** Version that a record has after this change. */
export const nextVersion = (before: VersionedRecord | undefined): number => versionOf(before) + 1;

/** Says whether the author of a command saw another version than the current one. */
export const isStale = ({ version }: VersionedRecord, before: VersionedRecord | undefined): boolean =>
  version !== undefined && version !== versionOf(before);
