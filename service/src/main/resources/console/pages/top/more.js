import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {link} from '../../routes.js';

/** The most rows that a member returns for a list. */
const ROWS_MAX = 100;

/**
 * Says that the list above is cut.
 *
 * @param {{view: import('../top.js').View}} props
 */
export function More({view}) {
  return html`<p class="quiet after-table">${t('top.more')} ${Number(view.limit) >= ROWS_MAX ? t('top.narrow')
    : html`<a href=${link('top', {...view, limit: ROWS_MAX})}>${t('top.showMore', {rows: ROWS_MAX})}</a>`}</p>`;
}
