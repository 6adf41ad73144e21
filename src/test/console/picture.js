// Writes docs/using/console.png: the overview of three members that work.
import {writeFile} from 'node:fs/promises';
import {setTimeout as pause} from 'node:timers/promises';
import {openConsole, test} from './harness.js';
import {startCluster} from './members.js';
import {repository} from './repository.js';
import {Store, base64} from './store.js';

const SECONDS = 45;
const KEYS = ['checkout', 'search', 'payments', 'profiles', 'images'].flatMap(service =>
  ['limits', 'flags', 'endpoints', 'release'].map(name => `/services/${service}/${name}`));

/** Writes and reads at a rate that rises and falls. */
async function work(stores, until) {
  for (let i = 0; Date.now() < until; i++) {
    const calls = Math.round(6 + 4 * Math.sin(i / 40) + 3 * Math.random());
    await Promise.all(Array.from({length: calls}, async () => {
      const key = KEYS[Math.floor(Math.random() * KEYS.length)];
      const store = stores[i % stores.length];
      const request = {key: base64(key)};
      if (Math.random() < 0.4) await store.post('/v3/kv/put', {...request, value: base64(`value ${i}`), ignore_lease: true});
      else await store.post('/v3/kv/range', request);
    }));
    await pause(50);
  }
}

test('the picture of the overview', async t => {
  const label = ['--console-label', 'Staging', '--console-color', 'blue'];
  const cluster = await startCluster(3, label);
  t.after(cluster.stop);
  const stores = cluster.members.map(member => new Store(member.url));
  for (const key of KEYS) await stores[0].put(key, 'x'.repeat(1_000_000), '&ttl=600');
  for (const name of ['shop', 'billing', 'ci']) {
    await stores[0].post('/api/v1/tenants', {name, overcommit: true});
    await fetch(`${stores[0].url}/kv/greeting`, {method: 'PUT', body: name, headers: {'Metastore-Tenant': name}});
  }
  const watches = await Promise.all(KEYS.map(key => fetch(`${stores[0].url}/api/v1/watch?key=${key}`)));
  t.after(() => Promise.all(watches.map(watch => watch.body.cancel())));
  const {page, open} = await openConsole(t, {url: cluster.members[0].url, width: 1280, height: 900});
  await work(stores, Date.now() + SECONDS * 1000);
  await stores[0].compact((await stores[0].status()).revision);
  await (await fetch(`${stores[1].url}/api/v1/backup`)).arrayBuffer();
  await open('overview');
  await page.getByText('sent a backup').waitFor();
  await page.locator('.chart output', {hasText: '/s'}).first().waitFor();
  await writeFile(repository('docs/using/console.png'), await page.screenshot());
});
