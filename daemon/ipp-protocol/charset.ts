// Decodes the text values of a request that declares a single-byte charset. The codec leaves text that is not
// UTF-8 as bytes.
import { isLegacyCharset } from "#domain/jobs/client-text.ts";
import { plainText, textOf } from "./build.ts";
import { type Attribute, type Message, tags, type Value } from "./message.ts";

/**
 * Returns the message with its text values decoded to strings, or unchanged if it declares no legacy charset.
 */
export function decodeDeclaredCharset(message: Message): Message {
  const charset = textOf(message.groups[0], "attributes-charset") ?? "";
  if (!isLegacyCharset(charset)) return message;
  const groups = message.groups.map((group) => ({
    ...group,
    attributes: decodeAttributes(group.attributes, charset),
  }));
  return { ...message, groups };
}

function decodeAttributes(attributes: readonly Attribute[], charset: string): readonly Attribute[] {
  return attributes.map(({ name, values }) => ({
    name,
    values: values.map((value) => decodeValue(value, charset)),
  }));
}

function decodeValue(value: Value, charset: string): Value {
  if (value.tag === tags.begCollection)
    return { tag: value.tag, value: decodeAttributes(value.value as readonly Attribute[], charset) };
  const text = value.value instanceof Uint8Array ? plainText(value, charset) : undefined;
  if (text === undefined) return value;
  if (value.tag === tags.textWithLanguage) return { tag: tags.text, value: text };
  if (value.tag === tags.nameWithLanguage) return { tag: tags.name, value: text };
  return { tag: value.tag, value: text } as Value;
}
