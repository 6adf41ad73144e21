import assert from 'node:assert/strict';
import {checkAccessibility, openConsole, test} from './harness.js';
import {until} from './members.js';

const timeOf = async (store, revision) =>
  (await (await fetch(`${store.url}/api/v1/time?revision=${revision}`)).json()).data.time;

/** Writes two keys, deletes them in a later second, and returns the revision of the first deletion. */
async function deleteFolder(store, folder) {
  await store.put(`${folder}a`, '1');
  const written = await store.put(`${folder}b`, '2');
  const time = await timeOf(store, written);
  await until('that second is over', () => Date.now() > Date.parse(time) + 1100);
  await store.del(`${folder}a`);
  await store.del(`${folder}b`);
  return written + 1;
}

const values = (store, folder) => Promise.all(['a', 'b'].map(name => store.get(folder + name)));

test('a change has an undo, for its series of deletions, its key or its folder', async t => {
  const {page, store, open} = await openConsole(t);
  const revision = await deleteFolder(store, '/undo/');
  await open('changes', null, `?from=${revision}`);
  const row = page.locator('.change', {hasText: '/undo/a'});
  await row.locator('.time', {hasText: /^\d\d:\d\d:\d\d$/}).waitFor();
  await row.click();
  await page.getByRole('button', {name: 'Undo', exact: true}).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('2 keys change.').waitFor();
  await dialog.getByLabel('Only this key').check();
  await dialog.getByRole('button', {name: 'Put back 1 key'}).waitFor();
  await dialog.getByLabel('All changes since then').check();
  await dialog.getByText('2 keys change.').waitFor();
  await checkAccessibility(page);
  await dialog.getByRole('button', {name: 'Put back 2 keys'}).click();
  await dialog.waitFor({state: 'detached'});
  assert.deepEqual(await values(store, '/undo/'), ['1', '2']);
});

test('the time of a deletion leads to the moment before it, and none to before the first write', async t => {
  const {page, store, open} = await openConsole(t);
  const time = await timeOf(store, await deleteFolder(store, '/typed/'));
  await open('keys', '/typed/');
  await page.getByRole('button', {name: 'Put back to a time'}).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Revision or time').fill('30 days ago');
  await dialog.getByText(/before the first write|has been compacted/).waitFor();
  await dialog.getByLabel('Revision or time').fill(await page.evaluate(at => new Date(at).toLocaleTimeString('en-US'), time));
  await dialog.getByRole('button', {name: 'Go back to before the deletion'}).click();
  await dialog.getByRole('button', {name: 'Put back 2 keys'}).click();
  await dialog.waitFor({state: 'detached'});
  assert.deepEqual(await values(store, '/typed/'), ['1', '2']);
});

async function openUndo({page, open}, revision, key) {
  await open('changes', null, `?from=${revision}`);
  await page.locator('.change', {hasText: key}).click();
  await page.getByRole('button', {name: 'Undo', exact: true}).click();
  return page.getByRole('dialog');
}

test('one click undoes one whole deletion, and no later change', async t => {
  const {page, store, open} = await openConsole(t);
  const keys = ['/whole/a', '/whole/b', '/whole/deep/c'];
  await store.putAll(keys, 'old');
  const revision = await store.put('/whole/b2', 'old') + 1;
  await store.post('/api/v1/batch', {operations: keys.map(key => ({op: 'delete', key}))});
  await store.del('/whole/b2');
  await store.putAll(['/whole/b', '/whole/b3'], 'new');
  const dialog = await openUndo({page, open}, revision, '/whole/deep/c');
  await dialog.getByText('1 key is left out').waitFor();
  await checkAccessibility(page);
  await dialog.getByRole('button', {name: 'Put back 2 keys'}).click();
  await dialog.waitFor({state: 'detached'});
  assert.deepEqual(await Promise.all([...keys, '/whole/b2', '/whole/b3'].map(key => store.get(key))), ['old', 'new', 'old', null, 'new']);
});

test('a conflict with Kubernetes needs an override, and an object that does not stay is named', async t => {
  const {page, store, open} = await openConsole(t);
  const service = uid => JSON.stringify({apiVersion: 'v1', metadata: {uid}, spec: {ports: [{nodePort: 30080}]}});
  const key = '/undone/services/specs/shop/web';
  const revision = await store.put(key, service('a')) + 1;
  await store.del(key);
  await store.put('/undone/services/specs/other/web', service('b'));
  const dialog = await openUndo({page, open}, revision, key);
  await dialog.getByText('other/web has its node port 30080').waitFor();
  assert.ok(await dialog.getByRole('button', {name: 'Put back'}).isDisabled());
  await dialog.getByLabel('Put services back').check();
  await dialog.getByText('counts a restored node port as free').waitFor();
  await page.route('**/api/v1/restore', async route => {
    const response = await route.fetch();
    await store.del(key);
    await route.fulfill({response});
  }, {times: 1});
  await dialog.getByRole('button', {name: 'Put back 1 key'}).click();
  await dialog.getByText(`${key} was put back, and then deleted again`).waitFor();
});

test('the objects that were written before a conflict are read again too', async t => {
  const {page, store, open} = await openConsole(t);
  const key = '/halted/pods/shop/a';
  const revision = await store.put(key, JSON.stringify({apiVersion: 'v1', metadata: {uid: 'a'}})) + 1;
  await store.del(key);
  const dialog = await openUndo({page, open}, revision, key);
  await page.route('**/api/v1/restore', async route => {
    const response = await route.fetch();
    const json = await response.json();
    json.data.conflict = '/halted/pods/shop/b';
    await store.del(key);
    await route.fulfill({json, headers: {'Metastore-Revision': response.headers()['metastore-revision']}});
  }, {times: 1});
  await dialog.getByRole('button', {name: 'Put back 1 key'}).click();
  await dialog.getByText(/b has changed in the meantime.*a was put back, and then deleted again/).waitFor();
});
