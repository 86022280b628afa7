/** The messages about the requests by which the pair monitors its units. */
import type { MessageTable } from './template.ts';

export const requestMessages = {
  'unit-starting': {
    what: '{resource} is starting on {node}, and has not answered its request yet.',
    advice: 'Wait. If it does not answer within 120 s of its start, the status reports an outage.',
  },
  'request-fails': {
    what: 'The request {url} to {unit} fails: {cause}.',
    meaning: 'If that lasts, and neither load nor a disk explains it, the unit is restarted, and then moved.',
    advice: 'See "journalctl -u {unit}".',
  },
  'request-passes': { what: '{unit} answers the request {url} again.' },
  'request-improved': { what: '{unit} has finished its start, and is now monitored with {url}.' },
  'request-held': {
    what: '{unit} has answered after the connections of its clients were dropped.',
    meaning: 'The clients had blocked it, so it is neither restarted nor moved.',
    advice: 'Give the server a read timeout or a proxy, or block those clients.',
  },
  'request-kills': {
    what: '{unit} answers no request and does not stop, so its processes are killed.',
    advice: 'See "journalctl -u {unit}" for the cause of the hang.',
  },
  'request-url-fails': {
    what: 'The request {url} fails on {node}: {cause}.',
    meaning: 'With this request, the service would count as down.',
    advice: 'Correct --url, or leave it out, so that Pairbeat chooses a request.',
  },
  'request-none-found': {
    what: 'No request was found for {unit}.',
    meaning: 'The cluster must run the unit, and the unit must listen on its service address or on a loopback address.',
    advice:
      'See "pairbeat status" for the running units. If another process has the port, name the request with --url.',
  },
  'request-not-sent': {
    what: 'The service could not be examined: {reason}.',
    advice: 'Correct that, and repeat the command.',
  },
} satisfies MessageTable;
