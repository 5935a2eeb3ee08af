// The certificates with which a box connects to its own etcd. They can be replaced while gRPC channels use
// them: open connections go on, and the next one presents the new certificate.
import { type ChannelCredentials, experimental } from "@grpc/grpc-js";

/** Certificates and key, in PEM. */
export interface ClientCertificates {
  readonly ca: Buffer;
  readonly certificate: Buffer;
  readonly key: Buffer;
}

export class EtcdCredentials {
  readonly channel: ChannelCredentials;
  readonly #caListeners = new Set<experimental.CaCertificateUpdateListener>();
  readonly #identityListeners = new Set<experimental.IdentityCertificateUpdateListener>();
  #current: ClientCertificates;

  constructor(first: ClientCertificates) {
    this.#current = first;
    const provider: experimental.CertificateProvider = {
      addCaCertificateListener: (listener) => {
        this.#caListeners.add(listener);
        this.#notify();
      },
      removeCaCertificateListener: (listener) => void this.#caListeners.delete(listener),
      addIdentityCertificateListener: (listener) => {
        this.#identityListeners.add(listener);
        this.#notify();
      },
      removeIdentityCertificateListener: (listener) => void this.#identityListeners.delete(listener),
    };
    this.channel = experimental.createCertificateProviderChannelCredentials(provider, provider);
  }

  get ca(): Buffer {
    return this.#current.ca;
  }

  get current(): ClientCertificates {
    return this.#current;
  }

  replace(next: ClientCertificates): void {
    this.#current = next;
    this.#notify();
  }

  #notify(): void {
    const { ca, certificate, key } = this.#current;
    for (const listener of this.#caListeners) listener({ caCertificate: ca });
    for (const listener of this.#identityListeners) listener({ certificate, privateKey: key });
  }
}
