// Decides whether a person whom a sign-in service has authenticated belongs to the site. One provider often serves
// many organisations: Google and Microsoft serve everybody.
import type { IdentityProvider } from "./identity-provider.ts";

/** What a provider says about a person. */
export interface Affiliation {
  /** The name by which they are looked for. */
  readonly named: string;
  readonly facts: Readonly<Record<string, readonly string[]>>;
  /** The provider's own name in its answer. */
  readonly issuer?: string | undefined;
  /** A mail address that the provider has not verified. It lets nobody in who would be refused without it. */
  readonly unverifiedEmail?: string | undefined;
}

const microsoftClaim = "http://schemas.microsoft.com/identity/claims";
const soapClaim = "http://schemas.xmlsoap.org/ws/2005/05/identity/claims";
/** The attributes that tell where a person with a bare login is from, the most telling first. */
const homeAttributes = [
  "hd",
  "eduPersonPrincipalName",
  "schacHomeOrganization",
  "upn",
  `${soapClaim}/upn`,
  `${soapClaim}/name`,
  "email",
  "mail",
  `${soapClaim}/emailaddress`,
];

const domainOf = (name: string): string => name.slice(name.lastIndexOf("@") + 1).toLowerCase();
const tenantIn = (text = ""): string | undefined =>
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/.exec(text.toLowerCase())?.[0];

/** Whether anybody in the world can have an account at this provider. */
export const isGoogleSignIn = ({ kind, address }: IdentityProvider): boolean =>
  kind === "oidc" && /^https:\/\/accounts\.google\.com(\/|$)/.test(address);

/** Returns what shows that a person is from outside the service's domains, or undefined if nothing does. */
export function findOutsiderSign(provider: IdentityProvider, person: Affiliation): string | undefined {
  if (provider.domain === undefined || provider.fence === "off") return undefined;
  const { named, facts } = person;
  const domains = [provider.domain, ...(provider.otherDomains ?? [])].map(domainOf);
  const isInside = (name: string): boolean => domains.includes(domainOf(name));
  // A private Google account can have any mail address. Only those of an organisation have `hd`.
  const [hostedDomain] = facts["hd"] ?? [];
  if (hostedDomain === undefined ? isGoogleSignIn(provider) : !isInside(hostedDomain))
    return `hd: ${hostedDomain ?? "–"}`;
  const guestSign = findGuestSign(person);
  if (guestSign !== undefined) return guestSign;
  if (named.includes("@")) return isInside(named) ? undefined : named;
  // A domain without a dot names a directory, and says nothing about addresses.
  if (!domains.some((domain) => domain.includes("."))) return undefined;
  const homes = homeAttributes.map((name) =>
    (facts[name] ?? []).filter((value) => value.includes("@") || name === "hd" || name.startsWith("schac")),
  );
  const home = homes.find((values) => values.length > 0) ?? [person.unverifiedEmail ?? []].flat();
  return home.some(isInside) ? undefined : home[0];
}

/** Finds the claim by which Microsoft Entra ID marks a guest, or a person of another tenant. */
function findGuestSign({ named, facts, issuer }: Affiliation): string | undefined {
  const first = (...names: readonly string[]): string | undefined =>
    names.flatMap((name) => facts[name] ?? [])[0];
  const external = [named, first("upn", `${soapClaim}/name`) ?? ""].find((name) => /#ext#/i.test(name));
  if (external !== undefined) return external;
  const tenant = first("tid", `${microsoftClaim}/tenantid`)?.toLowerCase();
  if (tenant === undefined) return undefined;
  if (tenant !== (tenantIn(issuer) ?? tenant)) return `tid: ${tenant}`;
  if (first("acct", `${microsoftClaim}/acct`) === "1") return "acct: 1";
  const home = first("idp", `${microsoftClaim}/identityprovider`);
  return home === undefined || home === issuer || tenantIn(home) === tenant ? undefined : `idp: ${home}`;
}
