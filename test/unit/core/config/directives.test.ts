/** Tests that the parser, the JSON schema and the reference pages agree with the directive table. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, test } from 'vitest';
import { parametersSchema } from '../../../../src/core/config/directives/json-schema.ts';
import { directives, isScalar } from '../../../../src/core/config/directives.ts';
import { differencesReference, differingCodes } from '../../../../src/core/config/messages/differences-page.ts';
import { effectiveValuesText } from '../../../../src/core/config/messages/effective-values.ts';
import { findingCodes, findingText } from '../../../../src/core/config/messages/finding-texts.ts';
import {
  findingsReference,
  haCfReference,
  pairbeatConfReference,
} from '../../../../src/core/config/messages/reference-pages.ts';
import { expectGolden } from '../../../support/golden.ts';
import { baseHaCf, parse, parseAdded } from './parsing.ts';

/** Every directive of ha.cf that Heartbeat documents, whether or not Pairbeat implements it. */
const documented =
  'node keepalive deadtime warntime initdead deadping udpport baud serial bcast mcast mcast6 ucast ucast6 tipc rds hbaping openais ping ping6 ping_group auto_failback nice_failback stonith stonith_host watchdog respawn failfast apiauth hopfudge hbgenmethod uuidfrom realtime rtprio debug debugfile logfile logfacility use_logd conn_logd_time syslogmsgfmt log_badpack use_apphbd coredumps coreroot compression compression_threshold traditional_compression msgfmt max_rexmit_delay autojoin cluster quorum_server env memreserve crm pacemaker crm_daemon_dir crmd_spawns_pengine record_config_changes record_pengine_inputs enable_config_writes normalpoll udp'.split(
    ' ',
  );

describe('the directive table', () => {
  test('lists every directive of Heartbeat 3.0.6 once', () => {
    const names = directives.filter((directive) => directive.file === 'ha.cf').map((directive) => directive.name);
    expect([...names].sort()).toEqual([...documented].sort());
    expect(new Set(names).size).toBe(names.length);
  });

  test('gives a reason for every directive that is not active', () => {
    for (const directive of directives) {
      expect(directive.reason === undefined, directive.name).toBe(directive.status === 'active');
    }
  });

  test('has defaults that give the same result as an absent line', () => {
    const before = parse({ pairbeatConf: '' }).configuration;
    for (const directive of directives) {
      const value = directive.default;
      if (value === undefined || !isScalar(directive) || /\s/.test(value) || directive.file !== 'pairbeat.conf')
        continue;
      const after = parse({ pairbeatConf: `${directive.name} ${value}\n` }).configuration;
      expect(after?.tuning, directive.name).toEqual(before?.tuning);
    }
    for (const line of ['hopfudge 1', 'max_rexmit_delay 250', 'msgfmt classic', 'rtprio 1', 'realtime on', 'debug 0']) {
      const { parameters: _after, ...after } = parseAdded(`${line}\n`).configuration!;
      const { parameters: _before, ...plain } = parse().configuration!;
      expect(after, line).toEqual(plain);
      const [name, value] = line.split(' ');
      expect(directives.find((directive) => directive.name === name)?.default).toBe(value);
    }
  });

  test("has a JSON schema that accepts the parser's output and rejects unknown directives", () => {
    const validate = new Ajv2020().compile(parametersSchema());
    expect(validate(parse().configuration?.parameters), JSON.stringify(validate.errors)).toBe(true);
    expect(validate({ ...parse().configuration?.parameters, keepalive: '1s' })).toBe(false);
    expect(validate({ nonsense: '1' })).toBe(false);
  });
});

describe('the texts generated from the tables', () => {
  test('are complete for every finding', () => {
    const fields = new Proxy({}, { get: (_target, name) => (typeof name === 'string' ? name : undefined) });
    for (const code of findingCodes) {
      const text = findingText(code);
      expect(text.problem(fields).length, code).toBeGreaterThan(10);
      expect(text.problem(fields) + (text.advice?.(fields) ?? ''), code).not.toMatch(/undefined|\[object/);
    }
  });

  test('are all in the reference pages', () => {
    const findings = findingsReference();
    expect(findingCodes.filter((code) => !findings.includes(`| \`${code}\``))).toEqual([]);
    const differences = differencesReference();
    expect(differingCodes().filter((code) => !differences.includes(`\`${code}\``))).toEqual([]);
    const pages = { 'ha.cf': haCfReference(), 'pairbeat.conf': pairbeatConfReference() };
    const isListed = ({ file, name }: (typeof directives)[number]): boolean =>
      new RegExp(`(^### |\`)${name}\\b`, 'm').test(pages[file]);
    expect(directives.filter((directive) => !isListed(directive)).map(({ name }) => name)).toEqual([]);
  });

  test('heartbeat -v', () => {
    expectGolden('test/unit/core/config/golden/effective-values.txt', effectiveValuesText(parse().configuration!));
  });

  test('include an output of heartbeat -v that loads as the same configuration', () => {
    const before = parseAdded(
      'respawn root /bin/true a\napiauth x uid=root,0 gid=haclient\nwatchdog /dev/null\nenv A=1\nmcast eth1 225.0.0.1 694 1 1\nkeepalive 500ms\nudpport 701\nbcast eth1\nping 10.0.0.250\nping6 fd00::1\nping_group g 10.0.0.251 10.0.0.252\n',
    ).configuration!;
    const text = effectiveValuesText(before).split('# pairbeat.conf');
    const after = parse({ haCf: text[0]!, pairbeatConf: text[1]! });
    expect(after.findings.filter((finding) => finding.severity === 'error')).toEqual([]);
    expect(after.configuration?.digest).toBe(before.digest);
    expect(after.configuration?.links).toEqual(before.links);
    const { respawnPrograms, clients, watchdog, pingNodes, tuning } = before;
    expect(after.configuration).toMatchObject({ respawnPrograms, clients, watchdog, pingNodes, tuning });
    expect(pingNodes.length).toBe(3);
    expect(respawnPrograms.length).toBe(1);
    expect(baseHaCf).toContain('ucast eth0 192.168.1.8');
  });
});
