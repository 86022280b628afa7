/**
 * The entry type of `NodeState.formerGroups`, the table of group names that the configuration no longer uses.
 * former-names.ts maintains the table, and only the files of this folder read it.
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode.
 */

export interface FormerGroup {
  /** The name that the group had. */
  readonly key: string;
  /**
   * The IDs of the resources that it consisted of (`resourceId` in resource-lists.ts). An ID is a hash of the
   * definition without the name, so it shows which group has the same resource now.
   */
  readonly ids: readonly string[];
  /**
   * In crm mode, the name that the same resource has in the current configuration. It is absent if the resource was
   * removed.
   */
  readonly name?: string;
}
