import {html} from '../lib.js';

/** Lines in a square of 16 units. */
const PATHS = {
  overview: 'M2.5 9.5l3-4 3 5 2.5-6 2.5 5',
  top: 'M2.5 3.5h11M2.5 8h7M2.5 12.5h3.5',
  keys: 'M2 4.5h4l1.5 1.5H14v6.5H2z',
  key: 'M10.5 2.5a3 3 0 1 1-2 5.2L4 12.2V14H2v-2l4.8-4.8a3 3 0 0 1 3.7-4.7z',
  changes: 'M2 4h7M2 8h12M2 12h9M12 2.5v3M10.5 4h3',
  leases: 'M8 2.5a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11zM8 5v3l2 1.5',
  locks: 'M3.5 7.5h9V13h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5',
  members: 'M2.5 2.5h11v4h-11zM2.5 9.5h11v4h-11zM5 4.5h.01M5 11.5h.01',
  tenants: 'M2.5 2.5h4.5V7H2.5zM9 2.5h4.5V7H9zM2.5 9H7v4.5H2.5zM9 9h4.5v4.5H9z',
  access: 'M8 2.5a2.5 2.5 0 1 1 0 5 2.5 2.5 0 0 1 0-5zM3 13.5c.5-2.5 2.5-4 5-4s4.5 1.5 5 4',
  maintenance: 'M13 5a3.3 3.3 0 0 1-4.5 3.8L4.3 13 3 11.7l4.2-4.2A3.3 3.3 0 0 1 11 3L9 5l2 2z',
  menu: 'M2.5 4.5h11M2.5 8h11M2.5 11.5h11',
  theme: 'M8 2.5a5.5 5.5 0 1 0 0 11zM8 2.5a5.5 5.5 0 0 1 0 11',
  language: 'M8 2.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM2.5 8h11M8 2.5c-3 3-3 8 0 11M8 2.5c3 3 3 8 0 11',
  help: 'M6 6a2 2 0 1 1 2.8 1.8c-.6.3-.8.7-.8 1.4M8 11.7h.01M8 1.5a6.5 6.5 0 1 1 0 13 6.5 6.5 0 0 1 0-13z',
  close: 'M4 4l8 8M12 4l-8 8',
  copy: 'M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3',
  command: 'M3 4.5l3.5 3.5L3 11.5M8.5 11.5H13',
  next: 'M6 3.5l4.5 4.5L6 12.5',
  down: 'M3.5 6l4.5 4.5L12.5 6',
  plus: 'M8 3v10M3 8h10',
  good: 'M3.5 8.5l3 3 6-7',
  warn: 'M8 2.5l6 11H2zM8 6.5v3M8 11.5h.01',
  bad: 'M8 1.5a6.5 6.5 0 1 1 0 13 6.5 6.5 0 0 1 0-13zM8 4.5v4M8 11h.01',
  search: 'M7 2.5a4.5 4.5 0 1 1 0 9 4.5 4.5 0 0 1 0-9zM10.5 10.5L14 14',
  filter: 'M2.5 3.5h11L9.5 8.5v4l-3 1v-5z',
  download: 'M8 2.5v7.5M4.5 7L8 10.5 11.5 7M3 13.5h10',
  edit: 'M3 13l.7-3L11 2.7 13.3 5 6 12.3z',
  trash: 'M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9',
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  play: 'M5 3l7.5 5L5 13z',
  upload: 'M8 10.5V3M4.5 6L8 2.5 11.5 6M3 13.5h10',
  undo: 'M3 6.5h6.5a3.5 3.5 0 0 1 0 7H6M6 3.5l-3 3 3 3',
  file: 'M4 2.5h5L12.5 6v7.5H4zM9 2.5V6h3.5',
  history: 'M2.5 8a5.5 5.5 0 1 0 1.8-4.1L2.5 5.5M2.5 2.5v3h3M8 5v3l2 1.5',
};

/** A decoration beside a text; screen readers pass over it. */
export function Icon({name}) {
  return html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
}
