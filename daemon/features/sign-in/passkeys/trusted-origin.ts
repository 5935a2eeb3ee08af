// Decides at which addresses passkeys work. A request only chooses among the box's configured names.
import { isIP } from "node:net";
import { findPublicAddress } from "#features/network/index.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { SignInContext } from "../service.ts";

export type NamedBox = Pick<SignInContext, "accounting" | "config" | "certificates" | "addresses">;

/**
 * Lists the origins at which passkeys work: each domain name of the box over HTTPS, at its own port or, for a
 * proxy in front of it, at the usual one; and the public address. Browsers also trust plain HTTP to `localhost`.
 */
export function listTrustedOrigins(box: NamedBox): string[] {
  const { config, certificates, addresses } = box;
  const { http, https } = addresses();
  const names = [certificates.publicName ?? [], config.names].flat();
  const at = (address: string | undefined, name: string): string[] =>
    address ? [Object.assign(new URL(address), { hostname: name }).origin] : [];
  const named = names
    .filter((name) => isIP(name) === 0 && URL.canParse(`https://${name}`))
    .flatMap((name) => [
      ...at(https, name),
      ...(name === "localhost" ? at(http, name) : []),
      ...at(`https://${name}`, name),
    ]);
  const chosen = URL.parse(findPublicAddress(box) ?? "");
  const isUsable = chosen?.protocol === "https:" && !/^\[|^[\d.]+$/.test(chosen.hostname);
  return isUsable ? [chosen.origin, ...named] : named;
}

/**
 * Returns the origin that a browser has opened, if passkeys work there. The page's own origin counts before the
 * Host header, which a reverse proxy may have replaced.
 */
export const findTrustedOrigin = (
  box: NamedBox,
  { origin, pageOrigin = origin }: Pick<Browser, "origin" | "pageOrigin">,
): string | undefined => listTrustedOrigins(box).find((trusted) => trusted === pageOrigin);
