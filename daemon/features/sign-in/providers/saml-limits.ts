// Refuses SAML messages that would be costly to verify, before the SAML library sees them. Anybody can send
// one, and the library's searches take quadratic time in the number of nodes.
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { inflateRawSync } from "node:zlib";
import { defined } from "#domain/defined.ts";
import { findXmlExcess, type XmlLimits } from "#runtime/formats/xml-limits.ts";
import { SignInRejected } from "./protocol.ts";
import { type SamlRequest, type SamlSubject, verifyAnswer } from "./saml-client.ts";

/** Canonical XML repeats a namespace in every element that uses it, so a long one would be multiplied. */
const valueLength = 2_048;
/** A sign-in answer has about 60 nodes, and one more for each group of the person. */
const answerLimits: XmlLimits = { nodes: 3_000, attributes: 10_000, valueLength };
/** An answer within these limits is verified on the main thread. */
const smallAnswerLimits: XmlLimits = { nodes: 300, attributes: 1_000 };
/** How many large answers may wait for their thread. */
const maxWaitingAnswers = 20;
/** A signed sign-out message has about 25 nodes. */
const signOutLimits: XmlLimits = { nodes: 200, attributes: 400, valueLength };
const maxSignOutBytes = 64 * 1024;

let waitingAnswers = 0;
/** Ends when the last thread has ended. Large answers are verified one after the other. */
let lastThread: Promise<unknown> = Promise.resolve();

/** Verifies an answer, given in base64. A large one is verified in a thread, so that nobody else waits for it. */
export async function verifyAnswerWithinLimits(
  { provider, own, state, at, key }: SamlRequest,
  answer: string,
): Promise<SamlSubject> {
  const request = { provider, own, state, at, ...defined({ key }) };
  const xml = Buffer.from(answer, "base64").toString();
  checkXml(xml, answerLimits);
  const texts = [xml, ...(xml.includes("EncryptedAssertion") ? [await decryptWithinLimits(xml, key)] : [])];
  if (texts.every((text) => findXmlExcess(text, smallAnswerLimits) === undefined))
    return verifyAnswer(request, answer);
  if (waitingAnswers >= maxWaitingAnswers) throw new SignInRejected("too many large answers are waiting");
  waitingAnswers++;
  const verified = lastThread.then(async () => {
    const thread = new Worker(new URL("./saml-thread.ts", import.meta.url), {
      workerData: { request, answer },
      resourceLimits: { maxOldGenerationSizeMb: 128 },
    });
    const [subject] = await once(thread, "message");
    return subject as SamlSubject;
  });
  lastThread = verified.catch(() => undefined).then(() => waitingAnswers--);
  return verified;
}

/** Anybody can encrypt for the box's key, so the decrypted assertion has to be measured as well. */
async function decryptWithinLimits(xml: string, key: string | undefined): Promise<string> {
  checkXml(xml, { ...smallAnswerLimits, valueLength });
  const { decryptElement } = await import("./saml-library.ts");
  const assertion = await decryptElement(xml, ["EncryptedAssertion"], key);
  checkXml(assertion, answerLimits);
  return assertion;
}

/** Returns the XML of a sign-out message that was posted, in base64. Throws `SignInRejected` beyond the limits. */
export function decodePostedMessage(base64: string): string {
  return checkXml(Buffer.from(base64, "base64").toString(), signOutLimits);
}

/** Returns the XML of a deflated sign-out message in a redirect's query. Throws `SignInRejected` beyond the limits. */
export function decodeRedirectedMessage(parameters: URLSearchParams): string {
  const [message = "", another] = [...parameters.getAll("SAMLRequest"), ...parameters.getAll("SAMLResponse")];
  if (another !== undefined) throw new SignInRejected("the address holds more than one message");
  return checkXml(inflateMessage(Buffer.from(message, "base64")), signOutLimits);
}

function inflateMessage(deflated: Buffer): string {
  try {
    return inflateRawSync(deflated, { maxOutputLength: maxSignOutBytes }).toString();
  } catch {
    throw new SignInRejected(`the message is damaged, or unpacks to more than ${maxSignOutBytes} bytes`);
  }
}

function checkXml(xml: string, limits: XmlLimits): string {
  const excess = findXmlExcess(xml, limits);
  if (excess !== undefined) throw new SignInRejected(`the message is not read, because ${excess}`);
  return xml;
}

/** Cuts the sign-out request out of a SOAP envelope. Returns undefined if there is none. */
export function extractLogoutRequest(envelope: string): string | undefined {
  const opening = /<((?:[\w-]{1,64}:)?LogoutRequest)[\s>]/.exec(envelope);
  if (!opening) return undefined;
  const closing = `</${opening[1]}>`;
  const end = envelope.lastIndexOf(closing);
  return end < opening.index ? undefined : envelope.slice(opening.index, end + closing.length);
}
