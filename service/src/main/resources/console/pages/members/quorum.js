/**
 * How many members may fail. Pure.
 *
 * A change needs the majority of the members that vote; learners do not.
 */

/**
 * @param {{learner: boolean, state: any|null}[]} members `state` is null if one does not respond
 * @returns {{voters: number, majority: number, mayFail: number}} `mayFail` is how many more may fail
 *   from now on; it is negative if there is no majority
 */
export function quorum(members) {
  const voters = members.filter(member => !member.learner);
  const responding = voters.filter(member => member.state).length;
  const majority = Math.floor(voters.length / 2) + 1;
  return {voters: voters.length, majority, mayFail: responding - majority};
}

/** The members as they are when a new one has started. */
export const withAdded = (members, learner) => [...members, {learner, state: {}}];

export const withoutMember = (members, id) => members.filter(member => member.id !== id);

export const withPromoted = (members, id) =>
  members.map(member => (member.id === id ? {...member, learner: false} : member));
