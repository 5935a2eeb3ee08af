// Keeps the first few of many people in the order of their logins, which is cheaper than sorting them all.

interface WithLogin {
  readonly login: string;
}

export function isAmongFirst(first: readonly WithLogin[], { login }: WithLogin, limit: number): boolean {
  const last = first[limit - 1];
  return last === undefined || login < last.login;
}

export function keepFirst<Person extends WithLogin>(first: Person[], person: Person, limit: number): void {
  if (!isAmongFirst(first, person, limit)) return;
  first.splice(first.findLastIndex(({ login }) => login <= person.login) + 1, 0, person);
  first.splice(limit);
}
