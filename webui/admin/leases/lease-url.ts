// The address of the page of a lease.

export const leaseUrl = (device: string): string => `/admin/leases/${device}`;
