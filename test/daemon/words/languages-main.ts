// `npm run languages [TAG…]` lists the public texts that each language lacks, and its surplus or wrong ones.
import { catalogueOf } from "#words/catalogues.ts";
import { languageFileTags, readLanguageFile } from "#words/language-files.ts";
import { listMistakes } from "./language-check.ts";
import { listPublicKeys } from "./public-keys.ts";

const named = process.argv.slice(2);
const publicKeys = listPublicKeys();

for (const wanted of named.length > 0 ? named : languageFileTags) {
  const tag = languageFileTags.find((each) => each === wanted || each.startsWith(`${wanted}-`));
  const catalogue = tag === undefined ? {} : readLanguageFile(tag);
  const missing = publicKeys.filter((key) => !(key in catalogue));
  const mistakes = listMistakes(tag ?? wanted, catalogue);
  const lines = [
    `${tag ?? wanted}: ${missing.length} of ${publicKeys.length} public texts missing, ${mistakes.length} surplus or wrong`,
    ...missing.map((key) => `  "${key}": ${JSON.stringify(catalogueOf("en")[key])},`),
    ...mistakes.map((mistake) => `  ! ${mistake}`),
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
  if (missing.length + mistakes.length > 0) process.exitCode = 1;
}
