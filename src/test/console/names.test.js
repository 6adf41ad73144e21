// Users, roles and members choose their names. None of them may change how a page looks.
import assert from 'node:assert/strict';
import {answer, envelope, openConsole, test} from './harness.js';

const NAME = 'a\u202eb\u009b\u001b[31m\nc ';
const SHOWN = String.raw`a\u{202e}b\u{9b}\x1b[31m\x0ac·`;

/** Fails unless the page shows the name escaped, and has it nowhere as it is. */
async function checkEscaped(page, within = 'main') {
  await page.locator(within).getByText(SHOWN).first().waitFor({state: 'attached'});
  const texts = await page.evaluate(() => [document.title, document.body.textContent,
    ...Array.from(document.querySelectorAll('[title], [aria-label], option'),
      element => `${element.title} ${element.ariaLabel} ${element.label}`)]);
  assert.deepEqual(texts.filter(text => /\u202e|\u009b/.test(text)), []);
}

async function checkDialog(page, button) {
  await page.getByRole('button', {name: button, exact: true}).first().click();
  await checkEscaped(page, 'dialog');
  await page.keyboard.press('Escape');
}

test('names of users and roles are escaped like keys', async t => {
  const {page, store, open} = await openConsole(t);
  const part = encodeURIComponent(NAME);
  await store.post('/api/v1/users', {name: NAME, password: 'pw'});
  await store.post('/api/v1/roles', {name: NAME});
  t.after(() => Promise.all(['users', 'roles'].map(kind => fetch(`${store.url}/api/v1/${kind}/${part}`, {method: 'DELETE'}))));
  await open('access', null, `?user=${part}`);
  await checkDialog(page, 'Grant a role');
  await store.post(`/api/v1/users/${part}/roles`, {role: NAME});
  await open('access');
  await page.getByRole('table', {name: 'Roles'}).waitFor();
  await checkEscaped(page);
  await page.getByRole('table', {name: 'Users'}).getByRole('link', {name: SHOWN}).first().click();
  for (const button of ['Change password', 'Delete user', 'Revoke']) await checkDialog(page, button);
  await page.getByRole('table', {name: 'Roles'}).getByRole('link', {name: SHOWN}).click();
  await page.locator('.role-links').waitFor();
  await checkDialog(page, 'Delete role');
});

test('names of members and clients are escaped like keys', async t => {
  const {page, store, open, turnTo} = await openConsole(t);
  const status = await store.status();
  const [own] = status.cluster.members;
  Object.assign(own, {name: NAME, clientUrls: [`http://${NAME}`]});
  status.cluster.members.push({...own, id: '2', state: null}, {...own, id: '3', state: {...own.state, role: 'follower'}});
  const load = {requests: 1, writes: 1, bytes: 1, events: 0};
  const event = kind => ({
    time: '2026-01-01T00:00:00Z', kind, level: 'info', message: `${NAME} was added`, facts: {member: NAME}, seenBy: [NAME],
  });
  await answer(page, /\/api\/v1\/status/, 200, envelope(status));
  await answer(page, /\/recent\/events/, 200,
    envelope({items: ['member-missing', 'member-changed'].map(event), missing: [NAME]}));
  await answer(page, /\/api\/v1\/top\?/, 200, envelope({
    total: load, members: [{id: '2', name: NAME, state: 'unreachable'}],
    clients: [{user: NAME, address: '127.0.0.1', load}], connections: [], prefixes: [], keys: [],
  }));
  await open('overview');
  await page.locator('.timeline').waitFor();
  await checkEscaped(page);
  await turnTo('members');
  for (const button of ['Make leader', 'Remove']) await checkDialog(page, button);
  await turnTo('maintenance');
  await checkDialog(page, 'Defragment');
  await open('top', null, `?client=${encodeURIComponent(NAME)}`);
  await checkEscaped(page, '.shares');
});

test('a difference shows the characters of a value that nobody sees', async t => {
  const {page, store, open} = await openConsole(t);
  await store.put('/unseen', 'admin = \u202eeslaf\n');
  await open('key', '/unseen', '?tab=history');
  assert.match(await page.locator('.diff .added').innerText(), /admin = \\u\{202e\}eslaf/);
});
