// Names the directory or service that keeps a person's password. Such a person gets no slip.
import type { Core } from "#core.ts";
import type { User } from "#domain/people/user.ts";
import { keepsPasswords } from "#domain/people/user-source.ts";

export function findPasswordSource({ accounting }: Pick<Core, "accounting">, user: User): string | undefined {
  const source = user.sources
    ?.map(({ name }) => accounting.query({ name: "source", source: name }))
    .find(keepsPasswords);
  return source && (source.title ?? source.name);
}
