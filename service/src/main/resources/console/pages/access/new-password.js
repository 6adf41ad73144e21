import {html, useLayoutEffect, useState} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Field} from '../../parts/controls.js';

/**
 * Asks for a new password. Reports an empty one until it is complete.
 *
 * @param {{label: string, twice: boolean, onChange: (password: string) => void, hint?: string, autofocus?: boolean}}
 *   props twice if nobody could correct a slip of the finger
 */
export function NewPassword({label, twice, onChange, hint, autofocus}) {
  const [first, setFirst] = useState('');
  const [second, setSecond] = useState('');
  const password = !twice || first === second ? first : '';
  useLayoutEffect(() => onChange(password), [password]);
  return html`
    <${Field} label=${label} type="password" autocomplete="new-password" value=${first} onInput=${setFirst}
      hint=${hint} autofocus=${autofocus} />
    ${twice && html`<${Field} label=${t('access.repeat')} type="password" autocomplete="new-password"
      value=${second} onInput=${setSecond} hint=${second && !password ? t('access.differs') : undefined} />`}`;
}
