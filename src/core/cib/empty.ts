/**
 * The XML text of an empty CIB: the mandatory sections, with version 0.0.0.
 *
 * A CIB file that does not exist yet, and a cluster without a configuration, are read as this text, so the first commit
 * needs no special case.
 */
export const emptyCibText =
  '<cib admin_epoch="0" epoch="0" num_updates="0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>\n';
