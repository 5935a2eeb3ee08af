// Deletes extras from a copy of the tree, knowing only their names: their folders, and their entries in the lists.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import ts from "typescript";
import { extraHomes, extraLists } from "./extras.ts";

export function deleteExtras(root: string, names: readonly string[]): void {
  for (const folder of listFolders(names)) rmSync(join(root, folder), { recursive: true, force: true });
  for (const list of extraLists)
    writeFileSync(join(root, list), withoutExtras(list, readFileSync(join(root, list), "utf8"), names));
}

const listFolders = (names: readonly string[]): string[] =>
  extraHomes.flatMap((home) => names.map((name) => `${home}/${name}/`));

/** Says whether an import in the file `from` leads into one of the extras. */
export function isImportOfExtra(from: string, specifier: string, names: readonly string[]): boolean {
  const paths = specifier.startsWith("#")
    ? ["daemon", "webui"].map((tree) => join(tree, specifier.slice(1)))
    : [join(dirname(from), specifier)];
  return listFolders(names).some((folder) => paths.some((path) => path.startsWith(folder)));
}

/** Returns the text of a list without its imports of the extras, and without the entries that use those. */
export function withoutExtras(list: string, text: string, names: readonly string[]): string {
  const file = ts.createSourceFile(list, text, ts.ScriptTarget.Latest, true);
  const nodes = listNodes(file);
  const entries = new Set<ts.Node>(
    nodes
      .filter(ts.isStringLiteral)
      .filter(({ parent, text }) => isImport(parent) && isImportOfExtra(list, text, names))
      .map(findEntry),
  );
  // The loop also visits the entries that it adds, since a deleted statement may declare further names.
  for (const entry of entries)
    for (const name of listDeclaredNames(entry))
      for (const node of nodes) if (ts.isIdentifier(node) && node.text === name) entries.add(findEntry(node));
  return blankOut(text, [...entries]);
}

const isImport = (node: ts.Node): boolean =>
  ts.isImportDeclaration(node) ||
  (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword);

const listNodes = (node: ts.Node): ts.Node[] => [node, ...node.getChildren().flatMap(listNodes)];

function listDeclaredNames(entry: ts.Node): string[] {
  const heads = ts.isVariableStatement(entry)
    ? entry.declarationList.declarations.map(({ name }) => name)
    : listNodes(entry)
        .filter((node) => ts.isImportSpecifier(node) || ts.isNamespaceImport(node))
        .map(({ name }) => name);
  return heads.flatMap(listNodes).flatMap((node) => (ts.isIdentifier(node) ? [node.text] : []));
}

/** Finds the smallest entry around a name: an item of an array, object or `extends`, a member, or a statement. */
function findEntry(node: ts.Node): ts.Node {
  const { parent } = node;
  const isEntry =
    ts.isArrayLiteralExpression(parent) ||
    ts.isObjectLiteralExpression(parent) ||
    ts.isHeritageClause(parent) ||
    ts.isTypeElement(node) ||
    ts.isBlock(parent) ||
    ts.isSourceFile(parent);
  return isEntry ? node : findEntry(parent);
}

/** Replaces the entries and their commas by spaces, so that the compiler's line numbers still fit the list. */
function blankOut(text: string, entries: readonly ts.Node[]): string {
  let rest = text;
  for (const entry of entries) {
    const start = entry.getStart();
    const end = entry.end + (text[entry.end] === "," ? 1 : 0);
    rest = rest.slice(0, start) + rest.slice(start, end).replaceAll(/./g, " ") + rest.slice(end);
  }
  // An interface may have lost the last of the types that it extends, or all of them.
  return rest.replaceAll(/(,|\bextends)(?=\s+\{\})/g, "");
}
