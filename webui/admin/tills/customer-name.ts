// Names a till's customer so that namesakes can be told apart.

interface Customer {
  readonly name: string;
  readonly login: string;
}

/** Says whether a login was made up for a visit, and so means nothing to a reader. */
const isVisitLogin = (login: string): boolean => /^visit-\d{8}$/.test(login);

/** Whether the login says more than the name does. */
export const showsLogin = ({ name, login }: Customer): boolean => login !== name && !isVisitLogin(login);

export const nameWithLogin = (customer: Customer): string =>
  showsLogin(customer) ? `${customer.name} (${customer.login})` : customer.name;
