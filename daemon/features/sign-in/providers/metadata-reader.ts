// Reads one SAML provider from metadata: its own document, or a federation's list of any length.

import { X509Certificate } from "node:crypto";
import type { DescribedProvider, MetadataProblem } from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { elementsNamed, type XmlElement } from "#runtime/formats/xml.ts";
import { localNameOf } from "#runtime/formats/xml-entities.ts";
import { BadXmlSignature, EnvelopedSignature } from "#runtime/signed-xml/enveloped-signature.ts";
import {
  attributeOf,
  buildElement,
  type OpeningTag,
  UnreadableXml,
  type XmlEvent,
  XmlSplitter,
} from "#runtime/signed-xml/events.ts";
import { isSafeAddress } from "./protocol.ts";
import { extractSamlCertificates } from "./saml-client.ts";

export interface MetadataChoice {
  /** The entity id of the wanted provider. Not needed where there is only one. */
  readonly issuer?: string | undefined;
  /** Certificates, as PEM, with one of which the metadata must be signed. */
  readonly signers?: string | undefined;
}

export interface MetadataFailure {
  readonly problem: MetadataProblem;
  /** The remote server's error text, or the entity ids of providers that the administrator may have meant. */
  readonly told: string;
}

export interface ReadMetadata {
  readonly described: DescribedProvider;
  /** When the metadata expires, in ms since 1970. */
  readonly validUntil?: number;
  /** Whether it describes other providers too. */
  readonly isList: boolean;
}

/** An entity yields a few hundred XML parser events. Only the current entity's events are kept. */
const maxEntityEvents = 20_000;
const maxEntityLength = 4 * 1024 * 1024;
const maxSuggestions = 5;
const maxAddressLength = 1_024;
const maxCertificatesLength = 20_000;

interface Entity {
  readonly id: string;
  readonly depth: number;
  readonly validUntil: number;
  readonly events: XmlEvent[];
  length: number;
  isProvider: boolean;
  /** Whether one of its names for people contains the text that was given as entity id. */
  isSimilar: boolean;
}

/** Picks the wanted provider from the events of a metadata document. */
class ProviderPicker {
  readonly #issuer: string | undefined;
  readonly #folded: string;
  /** The open elements. `validUntil` is set for a list that is only inside lists. */
  readonly #open: { readonly name: string; readonly validUntil: number | undefined }[] = [];
  #entity: Entity | undefined;
  #chosen: Entity | undefined;
  #providers = 0;
  #matches = 0;
  readonly #suggestions: string[] = [];

  constructor(issuer: string | undefined) {
    this.#issuer = issuer;
    this.#folded = foldForSearch(issuer ?? "");
  }

