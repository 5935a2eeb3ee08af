// Addresses of records in the console.
export const accountAt = (login: string): string => `/admin/accounts/${encodeURIComponent(login)}`;
/** Returns the address that opens a printer beside its list. */
export const printerAt = (name: string): string => `/admin/printers?open=${encodeURIComponent(name)}`;
/** Returns the address that opens a source of users beside its list. */
export const sourceAt = (name: string): string => `/admin/sources?open=${encodeURIComponent(name)}`;
/** Returns the address that opens a waiting or printing job, by its number. */
export const jobAt = (number: string): string => `/admin/jobs?open=${number}`;
/** Returns the address that opens an ended job, by its id. */
export const endedJobAt = (id: string): string => `/admin/jobs/ended?open=${id}`;
/** Returns the address that opens a queue beside its list. */
export const queueAt = (name: string): string => `/admin/queues?open=${encodeURIComponent(name)}`;
/** Returns the address that opens a terminal beside its list. */
export const terminalAt = (name: string): string => `/admin/terminals?open=${encodeURIComponent(name)}`;
/** Returns the address that opens a copier beside its list. */
export const copierAt = (name: string): string => `/admin/copiers?open=${encodeURIComponent(name)}`;
/** Returns the address of the settings, searched for this name. */
export const settingAt = (name: string): string => `/admin/settings?q=${encodeURIComponent(name)}`;

/** Jobs that ended in some days, narrowed by the facts of a report. */
export const jobsBehind = (
  facts: Readonly<Record<string, string>>,
  days: { readonly from: string; readonly to: string },
): string => `/admin/jobs/ended?${new URLSearchParams({ ...facts, ...days })}`;
