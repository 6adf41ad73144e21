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

test('a change has an undo, for its key or its whole folder', async t => {
  const {page, store, open} = await openConsole(t);
  const revision = await deleteFolder(store, '/undo/');
  await open('changes', null, `?from=${revision}`);
  const row = page.locator('.change', {hasText: '/undo/a'});
  await row.locator('.time', {hasText: /^\d\d:\d\d:\d\d$/}).waitFor();
  await row.click();
  await page.getByRole('button', {name: 'Undo', exact: true}).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', {name: 'Put back 1 key'}).waitFor();
  await dialog.getByRole('checkbox').check();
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
