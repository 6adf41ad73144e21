import {get} from '../../api/client.js';
import {session} from '../../api/session.js';
import {entered} from '../../api/tenant.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';

/** Users and roles as the pages need them. */

const PAGE_SIZE = 50;

/** The most that one request returns. */
export const LIMIT_MAX = 1000;

/**
 * The path of a user or role, or of something below it. Browsers remove the names . and .. from paths,
 * so these are in a parameter.
 *
 * @param {'users'|'roles'} kind
 */
export const pathOf = (kind, name, below = '') => (/^\.\.?$/.test(name)
  ? `api/v1/${kind}/-${below}?name=${name}` : `api/v1/${kind}/${encodeURIComponent(name)}${below}`);

/** Whether the page acts as this user, who may be the last one able to sign in with the role root. */
export const isSelf = name => name === session.user && !entered;

/** Permissions with their keys as bytes. */
const readable = ({name, roles, permissions}) => ({
  name, roles, permissions: permissions?.map(permission => (
    {type: permission.type, key: fromEntry(permission), end: fromEntry(permission, 'end')})),
});

/** One user with its roles, or one role with its permissions; null if there is none. */
export async function load(kind, name, signal) {
  try {
    return readable((await get(pathOf(kind, name), {}, {signal})).data);
  } catch (problem) {
    if (problem.status === 404) return null;
    throw problem;
  }
}

/**
 * Users or roles in the order of their names. Those who may not see them all get their own.
 *
 * @param {'users'|'roles'} kind
 * @param {{from?: string, contains?: string, role?: string, limit?: number}} choice
 * @returns {Promise<{items: any[], next?: string}>}
 */
export async function list(kind, {from, contains, role, limit = PAGE_SIZE}, signal) {
  if (!session.all) {
    const own = kind === 'users' ? [session.user] : session.roles;
    const found = await Promise.all(own.map(name => load(kind, name, signal)));
    return {items: found.filter(Boolean)};
  }
  const {data} = await get(`api/v1/${kind}`, {continue: from, contains, role, limit}, {signal});
  return {items: data.items.map(readable), next: data.continue};
}

/** The roles of one user with their permissions, or null if there is no such user. */
export async function loadRights(name, signal) {
  const user = await load('users', name, signal);
  // The role root need not exist.
  return user && Promise.all(user.roles.map(
    async role => (await load('roles', role, signal)) ?? {name: role, permissions: []}));
}

/** The keys of a permission as a request names them: one, or a range. */
export const rangeFields = ({key, end}) => (end.length > 0 ? {start: key, end} : {key});

/** The same in the body of a request. */
export const rangeBody = range =>
  Object.assign({}, ...Object.entries(rangeFields(range)).map(([name, bytes]) => toEntry(bytes, name)));
