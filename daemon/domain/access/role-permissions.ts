// Permissions: which roles have them, and which users they apply to.
import { defined } from "../defined.ts";
import type { Role, RoleScope, User } from "../people/user.ts";
import type { KeyScope } from "./api-key.ts";

/** Permission → roles that have it. Administrators have all. */
const rolesByPermission = {
  "console.open": [
    "operator",
    "cashier",
    "department-head",
    "technician",
    "auditor",
    "director",
    "print-room",
    "secretary",
  ],
  "people.see": ["operator", "secretary", "department-head", "auditor", "director"],
  /** The list of visits without an account, which names nobody. */
  "visits.see": ["operator", "secretary", "cashier", "department-head", "auditor", "director"],
  "people.change": ["secretary"],
  /** Directories, which supply the people of all sites. */
  "people.import": [],
  /** Cards, codes and PINs. */
  "cards.change": ["operator", "secretary"],
  "roles.give": [],
  "money.see": ["department-head", "auditor", "director"],
  /** The cash desk. */
  "money.add": ["cashier"],
  "money.refund": ["operator", "cashier"],
  "money.correct": [],
  /** Tills with their receipts, lines and closings. */
  "tills.see": ["cashier", "auditor", "director"],
  "jobs.see": ["operator", "department-head", "technician", "auditor", "director"],
  /**
   * Titles of documents and names of scans, wherever they appear: the desk and the print room are asked for a document
   * by its name. No route asks for it: titles are hidden.
   */
  "titles.see": ["operator", "print-room"],
  "jobs.release": ["operator"],
  /** Deleting, stopping, moving and reassigning jobs. */
  "jobs.change": ["operator"],
  "orders.see": ["operator", "department-head", "technician", "auditor", "director", "print-room"],
  /** Quoting, printing and handing over the print room's orders. */
  "orders.handle": ["operator", "print-room"],
  "printers.see": ["operator", "technician"],
  "printers.change": ["technician"],
  /** Queues, terminals and copiers. Of the limited roles, only a site's administrator has it, for that site's own. */
  "equipment.change": ["technician"],
  /** What the equipment of all sites shares: scanning, reader profiles, print servers and records in the DNS. */
  "queues.change": ["technician"],
  /**
   * Permission to import the print logs of computers that print directly to a printer. It also covers the
   * suggestions of a cheaper printer that those computers make.
   */
  "prints.count": ["technician"],
  "prices.see": ["operator", "technician", "auditor", "director"],
  "prices.change": [],
  "reports.see": ["department-head", "auditor", "director"],
  /** Faults of printers and boxes. */
  "reports.devices": ["operator", "technician", "auditor", "director"],
  "ledger.see": ["department-head", "auditor", "director"],
  /** The whole ledger with its checks, and VAT. */
  "ledger.verify": ["auditor"],
  /** Who changed what, and who tried to get in. */
  "audit.see": ["auditor"],
  "log.see": ["technician", "auditor"],
  /** The box's diagnostics and versions. */
  "box.see": ["technician"],
  "box.change": ["technician"],
  /**
   * What an administrator can also set up for one site or department: quotas, payers, budgets, leases, vouchers,
   * mailed reports, a new year, tills, groups, activities, prices, rights and rules.
   */
  "local.change": [],
  "settings.change": [],
  "cluster.change": [],
} as const satisfies Readonly<Record<string, readonly Role[]>>;

export type Permission = keyof typeof rolesByPermission;
export const permissions = Object.keys(rolesByPermission) as readonly Permission[];

/** Read-only permissions. */
const readOnlyPermissions: ReadonlySet<Permission> = new Set<Permission>([
  "console.open",
  "people.see",
  "visits.see",
  "money.see",
  "tills.see",
  "jobs.see",
  "orders.see",
  "titles.see",
  "printers.see",
  "prices.see",
  "reports.see",
  "reports.devices",
  "ledger.see",
  "ledger.verify",
  "audit.see",
  "log.see",
  "box.see",
]);

/** Permissions of API keys by resource. */
const permissionsByResource: Readonly<Record<"people" | "jobs" | "money", readonly Permission[]>> = {
  people: ["console.open", "people.see", "visits.see", "people.change", "people.import", "cards.change"],
  jobs: [
    "console.open",
    "jobs.see",
    "titles.see",
    "jobs.release",
    "jobs.change",
    "orders.see",
    "orders.handle",
    "printers.see",
    "prices.see",
  ],
  money: [
    "console.open",
    "people.see",
    "visits.see",
    "money.see",
    "money.add",
    "money.refund",
    "money.correct",
    "tills.see",
    "prices.see",
    "ledger.see",
  ],
};

/** Whether an API key with these scopes has a permission. `reads` is true if the request only reads. */
export const scopesGrantPermission = (
  scopes: readonly KeyScope[],
  permission: Permission,
  reads: boolean,
): boolean =>
  scopes.some((scope) => {
    if (scope === "administrator") return true;
    if (scope === "read") return reads && readOnlyPermissions.has(permission);
    if (scope === "counting") return permission === "prints.count";
    if (scope === "people" || scope === "jobs" || scope === "money")
      return permissionsByResource[scope].includes(permission);
    return (rolesByPermission[permission] as readonly Role[]).includes(scope);
  });

