// A copied command must not take a key or a name for a flag.
import assert from 'node:assert/strict';
import {readFile, readdir} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'node:test';
import {rangeArguments, rangeOf} from '../../../../service/src/main/resources/console/pages/access/rights.js';
import {utf8} from '../../../../service/src/main/resources/console/parts/bytes.js';
import {operands} from '../../../../service/src/main/resources/console/parts/operands.js';

const PAGES = join(import.meta.dirname, '../../../../service/src/main/resources/console/pages');

/** What the pages call the texts that users have chosen. */
const CHOSEN = /(?<![\w.])(name|key|shown|role|revoking|prefix|holder|place\.search|(user|role)\.name)(?![\w.])/;

test('flags end before a text that begins with a dash', () => {
  assert.deepEqual(operands('--prefix'), ['--', '--prefix']);
  assert.deepEqual(operands('alice', '-r'), ['--', 'alice', '-r']);
  const bytes = Uint8Array.of(45, 255);
  assert.deepEqual(operands(bytes), ['--', bytes]);
  assert.deepEqual(operands('a-b', '', utf8('/c')), ['a-b', '', utf8('/c')]);
});

test('the flags of a permission come before its role and its keys', () => {
  const range = rangeOf('prefix', utf8('-a'), utf8(''));
  assert.deepEqual(rangeArguments(range, 'app', 'read'), ['--prefix', '--', 'app', 'read', utf8('-a')]);
});

test('no page puts a key or a name where a flag may be', async () => {
  const files = (await readdir(PAGES, {recursive: true})).filter(file => file.endsWith('.js'));
  const unguarded = [];
  for (const file of files) {
    const text = await readFile(join(PAGES, file), 'utf8');
    for (const [command] of text.matchAll(/(bothTools\(|(metastore|etcdctl): \[).*/g)) {
      const [start] = command.split(/operands\(|rangeArguments\(|'--',|curl:|output:/);
      // These commands have a flag --prefix that takes a value.
      const words = start.replace(/('find'|'undo'), '--prefix', [^,]+|'index', 'add', `--prefix=[^`]+`/, '').replace(/'[^']*'/g, '');
      if (CHOSEN.test(words)) unguarded.push(`${file}: ${command}`);
    }
  }
  assert.deepEqual(unguarded, []);
});
