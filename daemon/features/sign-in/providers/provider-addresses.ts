// Lists the addresses that the box itself requests for a sign-in service, as far as its settings show them.
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { isGoogleSignIn } from "#domain/access/provider-fence.ts";

/** Google and Microsoft serve tokens, keys or users' details from other hosts than their issuer. */
const googleEndpoints = [
  "https://oauth2.googleapis.com/token",
  "https://www.googleapis.com/oauth2/v3/certs",
  "https://openidconnect.googleapis.com/v1/userinfo",
];
const microsoftEndpoints = ["https://graph.microsoft.com/oidc/userinfo"];

/** SAML messages travel through the browser, so the box only reads the metadata. */
export function listProviderAddresses(provider: IdentityProvider): string[] {
  const { kind, address, metadataAddress } = provider;
  const base = address.replace(/\/+$/, "");
  if (kind === "saml") return metadataAddress === undefined ? [] : [new URL(metadataAddress).origin];
  if (kind === "cas") return [`${base}/p3/serviceValidate`];
  return [
    base.includes("/.well-known/") ? base : `${base}/.well-known/openid-configuration`,
    ...(isGoogleSignIn(provider) ? googleEndpoints : []),
    ...(base.startsWith("https://login.microsoftonline.com/") ? microsoftEndpoints : []),
  ];
}
