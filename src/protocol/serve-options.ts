/** The options that the command `pairbeat serve` passes to the server (src/serve). */

/** The releases whose labels the metrics can have. */
export const metricLabelVersions = ['1.0', '0.1'] as const;

export interface MetricSettings {
  /** Default: 1.0. */
  readonly metricLabels?: (typeof metricLabelVersions)[number] | undefined;
}

export interface WebSettings {
  /** The file of accounts. Unless it is required, it may be missing, or appear later. */
  readonly users?: { readonly file: string; readonly isRequired: boolean };
  readonly hasActions?: boolean;
  /** A visitor without an account gets only the verdict and the serving nodes. */
  readonly isPrivate?: boolean;
  readonly tls?: { readonly certificateFile: string; readonly keyFile: string };
  /** The names that the `Host` header may have, beside addresses and the names of this machine and its certificate. */
  readonly hosts?: readonly string[];
  /** The address of the peer's page. */
  readonly peer?: URL;
  /** A certificate that the peer's page may present, whatever its names, issuer and dates. */
  readonly peerCertificateFile?: string;
  /** The environment of the commands that the page runs. The default is that of this process. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Takes each line of the log of sign-ins and actions. */
  readonly log?: (line: string) => void;
}

export function parseListenAddress(text: string): { readonly address: string; readonly port: number } | undefined {
  const [, bracketed, plain, digits] = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\]]*)):(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits ?? Number.NaN);
  if (!(port <= 65_535)) return undefined;
  return { address: bracketed ?? (plain === '' || plain === undefined ? '0.0.0.0' : plain), port };
}
