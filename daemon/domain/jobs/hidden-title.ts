// Hides the titles of documents from those who may not read them.

/** Stands for a title that the reader may not see. */
export const hiddenTitle = "•••";

/** Returns the record with its title hidden. A record without a title stays as it is. */
export const withHiddenTitle = <T extends object>(record: T): T =>
  "title" in record && record.title ? { ...record, title: hiddenTitle } : record;

/** Returns a job, its ledger row or a message about it as anybody but its owner may read it, whatever their rights. */
export const withoutConfidentialTitle = <T extends object>(record: T): T =>
  "confidential" in record && record.confidential ? withHiddenTitle(record) : record;
