// Plays a copier's panel with OpenLDAP's own clients, which check the box's certificate.
import { execFile } from "node:child_process";

export interface PanelAccess {
  readonly url: string;
  readonly authorityFile: string;
  readonly copier: string;
  readonly secret: string;
}

/** `code` is LDAP's result code, or 255 where there was no connection. */
interface Answer {
  readonly code: number;
  readonly output: string;
  readonly error: string;
}

export class FakePanel {
  readonly #access: PanelAccess;

  constructor(access: PanelAccess) {
    this.#access = access;
  }

  with(change: Partial<PanelAccess>): FakePanel {
    return new FakePanel({ ...this.#access, ...change });
  }

  /** The options that bind as the copier. */
  get account(): readonly string[] {
    return ["-D", `cn=${this.#access.copier},ou=copiers,dc=quoin`, "-w", this.#access.secret];
  }

  run(program: string, ...options: readonly string[]): Promise<Answer> {
    const { url, authorityFile } = this.#access;
    const env = { ...process.env, LDAPTLS_CACERT: authorityFile, LDAPTLS_REQCERT: "demand" };
    return new Promise((resolve) =>
      execFile(program, ["-x", "-H", url, ...options], { env }, (failure, output, error) =>
        resolve({ code: failure ? Number(failure.code ?? -1) : 0, output: output.trim(), error }),
      ),
    );
  }

  search(...options: readonly string[]): Promise<Answer> {
    const base = options.includes("-b") ? [] : ["-b", "dc=quoin"];
    return this.run("ldapsearch", "-LLL", ...this.account, ...base, ...options);
  }

  showCard(number: string): Promise<Answer> {
    return this.search(`(cardNumber=${number})`, "uid");
  }

  bind(name: string, password: string, ...options: readonly string[]): Promise<Answer> {
    return this.run("ldapwhoami", "-D", name, "-w", password, ...options);
  }
}
