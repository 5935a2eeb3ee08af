// Decodes text files of unknown encoding, as users and older machines produce them.
import { isUtf8 } from "node:buffer";

const utf8 = new TextDecoder("utf-8");
const windows1252 = new TextDecoder("windows-1252");

/**
 * Decodes UTF-16 if there is a byte-order mark or a leading zero byte, else UTF-8, else Windows-1252 (Excel's
 * western European CSV). The byte-order mark is dropped.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return new TextDecoder("utf-16le").decode(bytes);
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined))
    return new TextDecoder("utf-16be").decode(bytes);
  return (isUtf8(bytes) ? utf8 : windows1252).decode(bytes);
}

/** Upper halves of the encodings of DOS, which TextDecoder lacks. */
const dosUpperHalves: Readonly<Record<string, string>> = {
  cp850:
    "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0",
  cp852:
    "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0",
};

export function decodeAs(encoding: string, bytes: Uint8Array): string {
  const upper = dosUpperHalves[encoding];
  if (upper === undefined) return new TextDecoder(encoding).decode(bytes);
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
  return text.replaceAll(/[\x80-\xff]/g, (character) => upper.charAt(character.charCodeAt(0) - 0x80));
}

/** Counts the lines of a text and measures the longest. Stops at the first line beyond `limit`. */
export function countLines(
  text: string,
  limit: number,
): { readonly count: number; readonly longest: number } {
  const lineEnd = /\r\n?|\n/g;
  let count = 0;
  let longest = 0;
  for (let at = 0; at < text.length && count <= limit; count++) {
    const next = lineEnd.test(text) ? lineEnd.lastIndex : text.length;
    longest = Math.max(longest, next - at);
    at = next;
  }
  return { count, longest };
}
