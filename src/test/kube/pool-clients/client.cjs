// Writes and watches with etcd3 and a password, until a call fails, and waits for a lock. Prints a line for each event.
//
// usage: client.cjs URL CA_FILE USER PASSWORD
const {readFileSync} = require('node:fs');
const {setTimeout: sleep} = require('node:timers/promises');
const grpc = require('@grpc/grpc-js');
const {Etcd3} = require('etcd3');

const [url, authority, username, password] = process.argv.slice(2);
const rootCertificate = readFileSync(authority);
const client = new Etcd3({hosts: url, credentials: {rootCertificate}, auth: {username, password}});

function fail(error) {
  console.error(error);
  process.exit(1);
}

/** Calls etcd's own service for locks, which etcd3 does not know, with a lease whose ID fits into one byte. */
async function lock(lease) {
  const {token} = await client.pool.exec('Auth', 'authenticate', {name: username, password});
  const metadata = new grpc.Metadata();
  metadata.set('token', token);
  const raw = new grpc.Client(new URL(url).host, grpc.credentials.createSsl(rootCertificate));
  const request = Buffer.from([0x0a, 4, ...Buffer.from('gate'), 0x10, lease]);
  await client.leaseClient.leaseGrant({ID: lease, TTL: 3600});
  raw.makeUnaryRequest('/v3lockpb.Lock/Lock', bytes => bytes, bytes => bytes, request, metadata,
    error => error ? fail(error) : console.log('locked'));
}

async function main() {
  const watcher = await client.watch().key('node').create();
  let seen = 0;
  watcher.on('error', fail).on('put', ({value}) => Number(value) === ++seen ? console.log('round') : fail('an event is missing'));
  await lock(7);
  for (let count = 1; ; count++) {
    await client.put('node').value(count);
    await sleep(50);
  }
}

main().catch(fail);
