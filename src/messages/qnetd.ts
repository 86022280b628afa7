/**
 * Message texts about a corosync-qnetd witness: the connection to it, its vote, and the pair's certificate. Each key is
 * a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

const newCertificate = 'Run "pairbeat add witness qnetd HOST" to obtain a new certificate.';

export const qnetdMessages: MessageTable = {
  'qnetd-connection-lost': {
    what: 'The connection to the witness {address} ended ({reason}).',
    advice: 'If this repeats, read "journalctl -u corosync-qnetd" on that host.',
  },
  'qnetd-no-greeting': {
    what: '{address} closed the connection without an answer.',
    meaning: 'It is not corosync-qnetd, or it is stopping, or it has reached its limit of clients.',
    advice: 'Check the port (5403 by default), and read "journalctl -u corosync-qnetd" on that host.',
  },
  'qnetd-other-service': {
    what: '{address} does not answer in the protocol of corosync-qnetd.',
    advice: 'Check the host and the port (5403 by default).',
  },
  'qnetd-without-tls': {
    what: 'The witness {address} has TLS turned off.',
    meaning: 'Pairbeat does not use it, because any host could then take or fake its vote.',
    advice: 'Start corosync-qnetd with "-s req" (COROSYNC_QNETD_OPTIONS in /etc/default/corosync-qnetd).',
  },
  'qnetd-open': {
    what: 'The witness {address} lets a client without a certificate take the vote[, and was not secured: {reason}].',
    advice:
      'Run "pairbeat add witness qnetd {address} --ssh USER@HOST", which secures it. Or run these commands as root on the server. All its clients then need a certificate.',
    commands: [
      `sed -i '/^COROSYNC_QNETD_OPTIONS=/s/"$/ -s req -c on"/' /etc/default/corosync-qnetd`,
      'systemctl restart corosync-qnetd',
    ],
  },
  'qnetd-locks-out': {
    what: 'The witness {address} must require certificates, which would lock out these clusters: {clusters}.',
    advice:
      'Give them certificates, and start corosync-qnetd with "-s req -c on". Or use another server. "corosync-qnetd-tool -l -v" there lists the clients.',
  },
  'qnetd-too-old': {
    what: 'The witness {address} lacks the option "keep active partition".',
    meaning: 'It could take the vote from the node that runs the resources.',
    advice: 'Upgrade corosync-qnetd on that host.',
  },
  'qnetd-server-error': {
    what: 'The witness {address} refused a request (error {error}).',
    advice:
      'Read "journalctl -u corosync-qnetd" on that host. Error 13 means that its heartbeat_interval_min is above the default of 1000, which Pairbeat needs.',
  },
  'qnetd-undecided': {
    what: 'The witness {address} answers, but has not yet given its vote to either node.',
    meaning: 'It is waiting for the other node. It drops a silent node after 1.5 s.',
  },
  'qnetd-node-connected': {
    what: 'The witness {address} already has a connection from this node of "{name}".',
    meaning: 'That is normal for 1.5 s after a connection broke.',
    advice: 'If it lasts, another pair has the same name and the same node names. Give one of the pairs another name.',
  },
  'qnetd-name-in-use': {
    what: 'Another cluster is connected to the witness {address} under the name "{name}".',
    advice: 'Give this pair another name. "corosync-qnetd-tool -l" on that host lists the connected clusters.',
  },
  'qnetd-name-signed': {
    what: '{host} has already signed a certificate for another cluster named "{name}".',
    advice: 'Give this pair another name. If that cluster no longer exists, delete {path} on {host}.',
  },
  'qnetd-name-invalid': {
    what: '"{name}" cannot be the name of a pair at a qnetd witness.',
    advice: 'Use at most 64 letters, digits, dots, hyphens and underscores, and begin with a letter or a digit.',
  },
  'qnetd-server-untrusted': {
    what: 'The certificate of the witness {address} is not trusted ({reason}).',
    meaning: 'This is another server than the one in ca.pem, or its CA has been replaced.',
    advice: `Check the address. ${newCertificate}`,
  },
  'qnetd-server-expired': {
    what: 'The certificate of the witness {address}, or of its CA, is not valid at this time ({reason}).',
    advice: 'Check the clocks of this node and of that host. If they are right, renew the certificate on that host.',
  },
  'qnetd-certificate-refused': {
    what: "The witness {address} refuses this pair's certificate ({reason}).",
    advice: `Check the clock of that host. ${newCertificate}`,
  },
  'qnetd-certificate-expired': {
    what: "This pair's certificate for the witness, or its CA, expired at {date}.",
    advice: newCertificate,
  },
  'qnetd-certificate-early': {
    what: "This pair's certificate for the witness is not valid until {date}.",
    advice: 'Check the clocks of this node and of the witness host.',
  },
  'qnetd-certificate-name': {
    what: 'The certificate for the witness is for the name "{commonName}", but this pair is named "{name}".',
    meaning: 'qnetd accepts a certificate only for the name in its CN.',
    advice: newCertificate,
  },
  'qnetd-not-a-certificate': {
    what: 'The {file} for the witness is not a certificate in PEM or DER, or is damaged.',
    advice: newCertificate,
  },
  'qnetd-key-wrong': {
    what: 'The key.pem for the witness is not the private key of cert.pem, or it has a passphrase.',
    advice: 'Supply the key with which the certificate was requested. "openssl pkey" removes a passphrase.',
  },
  'qnetd-file-unreadable': {
    what: '{path} cannot be read ({reason}).',
    meaning: 'This node cannot identify itself to the witness.',
    advice: `Copy the file from the other node, if that has it. ${newCertificate}`,
  },
  'qnetd-ssh-failed': {
    what: 'ssh to the witness host {host} failed: {reason}.',
    advice:
      'Check that "ssh {host}" works as root on this node, or sign the certificate by hand (docs/configure/witness.md).',
  },
  'qnetd-not-installed': {
    what: 'corosync-qnetd is not installed on {host}.',
    advice: 'Install the package corosync-qnetd there.',
  },
  'qnetd-signing-failed': {
    what: '{host} could not sign the certificate: {reason}.',
    advice:
      'Log in there as root, or as a user who may run sudo without a password, and check /etc/corosync/qnetd/nssdb.',
  },
};
