/**
 * Message texts for reading and validating the CIB, the XML configuration of crm mode. The findings of
 * `src/core/cib/validation` use these codes; line and column appear when the CIB was read from text. `catalogue.ts`
 * fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const cibMessages: MessageTable = {
  'cib-file-unreadable': {
    what: 'The cluster configuration in {path} cannot be read: {error}.',
    advice: 'Check that the file exists and that you may read it, or name another file.',
  },
  'cib-file-missing': {
    what: 'The file {path} does not exist.',
    advice:
      'Correct CIB_file, or unset it to use the live cluster. "crm -c {path} configure" creates a new configuration in that file.',
  },
  'cib-file-changed': {
    what: '{path} was changed by another program after it was read, so it was not overwritten.',
    advice: 'Repeat the command: it then applies your change to the current file.',
  },
  'cib-xml-malformed': {
    what: 'The cluster configuration is not well-formed XML: line {line}, column {column}: {fault}.',
    meaning: 'The configuration was not loaded.',
    advice: 'Correct the XML at that position and try again.',
  },
  'cib-illegal-character': {
    what: 'The {attribute} of {element} contains the character {character}, which XML cannot hold.',
    meaning: 'Nothing was changed.',
    advice: 'Remove the character. It is invisible, so it may be easier to type the text again.',
  },
  'cib-xml-too-large': {
    what: 'The cluster configuration has {characters} characters, and the limit is {limit}.',
    meaning: 'The configuration was not loaded.',
    advice: 'This is far larger than the CIB of a two-node cluster. Check that you gave the right file.',
  },
  'cib-over-limit': {
    what: 'The cluster configuration exceeds[, in {id},] the limit of {limit} {measure}.',
    meaning:
      'New input beyond the limit is refused. A configuration that the cluster already has stays in use, and can be repaired.',
    advice:
      'Shorten or simplify that part. Put a long value into a file, and give the agent its path. The page "Limits and robustness" of the manual says how each limit is counted.',
    values: {
      measure: {
        nesting: 'levels of nesting, because its references (id-ref) form a cycle or a long chain',
        instances: 'instances of resources and fence devices, as clone-max gives them',
        copies: 'clone instances beyond one for each node, as clone-max gives them',
        elements: 'elements, once its references, templates, clones, tags, sets and patterns are expanded',
        added: 'elements that one commit of this user may add',
        pattern: 'parts of a pattern, or has a back-reference or look-around in a complex pattern',
        id: 'characters in an ID',
        value: 'bytes for one value with its name',
        environment: 'bytes for the parameters and meta attributes of one agent',
        settings: 'characters for the parameters of all resources and the dependencies between them',
        total: 'bytes for the parameters and meta attributes of all agents together',
      },
    },
  },
  'cib-not-a-cib': {
    what: 'The root element of the file is <{found}>, but a cluster configuration has <cib> or <configuration>.',
    meaning: 'The configuration was not loaded.',
    advice: 'Check that you gave the right file.',
  },
  'cib-attribute-unknown': {
    what: '[Line {line}, column {column}: ]{element} has the unknown attribute {attribute}[ (did you mean {nearest}?)].',
    meaning: 'The attribute is kept and ignored. Pacemaker would refuse the configuration.',
    advice: 'Correct the name or remove the attribute.',
  },
  'cib-attribute-misplaced': {
    what: '[Line {line}, column {column}: ]{element} has {attribute}, which cannot be combined with {where}.',
    meaning: 'Pacemaker would refuse the configuration.',
    advice: 'Remove one of the two.',
  },
  'cib-attribute-alone': {
    what: '[Line {line}, column {column}: ]{element} has {attribute}, which requires {without}.',
    meaning: 'Pacemaker would refuse the configuration.',
    advice: 'Add the missing attribute, or remove {attribute}.',
  },
  'cib-attribute-missing': {
    what: '[Line {line}, column {column}: ]{element} lacks {attribute}[, which {where} requires].',
    meaning: 'The element cannot be used without it. Pacemaker would refuse the configuration.',
    advice: 'Add the attribute.',
  },
  'cib-value-invalid': {
    what: '[Line {line}, column {column}: ]{attribute}="{value}" of {element} is not {expected}[ (did you mean {nearest}?)].',
    meaning: 'Pacemaker would refuse the configuration.',
    advice: 'Correct the value.',
  },
  'cib-alternative-missing': {
    what: '[Line {line}, column {column}: ]{element} needs one of these: {wanted}.',
    meaning: 'The element cannot be used without one. Pacemaker would refuse the configuration.',
    advice: 'Add one of them.',
  },
  'cib-alternatives-mixed': {
    what: '[Line {line}, column {column}: ]{element} has {found}, but only one of these is allowed: {wanted}.',
    meaning: 'The element is ambiguous. Pacemaker would refuse the configuration.',
    advice: 'Keep only one of them.',
  },
  'cib-element-unknown': {
    what: '[Line {line}, column {column}: ]{element} is not a known element in <{parent}>[ (did you mean <{nearest}>?)].',
    meaning: 'The element is kept and ignored. Pacemaker would refuse the configuration; it expects {expected} there.',
    advice: 'Correct the name or remove the element.',
  },
  'cib-element-out-of-place': {
    what: '[Line {line}, column {column}: ]{element} is not allowed in <{parent}>.',
    meaning: 'The element is kept and ignored. Pacemaker would refuse the configuration; it expects {expected} there.',
    advice: 'Move the element to its proper place, or remove it.',
  },
  'cib-element-misplaced': {
    what: '[Line {line}, column {column}: ]{element} cannot be combined with {where}.',
    meaning: 'Pacemaker would refuse the configuration.',
    advice: 'Remove one of the two.',
  },
  'cib-element-missing': {
    what: '[Line {line}, column {column}: ]{element} lacks {wanted}[, which {where} requires].',
    meaning: 'The element cannot be used without it. Pacemaker would refuse the configuration.',
    advice: 'Add the missing element.',
  },
  'cib-element-repeated': {
    what: '[Line {line}, column {column}: ]{element} occurs twice, but <{parent}> can have only one.',
    meaning: 'Only the first is read. Pacemaker would refuse the configuration.',
    advice: 'Merge the two elements, or remove one.',
  },
  'cib-id-repeated': {
    what: '[Line {line}, column {column}: ]The id {repeated} of {element} is already used by {other}[ in line {otherLine}].',
    meaning: 'References to this id are ambiguous. Pacemaker would refuse the configuration.',
    advice: 'Give one of them another id.',
  },
  'cib-reference-missing': {
    what: '[Line {line}, column {column}: ]{attribute}="{target}" of {element} must name {wanted}, but none has that id[ (did you mean {nearest}?)].',
    meaning: 'The reference has no effect.',
    advice: 'Correct the id. If the object was deleted, remove the reference.',
  },
  'cib-reference-to-other': {
    what: '[Line {line}, column {column}: ]{attribute}="{target}" of {element} must name {wanted}, but it names {found}.',
    meaning: 'The reference has no effect.',
    advice: 'Correct the id.',
  },
  'cib-node-unknown': {
    what: '[Line {line}, column {column}: ]{element} names the unknown node {node}; the nodes are {nodes}[ (did you mean {nearest}?)].',
    meaning: 'The element has no effect while there is no such node.',
    advice: 'Correct the name.',
  },
  'cib-device-unknown': {
    what: '[Line {line}, column {column}: ]{element} names the fence device {device}, which is not configured[ (did you mean {nearest}?)].',
    meaning: 'Fencing at this level would fail.',
    advice: 'Correct the id or configure the device.',
  },
  'cib-option-unknown': {
    what: '[Line {line}, column {column}: ]{option}[ of {owner}] is not a known option[ (did you mean {nearest}?)].',
    meaning: 'The option is kept and has no effect.',
    advice: 'See docs/reference/cluster-options.md.',
  },
  'cib-option-gone': {
    what: '[Line {line}, column {column}: ]{option}[ of {owner}] is an obsolete option.',
    meaning: '{meaning}',
    advice: 'Remove the option.',
  },
  'cib-option-unsupported': {
    what: '[Line {line}, column {column}: ]{option}={value}[ of {owner}] is not supported.',
    meaning: '{consequence}',
    advice: 'Remove the option.',
  },
  'cib-acls-read-only': {
    what: '[Line {line}, column {column}: ]enable-acl={value} makes all users but root read-only.',
    meaning:
      'Pairbeat does not evaluate ACLs. Members of haclient can change nothing, and can read everything but secrets, whatever the lists say.',
    advice: 'Use sudo for changes, and remove users who must not read the configuration from haclient.',
  },
  'cib-acls-ignored': {
    what: '[Line {line}, column {column}: ]The ACLs have no effect.',
    meaning: 'Every member of haclient can start, stop and move resources, whatever the lists say.',
    advice: 'Set enable-acl=true to make all users but root read-only, or remove the ACLs.',
  },
  'cib-option-value': {
    what: '[Line {line}, column {column}: ]{option}[ of {owner}] is set to "{value}", which is not {expected}[ (did you mean {nearest}?)].',
    meaning: 'The option is treated as not set[, so the default {default} applies].',
    advice: 'Correct the value.',
  },
  'cib-date-unreadable': {
    what: '[Line {line}, column {column}: ]"{value}" in {owner} is not a date such as 2030-12-31 or "2030-12-31 18:00".',
    meaning: 'The rule treats the date as not set.',
    advice: 'Write the date as in ISO 8601.',
  },
  'cib-date-range-unreadable': {
    what: '[Line {line}, column {column}: ]{part}="{value}" in {owner} is not a number or a range such as 1-5.',
    meaning: 'It matches at all times.',
    advice: 'Use whole numbers. Monday is weekday 1, and hours=9-16 lasts from 09:00 to 16:59.',
  },
  'cib-date-range-reversed': {
    what: '[Line {line}, column {column}: ]{part}="{value}" in {owner} never matches.',
    meaning: 'A range does not wrap around.',
    advice: 'Join two ranges with "or", as in "date spec hours=22-23 or date spec hours=0-6".',
  },
  'cib-role-unknown': {
    what: '[Line {line}, column {column}: ]{element} has the role {role}, which is not {expected}[ (did you mean {nearest}?)].',
    meaning: 'The element has no effect with that role.',
    advice: 'Correct the role.',
  },
  'cib-operation-repeated': {
    what: '[Line {line}, column {column}: ]{resource} has the operation {operation} with interval {interval} twice.',
    meaning: 'The two operations cannot be distinguished, so at most one of them runs.',
    advice: 'Give them different intervals (one second is enough), or remove one.',
  },
  'cib-constraint-with-itself': {
    what: '[Line {line}, column {column}: ]{element} names {resource} on both sides.',
    meaning: 'The constraint has no effect.',
    advice: 'Correct one of the two ids.',
  },
  'cib-bundle-not-run': {
    what: '[Line {line}, column {column}: ]{element} is a container bundle, which Pairbeat does not support.',
    meaning: 'The bundle stays in the configuration and is not started.',
    advice: 'Configure the service in it as a primitive, or use Pacemaker.',
  },
  'cib-secret-in-file': {
    what: '[Line {line}, column {column}: ]The parameter {parameter} of {resource} refers to a secret file of Pacemaker, which Pairbeat does not read.',
    meaning: 'The agent receives "lrm://" instead of the secret. A fence device with such a parameter is not used.',
    advice: 'Import the value with "crm resource secret {resource} unstash {parameter}", or set it again.',
  },
  'cib-too-many-findings': {
    what: 'There are more than {limit} findings; the others are not shown.',
    advice: 'Fix these first, then check again.',
  },
};
