import assert from 'node:assert/strict';
import test from 'node:test';
import {formatJson, isJson, parseKeepingText, yamlOf} from '../../../../service/src/main/resources/console/parts/json-text.js';
import {hexText} from '../../../../service/src/main/resources/console/parts/hex.js';
import {inField, withLineEnds} from '../../../../service/src/main/resources/console/parts/line-ends.js';

test('a text that nobody has changed keeps all its line ends', () => {
  for (const text of ['', 'a', 'a\n', 'a\r\nb\r\n', 'a\rb', 'a\r\nb\nc\rd', '\r\n\n\r\r\n', 'a\n\r']) {
    assert.equal(withLineEnds(text, inField(text)), text, JSON.stringify(text));
  }
});

test('new lines get the line ends around them', () => {
  assert.equal(withLineEnds('a\r\nb', 'a\nnew\nb'), 'a\r\nnew\r\nb');
  assert.equal(withLineEnds('a\r\nb\nc', 'a\nnew\nb\nc'), 'a\r\nnew\r\nb\nc');
  assert.equal(withLineEnds('a\r\nb\nc', 'a\nb\nc\n'), 'a\r\nb\nc\n');
});

test('formatting JSON changes blanks alone', () => {
  const text = '{"id":12345678901234567890,"a":[],"b":{ },"c":["x, y: \\"[1]\\"",1.0,-1e3,true,null]}';
  const formatted = formatJson(text);
  assert.equal(formatted, `{
  "id": 12345678901234567890,
  "a": [],
  "b": {},
  "c": [
    "x, y: \\"[1]\\"",
    1.0,
    -1e3,
    true,
    null
  ]
}`);
  assert.deepEqual(JSON.parse(formatted), JSON.parse(text));
});

test('selected fields keep all digits, and the rest is parsed as always', () => {
  const fields = '{"id":90071992547409101,"f":-1.10,"s":"a\\"}","no":null,"on":true,"fields":{"a":[1e400,{}]},"e":[]}';
  assert.deepEqual(parseKeepingText(`{"items":[{"key":"fields","fields":${fields},"size":3},{"fields":{}}],"n":1}`, 'fields'), {
    items: [
      {key: 'fields', size: 3, fields: {id: '90071992547409101', f: '-1.10', s: 'a"}', no: null, on: true, fields: '{"a":[1e400,{}]}', e: '[]'}},
      {fields: {}},
    ],
    n: 1,
  });
});

test('only objects and arrays count as JSON', () => {
  assert.ok(isJson(' {"a": 1}\n'));
  assert.ok(!isJson('12'));
  assert.ok(!isJson('{a: 1}'));
});

test('JSON appears as YAML', () => {
  const value = {
    kind: 'Pod', metadata: {name: 'web-1', labels: {}, 'a b': 'no', port: '80'},
    list: [{name: 'x', args: ['-v', '']}, [1, 2], []], text: 'one\ntwo\n', odd: ' a\nb', none: null,
  };
  assert.equal(yamlOf(JSON.stringify(value)), `kind: Pod
metadata:
  name: web-1
  labels: {}
  a b: "no"
  port: "80"
list:
  - name: x
    args:
      - "-v"
      - ""
  - - 1
    - 2
  - []
text: |
  one
  two
odd: " a\\nb"
none: null
`);
});

test('bytes appear in hexadecimal with their characters', () => {
  const bytes = Uint8Array.from({length: 18}, (_, at) => at + 0x30);
  assert.equal(hexText(bytes), [
    '00000000  30 31 32 33 34 35 36 37  38 39 3a 3b 3c 3d 3e 3f  0123456789:;<=>?\n',
    '00000010  40 41                                             @A\n',
  ].join(''));
});
