/**
 * Message texts for the daemon's tasks other than managing resources: the programs of `respawn` and `failfast` lines in
 * ha.cf (the `service-` codes), the watchdog device, `apiauth` rules, debug output and `ha_logger`. It also has the
 * protection text of crm mode without a CIB. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 *
 * Some events have two texts. The one with `{program}` or `{device}` is logged when the event happens. The one with
 * `{subject}` is the alarm that the status shows afterwards.
 */
import type { MessageTable } from './template.ts';

export const respawnMessages = {
  /** The text that a script logs with `ha_logger`. */
  'script-said': { what: '{message}' },
  'debug-level': { what: 'The debug level is now {level} (SIGUSR1 raises it, SIGUSR2 lowers it).' },
  'debug-event': { what: 'Event for the {to} state machine: {type}[ {detail}].' },
  'debug-effect': { what: 'Effect: {type}[ {detail}].' },
  'debug-received': { what: 'A packet of {bytes} bytes came from {source} on {link}.' },
  'debug-sent': { what: 'A packet of {bytes} bytes was sent on {link}.' },
  'protection-crm-mode': {
    what: 'Crm mode is enabled, but there is no cluster configuration yet, so there are no resources to fail over.',
    advice:
      'Create one with "crm configure", or convert haresources with "pairbeat import haresources". To use haresources mode, remove the crm line from ha.cf on both nodes.',
  },
  'client-refused': {
    what: 'The apiauth rule {rule} does not admit uid {uid} as {client}: {verb} was refused.',
    meaning: 'Nothing was changed.',
    advice: 'Add the user or one of its groups to the line "apiauth {rule}" in ha.cf, or run it as root.',
  },
  'client-unidentified': {
    what: 'There is an apiauth rule for {client}, but the kernel did not identify the calling user: {verb} was refused.',
    meaning: 'Nothing was changed.',
    advice: 'Run it as root on the same machine, or remove the apiauth line.',
  },
  'service-started': { what: '{program} was started as {user} (process {pid}).' },
  'service-ended': { what: '{program} exited after {seconds} s ({how}) and is being restarted.' },
  'service-finished': {
    what: '{program} exited with code 100, which means that it must not be restarted.',
  },
  'service-not-started': { what: '{program} could not be started: {reason}.', meaning: 'The daemon tries again.' },
  'service-too-fast': {
    what: '{program} is respawning too fast: it exited {count} times in a row within 30 s of its start (last exit: {how}).',
    meaning: 'It is not restarted any more.',
    advice: 'Run it by hand as its user to see why it exits. Then run "pairbeat cleanup" to start it again.',
  },
  'service-given-up': {
    what: '{subject} exited too often soon after its start, and is not restarted any more.',
    advice: 'Run it by hand as its user to see why it exits. Then run "pairbeat cleanup" to start it again.',
  },
  'service-failfast': {
    what: '{program}, a failfast program, died ({how}).',
    meaning: 'This machine releases its addresses and reboots now, as the failfast line in ha.cf requires.',
  },
  'service-stopped': { what: '{program} was stopped.' },
  'service-killed': { what: '{program} did not exit within 5 s of SIGTERM and was killed.' },
  'service-stays': {
    what: '{program} does not exit even after SIGKILL.',
    meaning: 'It hangs in the kernel, probably on a disk or a network file system. The daemon does not wait for it.',
  },
  'service-without-groups': {
    what: '{program} runs without the supplementary groups of its user, because they cannot be set on this platform.',
  },
  'services-left-behind': {
    what: '{count} respawn or failfast programs that the previous agent host left running were stopped.',
    meaning: 'They are started again.',
  },
  'reboot-failed': {
    what: 'This machine could not be rebooted: {reason}.',
    meaning: 'A failfast program has died and the resources were released, but the machine keeps running.',
    advice: 'Reboot it by hand.',
  },
  'service-reboot-failed': {
    what: '{subject}, a failfast program, died, and this machine could not be rebooted.',
    meaning: 'Its resources were released.',
    advice: 'Reboot it by hand, or start the program again with "pairbeat cleanup".',
  },
  'watchdog-armed': {
    what: 'The watchdog {device} is armed[: it resets this machine after {seconds} s without a keepalive].',
  },
  'watchdog-no-way-out': {
    what: 'The watchdog {device} cannot be disarmed once it is open (nowayout).',
    meaning: 'When heartbeat is stopped, this machine resets[ {seconds} s later].',
    advice: 'Reboot instead of stopping heartbeat, or load the driver with nowayout=0.',
  },
  'watchdog-goes-on': {
    what: 'heartbeat is exiting, and the watchdog {device} cannot be disarmed (nowayout).',
    meaning: 'This machine resets[ in {seconds} s] unless heartbeat is started again first.',
    advice:
      'To avoid the reset, start heartbeat at once. To be able to stop heartbeat in future, load the driver with nowayout=0.',
  },
  'watchdog-unavailable': {
    what: 'The watchdog {device} cannot be opened: {reason}.',
    meaning: 'This machine is not reset if the daemon hangs. heartbeat runs anyway and tries again every minute.',
    advice:
      'ENOENT means that the driver is not loaded (modprobe softdog; for /dev/pairbeat-watchdog, repeat "pairbeat add witness"). EBUSY means that another program uses the device (systemd with RuntimeWatchdogSec).',
  },
  'watchdog-timeout': {
    what: 'The timeout of the watchdog {device} could not be set to {seconds} s: {reason}.',
    meaning: 'The device keeps its previous timeout.',
  },
  'watchdog-too-short': {
    what: 'The watchdog {device} has a timeout of only {seconds} s, which is too short for keepalives every {keepaliveMs} ms.',
    meaning: 'It would reset a healthy machine, so it is not used.',
    advice: 'Use a shorter keepalive interval, or another watchdog (softdog).',
  },
  'watchdog-write': {
    what: 'Writing to the watchdog {device} failed: {reason}.',
    meaning: 'This machine may be reset soon.',
  },
  'watchdog-condemned': {
    what: 'A resource of this node could not be stopped, so the watchdog {device} is no longer fed.',
    meaning: 'The watchdog resets this machine[ within {seconds} s], so that the resource does not run on both nodes.',
  },
  'watchdog-not-guarding': {
    what: 'The watchdog {subject} does not protect this machine ({reason}).',
    advice:
      'ENOENT means that the driver is not loaded (modprobe softdog; for /dev/pairbeat-watchdog, repeat "pairbeat add witness"). EBUSY means that another program uses the device (systemd with RuntimeWatchdogSec).',
  },
  'watchdog-will-reset': {
    what: 'The watchdog {subject} is about to reset this machine, because a resource could not be stopped or the peer has asked for it.',
  },
} as const satisfies MessageTable;
