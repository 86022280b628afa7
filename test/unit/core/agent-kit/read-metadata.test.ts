/** Every user of agent metadata understands the same spellings. */
import { describe, expect, it } from 'vitest';
import { manualOf } from '../../../../src/cli/crm/levels/agent-manual.ts';
import { parseMetaData } from '../../../../src/core/agent-kit/meta-data.ts';
import { readMetadata } from '../../../../src/core/agent-kit/read-metadata.ts';
import { parseAgentMetadata } from '../../../../src/io/agents/agent-metadata.ts';
import { capabilitiesIn } from '../../../../src/io/fencing/fence-agent.ts';

const usual = `<?xml version="1.0"?><resource-agent name="fence_x"><longdesc>ABOUT</longdesc><parameters>
<parameter name="port" required="1"></parameter>
<parameter name="method"><shortdesc>How</shortdesc><content type="select" default="cycle"/></parameter>
</parameters><actions><action name="on" automatic="1"/><action name="off"/></actions></resource-agent>`;
const plug = '<parameter name="plug"></parameter><action name="status"/>';

describe.each([
  ['double quotes', usual],
  ['single quotes', usual.replaceAll('"', "'")],
  ['spaces around =', usual.replaceAll('=', '\n = ')],
  ['a comment', usual.replace('<parameters>', `<parameters><!-- ${plug} -->`)],
  ['CDATA', usual.replace('ABOUT', `<![CDATA[<!-- ${plug}]]>`)],
  ['markup in a description', usual.replace('ABOUT', `1 < 2, <user's name> ${plug}`)],
  ['an open description', usual.replace('</longdesc>', '')],
  ['open parameters', usual.replaceAll('</parameter>', '')],
  ['an empty element', usual.replace('"1"></parameter>', '"1"/>')],
  ['> in a value', usual.replaceAll(' name=', ' prompt="a>" name=')],
  ['a similar attribute', usual.replace('name="port"', 'old-name="plug" name="port" new-name="plug"')],
  ['character references', usual.replace('port', '&#112;&#x6f;rt')],
  ['words as flags', usual.replaceAll('"1"', '"true"')],
])('metadata with %s', (_, xml) => {
  it('tells how to fence', () => {
    expect(capabilitiesIn(xml)).toEqual({
      actions: new Set(['on', 'off']),
      plug: 'port',
      method: 'cycle',
      fabric: true,
    });
  });

  it('has the same parameters and actions for validation, crm ra and pairbeat ra', () => {
    for (const read of [parseAgentMetadata(xml), manualOf(xml, 'x').data, parseMetaData(xml)])
      expect(read).toMatchObject({
        parameters: [
          { name: 'port', required: true },
          { name: 'method', required: false },
        ],
        actions: [{ name: 'on' }, { name: 'off' }],
      });
  });
});

it('keeps a placeholder in a description', () => {
  expect(readMetadata(usual.replace('ABOUT', 'Give <host> &amp; port')).longdesc).toBe('Give <host> & port');
});

it.each(['<!--', '<![CDATA[', '<action a="', '<longdesc>', 'a', ' '])('ends on a megabyte of "%s"', (part) => {
  expect(readMetadata(`<action ${part.repeat(1e6 / part.length)}>`).actions).toEqual([]);
});
