/** What the console says after it has removed the member that serves it. That member stops, which is no outage. */
import {html} from '../lib.js';
import {health} from '../api/health.js';
import {Store, useStore} from '../api/store.js';
import {t} from '../i18n/text.js';
import {Heading} from './controls.js';
import {OtherMembers} from './health-bar.js';

const removed = new Store('');

/** Whether the last status came from this member. @param {string} id */
export const servesPage = id => health.value.status?.member.id === id;

/** To be called when the cluster has removed a member. @param {string} id */
export function noteRemoval(id) {
  if (servesPage(id)) removed.set(id);
}

/** Whether the serving member has been removed. Behind a load balancer, that ends with the first answer of another one. */
export function useRemoved() {
  useStore(health);
  return servesPage(useStore(removed));
}

/** Stands for every page. */
export function RemovedMember() {
  return html`<div role="status">
    <${Heading} title=${t('members.removedOwn')} note=${t('members.removedOwn.advice')} />
    <${OtherMembers} status=${health.value.status} />
  </div>`;
}
