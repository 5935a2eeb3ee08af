// Reads an SMTP server's refusal. Its step and codes tell what it blames; its words only choose the advice. Pure.

import type { MailAccount } from "./mail-accounts.ts";
import { findConnectionError, type MailFailure, type MailProblem } from "./mail-failure.ts";
import type { ComposedMail } from "./smtp.ts";

type Envelope = ReturnType<ComposedMail["getEnvelope"]>;

/** An error of Nodemailer, or of the socket. */
export interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly responseCode?: number;
  readonly response?: string;
}

/** Wordings of Exchange, Gmail and Postfix for which there is better advice than the general one. */
const adviceByWording: readonly (readonly [RegExp, MailProblem])[] = [
  [/SmtpClientAuthentication is disabled/i, "smtp-off"],
  [/^5\d\d 5\.7\.30 Basic|^534 5\.7\.9 Application-specific/, "oauth-needed"],
  [/SendAsDenied|^550 5\.7\.60 /, "sender"],
  [/SubmissionQuotaExceeded|^550 5\.4\.5 |^5\d\d 5\.(1\.90|7\.23[236]) /, "quota"],
  [/\bdaily\b.{0,30}\b(limit|quota)/i, "quota"],
  // Without that word, it is the recipient's mailbox that is full.
  [/^5\d\d 5\.2\.2 .*STOREDRV\.Submission|STOREDRV\.Submission\.Exception:QuotaExceeded/i, "sender-full"],
  [/^5\d\d 5\.2\.25[1-5] /, "throttled"],
  [/OutboundSpamException|^5\d\d 5\.1\.8 Access denied|^5\d\d 5\.7\.(50[123]|70[58]|750) /, "blocked"],
  [/^430 .*mailbox logon failure/, "sign-in"],
  [/\brate.?limit|\b(sending|submission|relay) (rate|limit|quota)|too much mail/i, "busy"],
  [/too many (e-?mails|mails|messages|connections)/i, "busy"],
  // A mail has one recipient, so "too many" can only mean those of the mails before it.
  [/^4.*too many recipients|^4\d\d 4\.3\.[12] |^4.*server busy/i, "busy"],
  [/Sender address rejected/i, "sender"],
  [/(Client host|Helo command|SASL login name) rejected|Client host \S+ blocked/i, "blocked"],
  [/relay(ing| access)? (denied|not permitted)|unable to relay/i, "relay"],
  [/^530 .*STARTTLS/i, "no-tls"],
  [/^530 /, "sign-in-needed"],
];

/** Status codes of RFC 3463 and RFC 7505, without their first digit. */
const statusOf = {
  recipient: /^(1\.([1236]|10)|2\.[12])$/,
  size: /^(2\.3|3\.4)$/,
  policy: /^(7\.\d+|1\.[78])$/,
  overload: /^3\.[12]$/,
};

/** Classifies a failure to connect or to sign in. */
export function toConnectionFailure(error: SmtpError, account: MailAccount): MailFailure {
  const broken = error.response === undefined && findConnectionError(error, account);
  if (broken) return broken.failure;
  const advice = findAdvice(error);
  // A sign-in that is refused with 530 did not lack an account.
  const problem = advice && advice !== "sign-in-needed" ? advice : classifyConnection(error);
  return { problem, told: (error.response ?? error.message).slice(0, 300), isFinal: false };
}

/** Classifies a failure to hand a mail over. It is final only if its codes blame this very mail for good. */
export function toMailFailure(error: SmtpError, account: MailAccount, envelope: Envelope): MailFailure {
  const { code, responseCode, response = "" } = error;
  if (responseCode === undefined)
    return code === "EENVELOPE" && error.command === "API"
      ? { problem: "address", told: error.message.slice(0, 300), isFinal: true, blames: "mail" }
      : toConnectionFailure(error, account);
  const [blames, problem] = classifyReply(error, responseCode, envelope);
  const told = response.slice(0, 300);
  if (blames === "mail") return { problem, told, isFinal: responseCode >= 500, blames };
  return { problem: findAdvice(error) ?? problem, told, isFinal: false, blames };
}

function classifyReply(
  { command, response = "" }: SmtpError,
  code: number,
  { from, to }: Envelope,
): [NonNullable<MailFailure["blames"]>, MailProblem] {
  const status = /^\d{3}[ -]#?[45]\.(\d+\.\d+)\b/.exec(response)?.[1] ?? "";
  const isPermanent = code >= 500;
  const isAtRecipient = command === "RCPT TO";
  const problem = isPermanent && isAtRecipient ? "address" : "rejected";
  if (code === 421 || (!isPermanent && statusOf.overload.test(status))) return ["sender", "busy"];
  if (isPermanent && statusOf.size.test(status)) return ["mail", "large"];
  // 552 may mean the size of the mail, which a server can refuse at any step.
  if (command === "MAIL FROM" && code !== 552) return ["sender", isPermanent ? "sender" : "busy"];
  const words = response.toLowerCase().split(/[\s<>:,"]+/);
  const isNamed = (address: string): boolean => words.includes(address.toLowerCase());
  if (isAtRecipient && statusOf.recipient.test(status))
    return from && isNamed(from) && !to.some(isNamed) ? ["policy", "sender"] : ["mail", problem];
  return [code === 530 || (isPermanent && statusOf.policy.test(status)) ? "policy" : "unknown", problem];
}

function findAdvice({ response = "" }: SmtpError): MailProblem | undefined {
  const reply = toPlainReply(response);
  return adviceByWording.find(([words]) => words.test(reply))?.[1];
}

/** Joins the lines of a reply and drops its addresses, so that no recipient's name is read as a reason. */
const toPlainReply = (response: string): string =>
  response
    .slice(0, 1_000)
    .replace(/^(\d{3})-/, "$1 ")
    .replaceAll(/\s*\n\d{3}[ -](\d\.\d+\.\d+ +)?/g, " ")
    .replaceAll(/\S+@\S+/g, "");

function classifyConnection({ code, responseCode = 0, message }: SmtpError): MailProblem {
  const isTemporary = responseCode >= 400 && responseCode < 500;
  if (responseCode === 421) return "busy";
  if (code === "EAUTH") return isTemporary ? "busy" : "sign-in";
  if (code === "ETLS" || /\bSTARTTLS(\s|$)/i.test(message)) return "no-tls";
  if (responseCode >= 400) return isTemporary ? "busy" : "blocked";
  return /certificate/i.test(message) ? "certificate" : "unreachable";
}