  write(event: XmlEvent): void {
    if (event.kind === "open") this.#enter(event);
    const entity = this.#entity;
    if (entity && (this.#issuer ?? entity.id) === entity.id && !this.#chosen) keepEvent(entity, event);
    if (entity && event.kind === "text" && this.#open.at(-1)?.name.endsWith("DisplayName"))
      entity.isSimilar ||= foldForSearch(event.text.slice(0, 256)).includes(this.#folded);
    if (event.kind !== "close") return;
    this.#open.pop();
    if (entity?.depth === this.#open.length) this.#leaveEntity(entity);
  }

  #enter(tag: OpeningTag): void {
    const name = localNameOf(tag.name);
    const depth = this.#open.length;
    const outer = depth === 0 ? Number.POSITIVE_INFINITY : this.#open.at(-1)?.validUntil;
    const validUntil = outer === undefined ? undefined : Math.min(outer, readValidUntil(tag));
    this.#open.push({ name, validUntil: name === "EntitiesDescriptor" ? validUntil : undefined });
    // A nested entity is not trusted, because the outer entity's owner wrote it, not the federation.
    if (name === "EntityDescriptor" && validUntil !== undefined) {
      const id = attributeOf(tag, "entityID") ?? "";
      this.#entity = { id, depth, validUntil, events: [], length: 0, isProvider: false, isSimilar: false };
    } else if (name === "IDPSSODescriptor" && this.#entity?.depth === depth - 1)
      this.#entity.isProvider = true;
  }

  #leaveEntity(entity: Entity): void {
    const { id, isProvider, isSimilar } = entity;
    this.#entity = undefined;
    if (!isProvider || id === "" || id.length > maxAddressLength) return;
    this.#providers++;
    if ((this.#issuer ?? id) === id) {
      this.#chosen ??= entity;
      this.#matches++;
    }
    if (this.#suggestions.length < maxSuggestions && (isSimilar || foldForSearch(id).includes(this.#folded)))
      this.#suggestions.push(id);
  }

  finish(): ReadMetadata | MetadataFailure {
    const suggestions = this.#suggestions.join(", ");
    if (this.#providers === 0) return { problem: "unreadable", told: "it describes no identity provider" };
    if (!this.#chosen) return { problem: "not-listed", told: suggestions };
    if (this.#matches > 1)
      return this.#issuer === undefined
        ? { problem: "needs-choice", told: suggestions }
        : { problem: "unreadable", told: "it describes this provider twice" };
    const { id, events, validUntil } = this.#chosen;
    const described = describeProvider(id, buildElement(events)?.children ?? []);
    if ("problem" in described) return described;
    return { described, isList: this.#providers > 1, ...(Number.isFinite(validUntil) ? { validUntil } : {}) };
  }
}

function keepEvent(entity: Entity, event: XmlEvent): void {
  entity.length += JSON.stringify(event).length;
  if (entity.events.push(event) > maxEntityEvents || entity.length > maxEntityLength)
    throw new UnreadableXml("a provider's description is too long");
}

/** A date that cannot be read counts as past. One without a zone is in UTC. */
function readValidUntil(tag: OpeningTag): number {
  const text = attributeOf(tag, "validUntil")?.trim();
  if (text === undefined) return Number.POSITIVE_INFINITY;
  return parseTimestamp(/(Z|[+-]\d\d:\d\d)$/.test(text) ? text : `${text}Z`) || 1;
}

function describeProvider(issuer: string, roles: readonly XmlElement[]): DescribedProvider | MetadataFailure {
  const findEndpoint = (role: XmlElement, service: string): XmlElement["attributes"] | undefined =>
    role.children.find(
      ({ name, attributes: { Binding = "", Location = "", ResponseLocation = Location } }) =>
        name === service &&
        Binding.endsWith(":HTTP-Redirect") &&
        [Location, ResponseLocation].every((each) => isSafeAddress(each) && each.length <= maxAddressLength),
    )?.attributes;
  const role = roles.find(
    (each) => each.name === "IDPSSODescriptor" && findEndpoint(each, "SingleSignOnService"),
  );
  const address = role && findEndpoint(role, "SingleSignOnService")?.["Location"];
  if (!role || address === undefined) return { problem: "no-redirect", told: "" };
  const certificates = role.children
    .filter(({ name, attributes }) => name === "KeyDescriptor" && attributes["use"] !== "encryption")
    .flatMap((key) =>
      [...elementsNamed(key, "X509Certificate")].map(({ text }) => text.replaceAll(/\s/g, "")),
    )
    .filter((text) => /^[\w+/]{100,}=*$/.test(text.slice(0, maxCertificatesLength)));
  const certificate = [...new Set(certificates)].map(toPem).join("\n");
  if (certificate === "") return { problem: "no-key", told: "" };
  if (certificate.length > maxCertificatesLength)
    return { problem: "unreadable", told: "it has too many keys" };
  const { Location: signOut, ResponseLocation: signOutAnswer = "" } =
    findEndpoint(role, "SingleLogoutService") ?? {};
  return { address, issuer, certificate, signOutAnswer, ...defined({ signOut }) };
}

const toPem = (base64: string): string =>
  `-----BEGIN CERTIFICATE-----\n${base64.replaceAll(/(.{64})(?=.)/g, "$1\n")}\n-----END CERTIFICATE-----`;

/** Reads certificates from PEM or bare base64. Returns none if one of them is damaged. */
export function parseCertificates(text: string): X509Certificate[] {
  try {
    return extractSamlCertificates(text).map((base64) => new X509Certificate(Buffer.from(base64, "base64")));
  } catch {
    return [];
  }
}

/** Reads metadata that comes in pieces of some kilobytes. Nothing of it is believed before its signature holds. */
export async function readSamlMetadata(
  pieces: AsyncIterable<string> | Iterable<string>,
  { issuer, signers }: MetadataChoice = {},
): Promise<ReadMetadata | MetadataFailure> {
  const picker = new ProviderPicker(issuer);
  const keys =
    signers === undefined ? undefined : parseCertificates(signers).map(({ publicKey }) => publicKey);
  const signature = keys && new EnvelopedSignature(keys, (event) => picker.write(event));
  const splitter = new XmlSplitter((event) => (signature ?? picker).write(event));
  try {
    for await (const piece of pieces) splitter.write(piece);
    splitter.write("", { isLast: true });
    signature?.finish();
    return picker.finish();
  } catch (error) {
    if (error instanceof BadXmlSignature)
      return { problem: error.problem, told: error.message.slice(0, 200) };
    if (error instanceof UnreadableXml) return { problem: "unreadable", told: error.message };
    throw error;
  }
}
