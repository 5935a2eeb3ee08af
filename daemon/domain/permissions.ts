// Permissions: the roles that have each of them, and the people over whom they hold.
import type { KeyScope } from "./api-key.ts";
import { isAdministrator, type Role, type RoleScope, type User } from "./user.ts";

/** Permission → roles that have it. Administrators have all. */
const holders = {
  "console.open": ["operator", "cashier", "department-head", "technician", "auditor"],
  "people.see": ["operator", "department-head", "auditor"],
  "people.change": [],
  "people.import": [],
  /** Cards, codes and PINs. */
  "cards.change": ["operator"],
  "roles.give": [],
  "money.see": ["department-head", "auditor"],
  /** The cash desk. */
  "money.add": ["cashier"],
  "money.refund": ["operator", "cashier"],
  "money.correct": [],
  "jobs.see": ["operator", "department-head", "technician", "auditor"],
  "jobs.release": ["operator"],
  /** Deleting, stopping, moving and assigning. */
  "jobs.change": ["operator"],
  "printers.see": ["operator", "technician"],
  "printers.change": ["technician"],
  /** Queues and terminals, which printers of several sites share. */
  "queues.change": ["technician"],
  /** Logs of what computers print by themselves, and their offers of a cheaper printer. */
  "prints.count": ["technician"],
  "prices.see": ["operator", "technician", "auditor"],
  "prices.change": [],
  "reports.see": ["department-head", "auditor"],
  /** Faults of printers and boxes. */
  "reports.devices": ["operator", "technician", "auditor"],
  "ledger.see": ["department-head", "auditor"],
  /** The whole ledger with its checks, and VAT. */
  "ledger.verify": ["auditor"],
  /** Findings, log and versions. */
  "box.see": ["technician"],
  "box.change": ["technician"],
  "settings.change": [],
  "cluster.change": [],
} as const satisfies Readonly<Record<string, readonly Role[]>>;

export type Permission = keyof typeof holders;
export const permissions = Object.keys(holders) as readonly Permission[];

/** Permissions that change nothing. */
const seeing: ReadonlySet<Permission> = new Set<Permission>([
  "console.open",
  "people.see",
  "money.see",
  "jobs.see",
  "printers.see",
  "prices.see",
  "reports.see",
  "reports.devices",
  "ledger.see",
  "ledger.verify",
  "box.see",
]);

/** Permissions of API keys by resource. */
const ofResource: Readonly<Record<"people" | "jobs" | "money", readonly Permission[]>> = {
  people: ["console.open", "people.see", "people.change", "people.import", "cards.change"],
  jobs: ["console.open", "jobs.see", "jobs.release", "jobs.change", "printers.see", "prices.see"],
  money: [
    "console.open",
    "people.see",
    "money.see",
    "money.add",
    "money.refund",
    "money.correct",
    "prices.see",
    "ledger.see",
  ],
};

/** Says whether a key with these scopes has a permission, to look (`reads`) or to act. */
export const scopesHave = (scopes: readonly KeyScope[], permission: Permission, reads: boolean): boolean =>
  scopes.some((scope) => {
    if (scope === "administrator") return true;
    if (scope === "read") return reads && seeing.has(permission);
    if (scope === "counting") return permission === "prints.count";
    if (scope === "people" || scope === "jobs" || scope === "money")
      return ofResource[scope].includes(permission);
    return (holders[permission] as readonly Role[]).includes(scope);
  });

/** Permissions that concern people or the printers of a site, or that their work needs: roles with a scope have no others. */
const withinScope: ReadonlySet<Permission> = new Set<Permission>([
  "console.open",
  "people.see",
  "people.change",
  "cards.change",
  "roles.give",
  "money.see",
  "money.add",
  "money.refund",
  "money.correct",
  "jobs.see",
  "jobs.release",
  "jobs.change",
  "printers.see",
  "printers.change",
  "prices.see",
  "reports.see",
  "reports.devices",
  "ledger.see",
]);

/**
 * Names under which programs act: the command line, the token, a screen, a backup. A person with such a login has no role but that of an
 * administrator of everything, since commands of theirs are taken for a program's.
 */
export const programs: ReadonlySet<string> = new Set(["cli", "api", "kiosk", "anonymous", "backup"]);

/** Units whose people a permission covers. */
export type Reach = "everywhere" | Required<RoleScope>;

type Member = Pick<User, "site" | "department">;

function rolesWith(user: User, permission: Permission): readonly Role[] {
  if (programs.has(user.login) && !isAdministrator(user)) return [];
  return (user.roles ?? []).filter(
    (role) => role === "administrator" || (holders[permission] as readonly Role[]).includes(role),
  );
}

/** A department's head answers for the departments that name them. */
const isLimited = ({ scope }: User, role: Role): boolean => scope !== undefined || role === "department-head";

/** Says whether a role of the user gives this permission. A role with a scope gives only those that hold within one. */
export const hasPermission = (user: User, permission: Permission): boolean =>
  rolesWith(user, permission).some((role) => !isLimited(user, role) || withinScope.has(permission));

/** Lists all permissions that a user's roles give. */
export const permissionsOf = (user: User): Permission[] =>
  permissions.filter((permission) => hasPermission(user, permission));

/** `headed`: departments that name this user as their manager. */
export function reachOf(user: User, permission: Permission, headed: readonly string[]): Reach {
  const roles = rolesWith(user, permission);
  if (roles.some((role) => !isLimited(user, role))) return "everywhere";
  if (roles.length === 0 || !withinScope.has(permission)) return { sites: [], departments: [] };
  const { sites = [], departments = [] } = user.scope ?? {};
  return { sites, departments: [...departments, ...(roles.includes("department-head") ? headed : [])] };
}

/** Says whether a member is within a reach, by site or by department. */
export const isWithin = (reach: Reach, { site, department }: Member): boolean =>
  reach === "everywhere" ||
  (site !== undefined && reach.sites.includes(site)) ||
  (department !== undefined && reach.departments.includes(department));

/** Says whether an operator with this reach sees a printer: one of their sites, or of none. */
export const isPrinterSeen = (reach: Reach, { site }: { readonly site?: string }): boolean =>
  reach === "everywhere" || reach.sites.length === 0 || site === undefined || reach.sites.includes(site);

/** Printers without a site belong to those who answer for all sites. */
export const mayChangePrinter = (reach: Reach, { site }: { readonly site?: string }): boolean =>
  reach === "everywhere" || (site !== undefined && reach.sites.includes(site));

/** Says whether a scope holds no unit that the other lacks. Absent or without a unit: everywhere. */
export function isPartOf(scope: RoleScope | undefined, whole: RoleScope | undefined): boolean {
  if (whole === undefined) return true;
  const { sites = [], departments = [] } = scope ?? {};
  const isIn = (some: readonly string[], all: readonly string[] = []): boolean =>
    some.every((name) => all.includes(name));
  return (
    sites.length + departments.length > 0 && isIn(sites, whole.sites) && isIn(departments, whole.departments)
  );
}
