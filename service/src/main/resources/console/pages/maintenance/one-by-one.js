/** The order in which members do work that slows them down: the leader comes last. Pure. */
export const leaderLast = members => [
  ...members.filter(member => member.state?.role !== 'leader'),
  ...members.filter(member => member.state?.role === 'leader'),
];

/**
 * Does something with one member after the other, and stops at the first failure.
 *
 * @param {{id: string}[]} members
 * @param {(member: any) => Promise<any>} work
 * @param {(id: string, step: 'running'|'done'|'failed') => void} onStep
 */
export async function oneByOne(members, work, onStep) {
  for (const member of leaderLast(members)) {
    onStep(member.id, 'running');
    try {
      await work(member);
    } catch (problem) {
      onStep(member.id, 'failed');
      throw problem;
    }
    onStep(member.id, 'done');
  }
}