/**
 * A role that is limited to some sites or departments can give only these permissions. Each one concerns the
 * users and printers of those sites or departments, or is needed to manage them.
 */
const scopedPermissions: ReadonlySet<Permission> = new Set<Permission>([
  "console.open",
  "people.see",
  "visits.see",
  "people.change",
  "cards.change",
  "roles.give",
  "money.see",
  "money.add",
  "money.refund",
  "money.correct",
  "tills.see",
  "jobs.see",
  "titles.see",
  "jobs.release",
  "jobs.change",
  "orders.see",
  "orders.handle",
  "printers.see",
  "printers.change",
  "equipment.change",
  "prices.see",
  "reports.see",
  "reports.devices",
  "ledger.see",
  "audit.see",
  "local.change",
]);

/** The sites and departments whose users a permission covers. */
export type Reach = "everywhere" | Required<RoleScope>;

type Member = { readonly [Field in "site" | "visitSite" | "department"]?: string | undefined };

function rolesWith(user: User, permission: Permission): readonly Role[] {
  if (permission === "equipment.change" && user.scope)
    return user.scope.sites?.length && user.roles?.includes("administrator") ? ["administrator"] : [];
  return (user.roles ?? []).filter(
    (role) => role === "administrator" || (rolesByPermission[permission] as readonly Role[]).includes(role),
  );
}

/**
 * Whether a role is limited to some sites or departments. A department head's role is always limited to the
 * departments that they manage.
 */
const isLimited = ({ scope }: User, role: Role): boolean => scope !== undefined || role === "department-head";

/**
 * Whether any of the user's roles gives this permission. A limited role gives only the permissions in
 * `scopedPermissions`.
 */
export const hasPermission = (user: User, permission: Permission): boolean =>
  rolesWith(user, permission).some((role) => !isLimited(user, role) || scopedPermissions.has(permission));

/** Lists all permissions that a user's roles give. */
export const permissionsOf = (user: User): Permission[] =>
  permissions.filter((permission) => hasPermission(user, permission));

/**
 * Returns where a user has a permission. `headed` lists the departments that name the user as their manager.
 */
export function reachOf(user: User, permission: Permission, headed: readonly string[]): Reach {
  const roles = rolesWith(user, permission);
  if (roles.some((role) => !isLimited(user, role))) return "everywhere";
  if (roles.length === 0 || !scopedPermissions.has(permission)) return { sites: [], departments: [] };
  const { sites = [], departments = [] } = user.scope ?? {};
  return { sites, departments: [...departments, ...(roles.includes("department-head") ? headed : [])] };
}

/** Says whether a person's site or department is among those that a permission covers (`reach`). */
export const isWithinReach = (reach: Reach, { visitSite, site = visitSite, department }: Member): boolean =>
  reach === "everywhere" ||
  (site !== undefined && reach.sites.includes(site)) ||
  (department !== undefined && reach.departments.includes(department));

/**
 * Whether an operator is allowed to see a printer, given the sites that their permission covers (`reach`).
 * The printer must belong to one of those sites or to no site.
 */
export const maySeePrinter = (reach: Reach, { site }: { readonly site?: string }): boolean =>
  reach === "everywhere" || reach.sites.length === 0 || site === undefined || reach.sites.includes(site);

/** Whether an operator may change a printer. Printers without a site need a reach of "everywhere". */
export const mayChangePrinter = (reach: Reach, { site }: { readonly site?: string }): boolean =>
  reach === "everywhere" || (site !== undefined && reach.sites.includes(site));

/** Whether `scope` is a subset of `whole`. An absent or empty scope means everywhere. */
export function isSubScope(scope: RoleScope | undefined, whole: RoleScope | undefined): boolean {
  if (whole === undefined) return true;
  const { sites = [], departments = [] } = scope ?? {};
  const isIn = (some: readonly string[], all: readonly string[] = []): boolean =>
    some.every((name) => all.includes(name));
  return (
    sites.length + departments.length > 0 && isIn(sites, whole.sites) && isIn(departments, whole.departments)
  );
}

/** A record that the administrator of some sites or departments can add. */
export interface LocalRecord {
  /** The sites and departments of the administrator who added it. Absent if nothing limited them. */
  readonly within?: RoleScope;
}

/**
 * Whether a record that nobody outside a reach uses belongs to that reach: it was added there, or it is in use
 * there and was not added elsewhere.
 */
export function isClaimedBy(reach: Required<RoleScope>, { within }: LocalRecord, isUsed: boolean): boolean {
  return isSubScope(within, reach) || (isUsed && isSubScope(reach, within));
}

/** Gives a new person the only site, or else the only department, of the operator who adds them. */
export function defaultPlaceOf({
  sites = [],
  departments = [],
}: RoleScope = {}): Pick<User, "site" | "department"> {
  if (sites.length === 1) return defined({ site: sites[0] });
  return sites.length === 0 && departments.length === 1 ? defined({ department: departments[0] }) : {};
}
