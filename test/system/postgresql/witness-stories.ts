/** A pair that has a witness instead of a fence device. */
import type { Story } from './story.ts';

export const witnessStories: readonly Story[] = [
  ...(['primary', 'replica'] as const).map(
    (role): Story => ({
      name: `witness: the ${role} loses power`,
      hasWitness: true,
      async play(database, roles) {
        await database.survivesLossOf(roles[role]);
        await roles[role].powerOn();
      },
    }),
  ),
  {
    name: 'witness: the nodes lose contact while the clients reach both',
    hasWitness: true,
    async play(database) {
      await database.site.network.block();
      await database.serves();
      await database.site.network.unblock();
      await database.site.both((host) => host.powerOn());
    },
  },
  {
    name: 'witness: the primary reaches only its clients',
    hasWitness: true,
    async play(database, { primary, replica }) {
      await database.witness?.cutFrom(primary);
      await database.site.network.block();
      await database.serves(replica);
      await database.witness?.reconnect();
      await database.site.network.unblock();
      await primary.powerOn();
    },
  },
];
