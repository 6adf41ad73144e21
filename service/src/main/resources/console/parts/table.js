import {html} from '../lib.js';

/**
 * Rows with aligned columns. Without rows, there is nothing.
 *
 * @param {{label: string, rows: any[], rowKey: (row: any) => any,
 *   columns: {title: any, cell: (row: any) => any, numeric?: boolean, wide?: boolean,
 *   grow?: boolean, sorted?: string}[], rowClass?: (row: any) => string}} props `wide` columns disappear on
 *   phones, one with `grow` takes the space that is left; `sorted` is ascending or descending
 */
export function Table({label, rows, rowKey, columns, rowClass}) {
  if (rows.length === 0) return null;
  const style = column => [
    column.numeric && 'numeric', column.wide && 'wide', column.grow && 'grow',
  ].filter(Boolean).join(' ');
  return html`<div class="table">
    <table aria-label=${label}>
      <thead><tr>${columns.map(column => (column.title
        ? html`<th scope="col" class=${style(column)} aria-sort=${column.sorted}>${column.title}</th>`
        : html`<td class=${style(column)}></td>`))}</tr></thead>
      <tbody>${rows.map(row => html`<tr key=${rowKey?.(row)} class=${rowClass?.(row)}>
        ${columns.map(column => html`<td class=${style(column)}>${column.cell(row)}</td>`)}
      </tr>`)}</tbody>
    </table>
  </div>`;
}
