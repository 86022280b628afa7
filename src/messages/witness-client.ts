/**
 * Message texts about reaching the witness: the connection, the credentials, the answers of etcd, and the client
 * process. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const witnessClientMessages: MessageTable = {
  'witness-refused': {
    what: 'The witness at {address} refuses the connection.',
    advice: 'Check that the server runs, and that it listens on this address and port and not only on localhost.',
  },
  'witness-unknown-host': {
    what: 'The host name of the witness at {address} cannot be resolved.',
    advice:
      'Check its spelling, and the name servers in /etc/resolv.conf. An IP address or an entry in /etc/hosts also works while DNS is down.',
  },
  'witness-connection-failed': {
    what: 'The connection to the witness at {address} failed ({reason}).',
    advice: 'Check the route and the firewalls, and whether the server expects TLS.',
  },
  'witness-timeout': {
    what: 'The witness at {address} did not answer in time.',
    advice: 'Check that its machine is up and not overloaded, and that no firewall drops the packets.',
  },
  'witness-certificate-expired': {
    what: 'The certificate of the witness at {address}, or of its authority, has expired.',
    advice: "Renew it. If it should still be valid, check this node's clock.",
  },
  'witness-certificate-untrusted': {
    what: 'The certificate of the witness at {address} is not trusted ({reason}).',
    advice:
      "ca.pem in the witness's credentials must have the authority that signed it, and the certificate must name the host in the address.",
  },
  'witness-certificate-rejected': {
    what: 'The witness at {address} requires a client certificate that it trusts ({reason}).',
    advice: "Check that cert.pem in the witness's credentials exists, and is signed by an authority of the server.",
  },
  'witness-credentials-invalid': {
    what: '{path} cannot be used for the witness: {reason}.',
    advice: 'Replace the file. It is read again without a restart.',
  },
  'witness-wrong-password': {
    what: 'etcd at {address} rejects the user name or the password.',
    advice:
      'Run "pairbeat add witness" with the right --user and password. If the pair has this witness, you can instead correct the line NAME:PASSWORD in the file "user" of the credentials.',
  },
  'witness-login-needed': {
    what: 'etcd at {address} requires a user name and a password.',
    advice: 'Put the line NAME:PASSWORD into the file "user" of the credentials.',
  },
  'witness-no-permission': {
    what: "etcd at {address} does not permit this user to read and write the pair's key.",
    advice: 'Grant it with "etcdctl role grant-permission ROLE readwrite /pairbeat/NAME", where NAME names the pair.',
  },
  'witness-common-name': {
    what: 'etcd at {address} rejects the client certificate because it has a common name (CN).',
    meaning: 'With authentication enabled, the JSON gateway of etcd accepts only certificates without one.',
    advice: 'Issue a certificate whose subject has no CN, and log in with a user name and a password.',
  },
  'witness-no-quorum': {
    what: 'etcd at {address} has no leader.',
    meaning: 'It gives no vote until a majority of its members have elected one.',
    advice: 'If this lasts, find the missing members with "etcdctl endpoint status".',
  },
  'witness-not-etcd': {
    what: 'The server at {address} does not answer like etcd: {reason}.',
    advice:
      'Use the client URL (usually port 2379) of etcd 3.4 or newer, with http or https as in its listen-client-urls. Its JSON gateway must be on (enable-grpc-gateway).',
  },
  'witness-etcd-error': {
    what: 'etcd at {address} reports an error: {reason}.',
    advice: 'See its log, and "etcdctl alarm list".',
  },
  'witness-different-clusters': {
    what: 'The addresses {address} belong to different etcd clusters.',
    meaning: 'Each of them could give its vote to another node.',
    advice: 'Name only members of one cluster. "etcdctl member list" must show the same members at each address.',
  },
  'witness-name-taken': {
    what: 'Another pair[ ({nodes})] uses the name {name} at the witness.',
    meaning: 'This pair gets no vote under that name.',
    advice: 'Choose another name, or run "pairbeat witness remove" on the other pair.',
  },
  'witness-record-invalid': {
    what: 'The key {key} in etcd has a value that Pairbeat did not write.',
    meaning: 'This pair gets no vote, and leaves the key as it is.',
    advice: 'Choose another name for the pair, or delete the key with "etcdctl del {key}".',
  },
  'witness-client-ended': {
    what: 'The process that talks to the witness has ended ({reason}).',
    meaning: 'The daemon starts it again. Until then this node cannot ask for the vote.',
  },
  'witness-closed': { what: 'The connection to the witness was closed before the answer came.' },
};
