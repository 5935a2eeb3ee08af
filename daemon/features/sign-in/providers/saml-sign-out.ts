// SAML's single log-out in both directions: the box's request with the provider's answer, and the reverse.
import type { Profile, SAML } from "@node-saml/node-saml";
import { defined } from "#domain/defined.ts";
import { minuteMs } from "#domain/time-units.ts";
import { dateOf, parseTimestamp } from "#runtime/clock.ts";
import { childNamed, elementsNamed, readXml } from "#runtime/formats/xml.ts";
import { escapeXml } from "./own-metadata.ts";
import {
  type EndedSessions,
  type EndingSession,
  type ProviderRequest,
  SignInRejected,
  type SignOutMessage,
} from "./protocol.ts";
import { assertAddressedTo, serviceOptions } from "./saml-client.ts";
import { decodePostedMessage, decodeRedirectedMessage, extractLogoutRequest } from "./saml-limits.ts";

const trialRelayState = "trial";
/** An older request to sign out could be a copy, sent to end the sessions that its person has opened since. */
const maxRequestAgeMs = 10 * minuteMs;
const success = "urn:oasis:names:tc:SAML:2.0:status:Success";

async function createSignOutClient(request: ProviderRequest, logoutUrl: string | undefined): Promise<SAML> {
  const { SAML, ValidateInResponseTo } = await import("./saml-library.ts");
  return new SAML({
    ...serviceOptions(request),
    ...defined({ logoutUrl }),
    validateInResponseTo: ValidateInResponseTo.never,
  });
}

/** Returns the address that takes the box's LogoutRequest to the provider. */
export async function buildSignOutAddress(
  request: ProviderRequest,
  { hint, isTrial }: EndingSession,
): Promise<string | undefined> {
  const { signOut, signsRequests, metadataAddress } = request.provider;
  if (signOut === undefined) return undefined;
  // A service that was set up without requests to sign out may name a plain page, such as `…?wa=wsignout1.0`.
  const mayBePage = !signsRequests && metadataAddress === undefined;
  if (mayBePage && (hint === undefined || signOut.includes("?"))) return signOut;
  if (hint === undefined) return undefined;
  const client = await createSignOutClient(request, signOut);
  return client.getLogoutUrlAsync(JSON.parse(hint) as Profile, isTrial ? trialRelayState : "", {});
}

/** Reads a provider's LogoutRequest, sent by redirect, form or SOAP, or its LogoutResponse. */
export async function readSignOutMessage(
  request: ProviderRequest,
  { query, form, document, at }: SignOutMessage,
): Promise<EndedSessions | undefined> {
  const parameters = new URLSearchParams(query);
  const relay = form["RelayState"] ?? parameters.get("RelayState") ?? "";
  const sent = extractLogoutRequest(document ?? "");
  const posted =
    sent === undefined ? (form["SAMLRequest"] ?? form["SAMLResponse"]) : Buffer.from(sent).toString("base64");
  if (posted === undefined && !parameters.has("SAMLRequest") && !parameters.has("SAMLResponse"))
    return undefined;
  const message = readXml(
    posted === undefined ? decodeRedirectedMessage(parameters) : decodePostedMessage(posted),
  );
  const isSigned =
    posted === undefined ? Boolean(parameters.get("Signature")) : message && childNamed(message, "Signature");
  if (message?.name === "LogoutResponse") {
    // The session here has ended already. The answer only chooses what the page says, so it need not be verified.
    const [status] = elementsNamed(message, "StatusCode");
    const outcome = status?.attributes["Value"] !== success ? "refused" : isSigned ? "done" : "unsigned";
    return { tickets: [], answered: { outcome, isTrial: relay === trialRelayState } };
  }
  if (!message || !isSigned) throw new SignInRejected("the request to sign out is damaged or not signed");
  const { signOut, signOutAnswer = signOut } = request.provider;
  const client = await createSignOutClient(request, signOutAnswer);
  const { profile } = await (posted === undefined
    ? client.validateRedirectAsync(query)
    : client.validatePostRequestAsync({ SAMLRequest: posted }));
  if (!profile) return undefined;
  const { Destination, IssueInstant = "" } = message.attributes;
  assertAddressedTo(request.own.signOut, [Destination]);
  if (!(Math.abs(at - parseTimestamp(IssueInstant)) <= maxRequestAgeMs))
    throw new SignInRejected("the request to sign out is too old, or the clocks differ");
  const { sessionIndex, nameID } = profile;
  // The library reads only the first of several sessions.
  const namesOneSession =
    sessionIndex !== undefined && [...elementsNamed(message, "SessionIndex")].length === 1;
  const ended = {
    tickets: [sessionIndex, nameID].filter((each) => each !== undefined),
    ...(namesOneSession ? {} : { account: nameID }),
  };
  if (document !== undefined)
    return { ...ended, document: buildSoapLogoutResponse(request, String(profile["ID"]), at) };
  return signOutAnswer === undefined
    ? ended
    : { ...ended, back: await client.getLogoutResponseUrlAsync(profile, relay, {}, true) };
}

/** Builds the SOAP response that confirms a server-to-server logout. */
const buildSoapLogoutResponse = ({ own }: ProviderRequest, request: string, at: number): string =>
  `<soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"><soap:Body><samlp:LogoutResponse xmlns:samlp="urn:oasis:names:tc:SAML:2.0:protocol" ID="_answer-${escapeXml(request)}" InResponseTo="${escapeXml(request)}" IssueInstant="${dateOf(at).toISOString()}" Version="2.0"><saml:Issuer xmlns:saml="urn:oasis:names:tc:SAML:2.0:assertion">${escapeXml(own.entity)}</saml:Issuer><samlp:Status><samlp:StatusCode Value="${success}"/></samlp:Status></samlp:LogoutResponse></soap:Body></soap:Envelope>`;
