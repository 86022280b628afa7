/** Differences and digests as the commands of Pacemaker 2.1.5 printed them for these documents. */
import { expect, it } from 'vitest';
import { type MutableElement, toMutableTree } from '../../../../../src/admin/cib-session.ts';
import { applyCheckedPatch, diskDigest, wireDigest } from '../../../../../src/cli/pacemaker/commands/cib-patch.ts';
import { readXml } from '../../../../../src/core/cib/xml/read.ts';
import { writeXml } from '../../../../../src/core/cib/xml/write.ts';

const dummy = (id: string, inner = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"${inner === '' ? '/>' : `>${inner}</primitive>`}`;
const role = (value: string): string =>
  `<meta_attributes id="am"><nvpair id="x" name="target-role" value="${value}"/></meta_attributes>`;
const document = (epoch: number, updates: number, resources: string): string =>
  `<cib admin_epoch="0" epoch="${epoch}" num_updates="${updates}" validate-with="pacemaker-3.9" crm_feature_set="3.16.1"><configuration><crm_config/><nodes/><resources>${resources}</resources><constraints/></configuration><status/></cib>`;
const before = document(4, 2, dummy('a', role('Stopped')) + dummy('b'));
const patch = `<diff format="2"><version><source admin_epoch="0" epoch="4" num_updates="2"/><target admin_epoch="0" epoch="5" num_updates="0"/></version>
  <change operation="create" path="/cib/configuration/resources" position="0">${dummy('c')}</change>
  <change operation="move" path="/cib/configuration/resources/primitive[@id=&apos;b&apos;]" position="1"/>
  <change operation="modify" path="/cib/configuration/resources/primitive[@id=&apos;a&apos;]/meta_attributes[@id=&apos;am&apos;]/nvpair[@id=&apos;x&apos;]">
    <change-list><change-attr name="value" operation="set" value="Started"/></change-list>
    <change-result><nvpair id="x" name="target-role" value="Started"/></change-result></change></diff>`;

function treeOf(text: string): MutableElement {
  const read = readXml(text);
  if (!read.ok) throw new Error(read.problem.code);
  return toMutableTree(read.value.root);
}

it('creates, moves and modifies', () => {
  const root = treeOf(before);
  expect(applyCheckedPatch(root, treeOf(patch), 'all')).toBeUndefined();
  expect(writeXml(root)).toBe(writeXml(treeOf(document(4, 2, dummy('c') + dummy('b') + dummy('a', role('Started'))))));
});

it('refuses what was made from another version, or does not fit', () => {
  expect(applyCheckedPatch(treeOf(before.replace('epoch="4"', 'epoch="6"')), treeOf(patch), 'all')).toMatchObject({
    code: 103,
  });
  expect(applyCheckedPatch(treeOf(before.replaceAll('id="b"', 'id="d"')), treeOf(patch), 'all')).toMatchObject({
    code: 1,
  });
});

it('has the digests of Pacemaker', () => {
  const written = ' cib-last-written="now" update-origin="n" update-client="c" update-user="u"';
  expect(diskDigest(treeOf(before))).toBe('96d703230e99f97b30cf3f84c69ee45b');
  expect(wireDigest(treeOf(before))).toBe('8158e1b16d8d65c255c3238d7bb530d1');
  expect(wireDigest(treeOf(before.replace('<cib', `<cib${written}`)))).toBe('8158e1b16d8d65c255c3238d7bb530d1');
  expect(wireDigest(treeOf('<a x="1" b="2"><c/></a>'))).toBe('6ea62f12644739528cf674a293c96613');
});
